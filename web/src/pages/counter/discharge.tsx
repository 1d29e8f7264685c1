// Files of a hospital system: checked first, then reported.

import { useState } from 'preact/hooks';
import { amount, api, asProblem, type Client, type PostAnswer, Problem, readBytes, useLoad, useWrite, wordFor } from '../../core';
import { causeOf, describeProblem, Head, Loaded, Notice, Panel, Table, WriteButton, WriteState } from '../../ui';
import { AmountDue, BillHead, Faults, faultsOf, fundsOf, type Step } from './bill';
import { FILE_MIB_MAX } from './papers';
import { Stay } from './stay';
import { Outcome } from './stays';
import { masked, NextPerson } from './visit';
import { refusalWords, reportWords, words } from './words';

type Checked = PostAnswer<'/v1/discharges/check'> & { name: string; content?: Uint8Array };
type Report = PostAnswer<'/v1/discharges'>;
type OnFiles = { onFiles: (files: File[]) => void };

const sendFile = async (client: Client, target: string, body?: Uint8Array) =>
  JSON.parse(await client.send({ method: 'POST', target, body }));

/** The files of a Bulk Data export refer to each other, so they are one text. */
function joinExport(files: File[]): File[] {
  if (files.length < 2 || !files.every(({ name }) => /\.(ndjson|jsonl)$/i.test(name))) return files;
  return [
    new File(
      files.flatMap((file) => [file, '\n']),
      '*.ndjson',
    ),
  ];
}

/** A file that cannot be read does not stop the others. */
async function check(file: File): Promise<Checked> {
  try {
    const content = await readBytes(file, FILE_MIB_MAX);
    return { ...(await sendFile(api, '/v1/discharges/check', content)), name: file.name, content };
  } catch (error) {
    const { code, message, status } = asProblem(error);
    if (code === 'offline' || status >= 500) throw error;
    return { name: file.name, bills: [], passed_over: [], skipped: [{ encounter: '', error: code, message }] };
  }
}

async function checkAll(files: File[]): Promise<Checked[]> {
  const checked = [];
  for (const file of joinExport(files)) checked.push(await check(file));
  return checked;
}

function SelectFiles({ label, class: look = '', onFiles }: OnFiles & { label: string; class?: string }) {
  const take = (input: HTMLInputElement) => {
    if (input.files?.length) onFiles([...input.files]);
    input.value = '';
  };
  return (
    <label class={`button file-button ${look}`}>
      {label}
      <input type="file" multiple onChange={(event) => take(event.currentTarget)} />
    </label>
  );
}

function Refusal({ of, code, message }: { of: string; code: string; message: string }) {
  const text =
    code in refusalWords
      ? `${causeOf(message) ?? ''}${wordFor(refusalWords, code)}`
      : describeProblem(new Problem(code, message)).text;
  return (
    <Notice tone="bad">
      <p>
        <b>{words.notReported(of)}</b> {text}
      </p>
      {!text.includes(message.slice(1)) && <p class="small soft">{message}</p>}
    </Notice>
  );
}

const Skipped = ({ files }: { files: Pick<Checked, 'name' | 'skipped'>[] }) => (
  <>
    {files.flatMap(({ name, skipped }) =>
      skipped.map((one) => <Refusal of={one.encounter || name} code={one.error} message={one.message} />),
    )}
  </>
);

function Bills({ bills }: Pick<Checked, 'bills'>) {
  return (
    <Panel>
      <Table
        rows={bills}
        rowKey={(row) => bills.indexOf(row)}
        empty=""
        columns={[
          { title: words.stayNumber, cell: (row) => <b class="mono">{row.number}</b> },
          { title: words.personNumber, cell: (row) => masked(row.person) },
          {
            title: words.remark,
            cell: (row) => (
              <>
                {wordFor(reportWords, row.report)}
                {bills.some((one) => one !== row && one.number === row.number) && <p class="warn small">{words.numberTwice}</p>}
                {faultsOf(row).map((one) => (
                  <p class="warn small">
                    {one.where} · {one.what}
                  </p>
                ))}
              </>
            ),
          },
          { title: words.amount(), cell: (row) => amount(row.total_fen), class: 'num' },
        ]}
      />
    </Panel>
  );
}

