// At an insurer or the bureau: staff hand in a person's invoice.

import { useState } from 'preact/hooks';
import { type Client, config, forget, isKind, normalized, useKept, useWrite } from '../../core';
import { Checkbox, Form, Head, Notice, Panel, SearchField, TextField, WriteButton, WriteState } from '../../ui';
import { FormAction } from '../counter/visit';
import { words as counterWords } from '../counter/words';
import { BillForm } from './bill_form';
import { bundleOf, emptyBill } from './bundle';
import { InvoiceTable, type Obstacle, type Row, useInvoices } from './rows';
import { dataOf, type Scan, ScanPicker } from './scans';
import { words } from './words';

type ConsentProps = { row: Row; obstacle: Obstacle; person: string; onGiven: () => void };

/** An insurer cannot attest a consent to itself, so it needs the person's one-time code. */
function ConsentForBill({ row, obstacle, person: found, onGiven }: ConsentProps) {
  const [person, setPerson] = useState(found);
  const [code, setCode] = useState('');
  const [guardian, setGuardian] = useState('');
  const isToSelf = obstacle.insurer === config.institution;
  const give = async (client: Client, form: string) => {
    await client.post('/v1/consents', {
      body: {
        person: { value: normalized(person) },
        grantee: obstacle.insurer,
        purposes: ['HPAYMT'],
        classes: ['bill', 'clinical_summary', 'document'],
        encounter: row.encounter,
        guardian: normalized(guardian) || undefined,
        ...(isToSelf ? { code: normalized(code) } : { form }),
      },
    });
    onGiven();
  };
  return (
    <FormAction label={words.recordConsent} confirm={words.recordConsent} needsNoForm={isToSelf} act={give}>
      <p>{words.consentAbout(obstacle.insurer_name)}</p>
      <TextField label={words.person} required value={person} onChange={setPerson} />
      <TextField label={counterWords.guardian} value={guardian} onChange={setGuardian} />
      {isToSelf && (
        <TextField label={counterWords.code} hint={counterWords.codeFromElsewhere} required value={code} onChange={setCode} />
      )}
    </FormAction>
  );
}

function NewInvoice({ onSent }: { onSent: () => void }) {
  const [person, setPerson] = useKept('invoice/new/person', '');
  const [scans, setScans] = useKept<Scan[]>('invoice/new/scans', []);
  const [isTyped, setTyped] = useKept('invoice/new/typed', false);
  const [bill, setBill] = useKept('invoice/new/bill', emptyBill);
  const [result, setResult] = useState<'wasSent' | 'wasSentBefore'>();
  const write = useWrite();
  const send = async (client: Client) => {
    setResult(undefined);
    const value = normalized(person).toUpperCase();
    const body = { person: { value }, scans: dataOf(scans), bill: isTyped ? bundleOf(bill, value) : undefined };
    setResult((await client.post('/v1/invoices', { body })).repeated ? 'wasSentBefore' : 'wasSent');
    forget('invoice/new/');
    onSent();
  };
  return (
    <div class="invoices-pair">
      <Panel title={words.scans} padded>
        <ScanPicker value={scans} onChange={setScans} />
      </Panel>
      <Panel padded>
        <Form onSubmit={() => write.run(send)}>
          <TextField label={words.person} required value={person} onChange={setPerson} />
          <Checkbox label={words.typeBill} value={isTyped} onChange={setTyped} />
          {isTyped && <BillForm value={bill} onChange={setBill} />}
          <WriteState write={write} />
          {result && scans.length === 0 && <Notice tone="ok">{words[write.wasOpen ? 'wasSent' : result]}</Notice>}
          <WriteButton write={write}>{words.send}</WriteButton>
        </Form>
      </Panel>
    </div>
  );
}

export function EnterInvoice() {
  const [person, setPerson] = useState('');
  const list = useInvoices(person);
  return (
    <div class="invoices stack">
      <Head title={words.enter} note={words.aboutSender} />
      <NewInvoice onSent={list.rows.reload} />
      <Panel title={words.submitted} aside={<SearchField label={words.findPerson} value={person} onSearch={setPerson} />}>
        <InvoiceTable
          {...list}
          hasClaimPages={isKind('insurer')}
          wayOn={(row, obstacle) => <ConsentForBill row={row} obstacle={obstacle} person={person} onGiven={list.rows.reload} />}
        />
      </Panel>
    </div>
  );
}
