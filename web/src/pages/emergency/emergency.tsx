// A doctor finds and opens the records of a patient who cannot consent.

import { useEffect, useRef, useState } from 'preact/hooks';
import { api, downloadRecord, type PostAnswer, readiness, useLoad, useStore, useWrite, wordFor } from '../../core';
import {
  canWrite,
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
import { type Treated, Treatment } from './treatment';
import { kindWords, recordWords, words } from './words';

type Stated = { person: { value: string }; emergency: string };
type Found = PostAnswer<'/v1/records/find'>;
type Listed = Found['records'][number];

export function Gaps({ found, limit }: { found: Found; limit: string }) {
  const gaps = [
    found.lacks_evaluators && words.lacksEvaluators,
    found.lacks_old_key && words.lacksOldKey,
    found.corrected > 0 && words.corrected(found.corrected),
    found.erased > 0 && words.erased(found.erased),
    found.at_others > 0 && words.atOthers(found.at_others),
    found.other_classes > 0 && words.otherClasses(found.other_classes),
    limit,
  ];
  return (
    <Notice tone={found.lacks_evaluators || found.lacks_old_key ? 'bad' : 'warn'}>
      {gaps.map((text) => text && <p key={text}>{text}</p>)}
    </Notice>
  );
}

/** Each record has its own, so that a silent hospital does not hold up the others. */
function Opener({ row, stated }: { row: Listed; stated: Stated }) {
  const write = useWrite();
  const [treated, setTreated] = useState<Treated>();
  const [isSaved, setSaved] = useState(false);
  const isHere = useRef(row.is_here);
  // A file that comes late must not arrive while the next patient is on the screen.
  const isGone = useRef(false);
  useEffect(
    () => () => {
      isGone.current = true;
    },
    [],
  );
  const [refusal, setRefusal] = useState<string>();
  const open = () =>
    write.run(async (client) => {
      setRefusal(undefined);
      const request = { path: { id: row.record }, body: stated };
      const answer = await (isHere.current
        ? client.post('/v1/records/{id}/read', request)
        : client.post('/v1/records/{id}/request', request));
      if (isGone.current) return;
      const file = answer.content_base64;
      isHere.current = row.is_own || Boolean(answer.treatment ?? file);
      setTreated(answer.treatment);
      setSaved(file !== undefined);
      if (file !== undefined) downloadRecord(`${stated.person.value.slice(-4)}-${row.day}-${row.record.slice(0, 8)}`, file);
      // No error is thrown, so that the next attempt gets a new request id.
      else if (!answer.treatment)
        setRefusal(answer.outcome === 'denied' ? recordWords.refused(chainWord('reason', answer.code)) : '');
    });
  return (
    <>
      <WriteButton write={write} class="small" onClick={open}>
        {row.class === 'bill' ? words.open : words.save}
      </WriteButton>
      {(write.error || refusal !== undefined) && (
        <Notice tone="bad">
          {words.notOpened(row.custodian_name)} {refusal}
        </Notice>
      )}
      <WriteState write={write} done={isSaved && words.saved} />
      {treated && (
        <Dialog title={row.custodian_name} onClose={() => setTreated(undefined)}>
          <Treatment of={treated} person={stated.person.value} />
        </Dialog>
      )}
    </>
  );
}

function Records({ stated }: { stated: Stated }) {
  const search = useLoad(() => api.post('/v1/records/find', { body: stated }), [stated]);
  return (
    <>
      {search.error && search.error.status !== 400 && <Notice tone="bad">{words.failed}</Notice>}
      <Loaded of={search}>
        {(found) => (
          <>
            <Gaps found={found} limit={words.noHistory} />
            <Panel title={words.recordsOf(stated.person.value)}>
              <Table
                rows={found.records}
                rowKey={(row) => row.record}
                empty={notFoundText(stated.person.value, words.none)}
                columns={[
                  { title: words.registered, cell: (row) => row.day },
                  { title: words.custodian, cell: (row) => <b>{row.custodian_name}</b> },
                  { title: words.kind, cell: (row) => (row.is_source ? words.source : wordFor(kindWords, row.class)) },
                  { title: words.level, cell: (row) => row.level },
                  { title: words.action, cell: (row) => (row.opens ? <Opener row={row} stated={stated} /> : words.tooSecret) },
                ]}
              />
            </Panel>
          </>
        )}
      </Loaded>
    </>
  );
}

export function Emergency() {
  const [person, setPerson] = useState('');
  const [reason, setReason] = useState('');
  const [stated, setStated] = useState<Stated>();
  const isUp = canWrite(useStore(readiness));
  // The list must never stand below another number or reason than its own.
  const edit = (set: (text: string) => void) => (text: string) => {
    setStated(undefined);
    set(text);
  };
  return (
    <div class="stack">
      <Head title={words.title} />
      {!isUp && <Notice tone="bad">{words.noNetwork}</Notice>}
      <Panel padded>
        <Form onSubmit={() => setStated({ person: { value: person.trim() }, emergency: reason.trim() })}>
          <p>{words.told}</p>
          <div class="stack">
            <PersonField label={words.number} value={person} onChange={edit(setPerson)} required focus />
            <TextField label={words.reason} value={reason} onChange={edit(setReason)} required maxLength={64} />
          </div>
          <div class="row">
            <button type="submit" class="button main" disabled={!isUp}>
              {words.find}
            </button>
          </div>
        </Form>
      </Panel>
      {stated && <Records stated={stated} />}
    </div>
  );
}
