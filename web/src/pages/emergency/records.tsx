// Outside an emergency, a doctor reads the hospital's own records, and those of others with the patient's consent.

import { useEffect, useRef, useState } from 'preact/hooks';
import { api, badInput, downloadRecord, normalized, shortId, useLoad, useWrite, wordFor } from '../../core';
import { Form, Head, Loaded, Notice, Panel, Table, TextField, WriteButton, WriteState } from '../../ui';
import { chainWord } from '../audit/access_words';
import { Gaps } from './emergency';
import { kindWords, recordWords, words } from './words';

function useSaving(id: string, isOwn: boolean) {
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
      const request = { path: { id }, body: { purpose: 'TREAT' as const } };
      const {
        content_base64: file,
        outcome,
        code,
      } = await (isOwn ? client.post('/v1/records/{id}/read', request) : client.post('/v1/records/{id}/request', request));
      if (wanted.current !== id) return;
      if (file !== undefined) downloadRecord(`record-${shortId(id)}`, file);
      // No error is thrown, so that the next attempt gets a new request id.
      setResult({ id, isSaved: file !== undefined, refusal: outcome === 'denied' ? code : undefined });
    });
  const shown = result?.id === id ? result : undefined;
  const state = (
    <>
      <WriteState write={write} done={shown?.isSaved && words.saved} />
      {shown && !shown.isSaved && (
        <Notice tone="bad">
          {shown.refusal ? recordWords.refused(chainWord('reason', shown.refusal)) : recordWords.notArrived}
        </Notice>
      )}
    </>
  );
  return { write, save, state };
}

function SaveOwn({ id }: { id: string }) {
  const { write, save, state } = useSaving(id, true);
  return (
    <>
      <WriteButton write={write} class="small" onClick={save}>
        {words.save}
      </WriteButton>
      {state}
    </>
  );
}

function OwnRecords({ person }: { person: { value: string } }) {
  const search = useLoad(() => api.post('/v1/records/find', { body: { person } }), [person]);
  return (
    <Loaded of={search}>
      {(found) => (
        <>
          <Gaps found={found} limit={recordWords.onlyOwn} />
          <Panel title={words.recordsOf(person.value)}>
            <Table
              rows={found.records}
              rowKey={(row) => row.record}
              empty={words.none}
              columns={[
                { title: words.registered, cell: (row) => row.day },
                { title: words.kind, cell: (row) => (row.is_source ? words.source : wordFor(kindWords, row.class)) },
                {
                  title: recordWords.id,
                  class: 'mono small',
                  cell: (row) => row.class !== 'bill' && row.record.replace(/.{8}\B/g, '$& '),
                },
                {
                  title: words.action,
                  cell: (row) => (row.class === 'bill' ? recordWords.seeSource : <SaveOwn id={row.record} />),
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
      <Panel title={recordWords.own} padded>
        <Form class="fields" onSubmit={() => setPerson({ value: normalized(typed) })}>
          <TextField label={words.number} value={typed} onChange={edit} required focus />
          <button type="submit" class="button main">
            {words.find}
          </button>
        </Form>
      </Panel>
      {person && <OwnRecords person={person} />}
      <Referral key={typed} />
    </div>
  );
}