function Reported({ discharges }: Pick<Report, 'discharges'>) {
  const taken = discharges.filter(({ outcome }) => outcome !== 'rejected');
  const [open, setOpen] = useState(discharges.length === 1 ? taken[0] : undefined);
  const remark = (row: Report['discharges'][number]) =>
    [
      row.corrected && (row.outcome === 'filed' ? words.claimedAnew : words.corrected),
      row.repeated && reportWords.repeated,
      row.message,
    ]
      .filter(Boolean)
      .join(' ');
  if (open)
    return (
      <>
        {discharges.length > 1 && (
          <div>
            <button type="button" class="button small" onClick={() => setOpen(undefined)}>
              ‹ {words.result}
            </button>
          </div>
        )}
        <Stay id={open.record} remark={remark(open)} />
      </>
    );
  return (
    <>
      <Head title={words.reportedCount(taken.length)}>
        <NextPerson />
      </Head>
      {discharges.map(
        (one) => one.outcome === 'rejected' && <Refusal of={one.encounter} code={one.code} message={one.message} />,
      )}
      {taken.length > 0 && (
        <Panel>
          <Table
            rows={taken}
            rowKey={(row) => taken.indexOf(row)}
            empty=""
            onOpen={setOpen}
            columns={[
              { title: words.stayNumber, cell: (row) => <b class="mono">{row.encounter}</b> },
              { title: words.result, cell: (row) => <Outcome of={row.outcome} /> },
              { title: words.remark, cell: remark },
            ]}
          />
        </Panel>
      )}
    </>
  );
}

function stepsBefore(faults: number): Step[] {
  return [
    { name: words.billCheck, note: words.faultCount(faults), state: faults ? 'open' : 'done' },
    { name: words.stepReport, note: words.notYet, state: faults ? undefined : 'open' },
    ...[words.stepClaim, words.stepDecision, words.stepPayment].map((name) => ({ name })),
  ];
}

/** Of one bill only: several may be those of different persons, or copies and corrections of each other. */
function PatientsShare({ bill }: { bill: Checked['bills'][number] }) {
  return (
    <div>
      <AmountDue bill={bill} />
      <dl class="counter-sums">
        <dt>{words.total}</dt>
        <dd>{amount(bill.total_fen)}</dd>
        <dt>{words.funds}</dt>
        <dd>{bill.has_payment_split ? `− ${amount(fundsOf(bill))}` : words.notStated}</dd>
      </dl>
    </div>
  );
}

function Review({ files, onFiles }: OnFiles & { files: Checked[] }) {
  // Kept across attempts: a file that is sent again would undo the correction in a later one.
  const [reports] = useState(new Map<Checked, Report>());
  const write = useWrite();
  const report = async (client: Client) => {
    for (const file of files) {
      if (file.bills.length && !reports.has(file)) reports.set(file, await sendFile(client, '/v1/discharges', file.content));
    }
  };
  if (write.state === 'done')
    return (
      <>
        <Skipped files={files.map((file) => ({ ...file, ...reports.get(file) }))} />
        <Reported discharges={[...reports.values()].flatMap((one) => one.discharges)} />
      </>
    );
  const bills = files.flatMap((file) => file.bills);
  const only = bills.length === 1 ? bills[0] : undefined;
  const faults = bills.flatMap((bill) => faultsOf(bill)).length + files.flatMap((file) => file.skipped).length;
  const checked = faults ? words.hasFaults(faults) : words.readyToReport;
  return (
    <>
      <BillHead title={write.state === 'idle' ? checked : words.discharge} bill={only} steps={stepsBefore(faults)} />
      <div class="counter-columns">
        <div class="stack">
          <Skipped files={files} />
          {only && only.report !== 'new' && <Notice tone="warn">{wordFor(reportWords, only.report)}</Notice>}
          {only ? <Faults bill={only} /> : bills.length > 0 && <Bills bills={bills} />}
          {files.flatMap(({ name, passed_over }) =>
            passed_over.map((note) => (
              <p class="small soft">
                {name}: {note}
              </p>
            )),
          )}
        </div>
        <Panel title={only ? words.afterFunds : undefined} padded>
          {bills.length > 0 && (
            <>
              {only && <PatientsShare bill={only} />}
              <WriteState write={write} />
              <WriteButton write={write} onClick={() => write.run(report)}>
                {words.report(bills.length)}
              </WriteButton>
              {faults > 0 && <p class="small soft">{words.reportAnyway}</p>}
            </>
          )}
          {!write.busy && <SelectFiles label={words.otherFile} onFiles={onFiles} />}
        </Panel>
      </div>
    </>
  );
}

export function Discharge() {
  const [files, setFiles] = useState<File[]>();
  const checked = useLoad(files ? () => checkAll(files) : null, [files]);
  if (checked.data) return <Review files={checked.data} onFiles={setFiles} />;
  return (
    <>
      <Head title={words.discharge} note={words.checkedFirst} />
      <SelectFiles label={words.selectFiles} class="counter-drop" onFiles={setFiles} />
      <p class="soft">{words.fileAdvice}</p>
      <Loaded of={checked}>{() => null}</Loaded>
    </>
  );
}
