// At the clearing centre: a clerk compares scan and form, and accepts or returns the invoice.

import { useState } from 'preact/hooks';
import {
  api,
  asProblem,
  type Client,
  dayTime,
  download,
  forget,
  type GetAnswer,
  link,
  type PageProps,
  type Problem,
  readTextFile,
  refreshCounts,
  shortId,
  useInAddress,
  useKept,
  useLoad,
  useWrite,
} from '../../core';
import {
  Empty,
  ErrorNote,
  FileButton,
  Form,
  Head,
  Loaded,
  Notice,
  Panel,
  SearchField,
  Tabs,
  TextArea,
  TextField,
  WriteButton,
  WriteState,
} from '../../ui';
import { FormAction } from '../counter/visit';
import { BillForm } from './bill_form';
import { bundleOf, emptyBill, formOf } from './bundle';
import { InvoiceState, InvoiceTable, type Row, useInvoices } from './rows';
import { ScanView } from './scans';
import { words } from './words';

type Opened = GetAnswer<'/v1/invoices/{id}'>;
type Deciding = { row: Row; onDecided: (row: Row) => void };

function SendBack({ row: { invoice: id, bill_version }, onDecided }: Deciding) {
  const [reason, setReason] = useKept(`invoice/${id}/reason`, '');
  const act = (client: Client) =>
    client.post('/v1/invoices/{id}/return', { path: { id }, body: { reason, bill_version } }).then(onDecided);
  const [label, confirm] = bill_version ? [words.reverse, words.confirmReverse] : [words.sendBack, words.confirmReturn];
  return (
    <FormAction label={label} confirm={confirm} needsNoForm act={act}>
      <TextArea label={words.reason} required maxLength={300} value={reason} onChange={setReason} />
      {bill_version > 0 && <Notice tone="warn">{words.reverseEffect}</Notice>}
    </FormAction>
  );
}

function Accept({ opened, row: { invoice: id, bill_version }, onDecided }: Deciding & { opened: Opened }) {
  const { person_number: person } = opened;
  const [typed] = useState(() => formOf(opened.bill, person));
  const [bill, setBill] = useKept(`invoice/${id}/bill`, typed ?? emptyBill);
  const [file, setFile] = useState(typed ? '' : opened.bill);
  const [checked, setChecked] = useKept(`invoice/${id}/checked`, '');
  const [error, setError] = useState<Problem>();
  const write = useWrite();
  const accept = (client: Client) =>
    client
      .post('/v1/invoices/{id}/accept', { path: { id }, body: { bill: file || bundleOf(bill, person), checked, bill_version } })
      .then(onDecided);
  const select = (chosen: File) => readTextFile(chosen, 4).then(setFile, (thrown) => setError(asProblem(thrown)));
  return (
    <Form onSubmit={() => write.run(accept)}>
      {file ? (
        <>
          <Notice tone="warn">{words.typedElsewhere}</Notice>
          <TextArea label={words.invoice} rows={16} value={file} onChange={setFile} />
        </>
      ) : (
        <BillForm value={bill} onChange={setBill} />
      )}
      <div class="row">
        {file && (
          <>
            <button type="button" class="button small" onClick={() => download(`${shortId(id)}.json`, file)}>
              {words.saveBill}
            </button>
            <button type="button" class="button small" onClick={() => setFile('')}>
              {words.useForm}
            </button>
          </>
        )}
        <FileButton label={words.selectBill} class="small" onFile={select} />
      </div>
      <ErrorNote error={error} />
      <TextField label={words.checked} hint={words.checkedHint} required maxLength={64} value={checked} onChange={setChecked} />
      <WriteState write={write} />
      <WriteButton write={write}>{bill_version ? words.correct : words.accept}</WriteButton>
    </Form>
  );
}

function OpenedInvoice({ opened }: { opened: Opened }) {
  const [row, setRow] = useState<Row>(opened);
  const onDecided = (next: Row) => {
    setRow(next);
    if (next.state !== 'accepted') forget(`invoice/${row.invoice}/`);
    refreshCounts();
    scrollTo(0, 0);
  };
  const isOpen = row.state === 'waiting' || row.state === 'accepted';
  return (
    <>
      <div class="row" role="status">
        <b class="mono">{opened.person_number}</b>
        <span class="soft">
          {row.sender_name} · {dayTime(row.sent_ms)} {row.bill_version > 0 && `· ${words.version(row.bill_version)}`}
        </span>
        <InvoiceState of={row} />
        <span class="grow" />
        {isOpen && <SendBack row={row} onDecided={onDecided} />}
      </div>
      <div class="invoices-pair">
        <Panel title={words.scans} padded>
          {opened.scans.length === 0 && <Empty>{words.noScans}</Empty>}
          {opened.scans.map((scan, at) => (
            <ScanView scan={scan} number={at + 1} />
          ))}
        </Panel>
        {isOpen && (
          <Panel padded>
            <Accept opened={opened} row={row} onDecided={onDecided} />
          </Panel>
        )}
      </div>
    </>
  );
}

function OneInvoice({ id }: { id: string }) {
  const load = useLoad(() => api.get('/v1/invoices/{id}', { path: { id } }), [id]);
  return (
    <div class="invoices stack">
      <Head title={`${words.invoice} ${shortId(id)}`}>
        <a href={link('invoices')}>{words.back}</a>
      </Head>
      <Loaded of={load}>{(opened) => <OpenedInvoice opened={opened} />}</Loaded>
    </div>
  );
}

function Queue() {
  const [tab, setTab] = useInAddress('tab', 'waiting', ['waiting', 'all']);
  const [person, setPerson] = useState('');
  const list = useInvoices(person, tab === 'waiting');
  return (
    <div class="invoices stack">
      <Head title={words.invoices} note={words.aboutOffice}>
        <SearchField label={words.findPerson} value={person} onSearch={setPerson} />
      </Head>
      {!person && (
        <Tabs
          value={tab}
          onChange={setTab}
          options={[
            ['waiting', words.waiting],
            ['all', words.all],
          ]}
        />
      )}
      <Panel>
        <InvoiceTable {...list} opens />
      </Panel>
    </div>
  );
}

export function OfficeInvoices({
  route: {
    parts: [id],
  },
}: PageProps) {
  return id ? <OneInvoice key={id} id={id} /> : <Queue />;
}
