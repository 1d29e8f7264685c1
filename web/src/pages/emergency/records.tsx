// Outside an emergency, a doctor reads the hospital's own records, and those of others with the patient's consent.

import { useEffect, useRef, useState } from 'preact/hooks';
import { api, badInput, downloadRecord, normalized, type PostAnswer, shortId, useLoad, useWrite, wordFor } from '../../core';
import {
  Dialog,
  Form,
  Head,
  Loaded,
  Notice,
  notFoundText,
  Panel,
  PersonField,
  Table,
  TextField,
  WriteButton,
  WriteState,
} from '../../ui';
import { chainWord } from '../audit/access_words';
import { Gaps } from './emergency';
import { type Treated, Treatment } from './treatment';
import { kindWords, recordWords, words } from './words';

type Listed = PostAnswer<'/v1/records/find'>['records'][number];

/** A bill opens on the page if it names `patient`. */
function useSaving(id: string, isHere: boolean, patient?: string) {
  const [treated, setTreated] = useState<Treated>();
  const write = useWrite();
  const [result, setResult] = useState<{ id: string; isSaved: boolean; refusal?: string }>();
  // A file that comes late must not arrive while the next patient is on the screen.
  const wanted = useRef('');
  wanted.current = id;
  useEffect(
    () => () => {
      wanted.current = '';
    },
    [],
  );
  const save = () =>
    write.run(async (client) => {
      setResult(undefined);
      if (!/^[0-9a-f]{64}$/.test(id)) throw badInput(recordWords.badId);
      const request = { path: { id }, body: { purpose: 'TREAT' as const, treatment_of: patient } };
      const {
        content_base64: file,
        outcome,
        treatment,
        code,
      } = await (isHere ? client.post('/v1/records/{id}/read', request) : client.post('/v1/records/{id}/request', request));
      if (wanted.current !== id) return;
      if (treatment) return setTreated(treatment);
      if (file !== undefined) downloadRecord(`record-${shortId(id)}`, file);
      // No error is thrown, so that the next attempt gets a new request id.
      setResult({ id, isSaved: file !== undefined, refusal: outcome === 'denied' ? code : undefined });
    });
  const shown = result?.id === id ? result : undefined;
  const state = (
    <>
      <WriteState write={write} done={shown?.isSaved && words.saved} />
      {treated && patient && (
        <Dialog title={kindWords.bill} onClose={() => setTreated(undefined)}>
          <Treatment of={treated} person={patient} />
        </Dialog>
      )}
      {shown && !shown.isSaved && (
        <Notice tone="bad">
          {shown.refusal ? recordWords.refused(chainWord('reason', shown.refusal)) : recordWords.notArrived}
        </Notice>
      )}
    </>
  );
  return { write, save, state };
}

function OpenRecord({ row, patient }: { row: Listed; patient: string }) {
  const { write, save, state } = useSaving(row.record, row.is_here, patient);
  return (
    <>
      <WriteButton write={write} class="small" onClick={save}>
        {row.class === 'bill' ? words.open : words.save}
      </WriteButton>
      {state}
    </>
  );
}

function FoundRecords({ person }: { person: { value: string } }) {
  const search = useLoad(() => api.post('/v1/records/find', { body: { person, consented: true } }), [person]);
  return (
    <Loaded of={search}>
      {(found) => (
        <>
          <Notice>{found.lacks_consent ? recordWords.noConsent : recordWords.consented}</Notice>
          <Gaps found={found} limit={words.noHistory} />
          <Panel title={words.recordsOf(person.value)}>
            <Table
              rows={found.records}
              rowKey={(row) => row.record}
              empty={
                found.lacks_consent || found.other_classes > 0 ? words.noneConsented : notFoundText(person.value, words.none)
              }
              columns={[
                { title: words.registered, cell: (row) => row.day },
                { title: words.custodian, cell: (row) => <b class="nowrap">{row.custodian_name}</b> },
                { title: words.kind, cell: (row) => (row.is_source ? words.source : wordFor(kindWords, row.class)) },
                {
                  title: recordWords.id,
                  class: 'mono small',
                  cell: (row) => row.is_own && row.class !== 'bill' && row.record.replace(/.{8}\B/g, '$& '),
                },
                {
                  title: words.action,
                  cell: (row) => <OpenRecord row={row} patient={person.value} />,
                },
              ]}
            />
          </Panel>
        </>
      )}
    </Loaded>
  );
}

function Referral() {
  const [typed, setTyped] = useState('');
  const { write, save, state } = useSaving(normalized(typed).replace(/\s/g, '').toLowerCase(), false);
  return (
    <Panel title={recordWords.ofOthers} padded>
      <Form onSubmit={save}>
        <TextField label={recordWords.id} hint={recordWords.aboutId} value={typed} onChange={setTyped} required />
        {state}
        <div class="row">
          <WriteButton write={write}>{recordWords.request}</WriteButton>
        </div>
      </Form>
    </Panel>
  );
}

export function PatientRecords() {
  const [typed, setTyped] = useState('');
  const [person, setPerson] = useState<{ value: string }>();
  const edit = (text: string) => {
    setPerson(undefined);
    setTyped(text);
  };
  return (
    <div class="stack">
      <Head title={recordWords.title} note={recordWords.recorded} />
      <Panel padded>
        <Form class="fields" onSubmit={() => setPerson({ value: normalized(typed) })}>
          <PersonField label={words.number} value={typed} onChange={edit} required focus />
          <button type="submit" class="button main">
            {words.find}
          </button>
        </Form>
      </Panel>
      {person && <FoundRecords person={person} />}
      <Referral key={typed} />
    </div>
  );
}
