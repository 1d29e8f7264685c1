// The counter's tab: a person asks for an erasure, objects to one, or wants its proof.

import { useState } from 'preact/hooks';
import { api, badInput, type Client, type Problem, useLoad } from '../../core';
import { Checkbox, Id, Loaded, Notice, Panel, PrintButton } from '../../ui';
import { TakeEvidence } from '../audit/evidence';
import { FormAction, type ForPerson, masked } from '../counter/visit';
import { HeldDestructions } from './held';
import { type Erasure, type Erasures, ErasureTable, LeftOut, nameOf } from './list';
import { remainWords, words } from './words';

const isDoubtful = (row: Erasure) => row.reason === 'doubtful';

/** Whose records a dialog changes, and which. */
const Concerned = ({ person, rows }: ForPerson & { rows: Erasure[] }) => (
  <>
    <b>{masked(person.value)}</b>
    <ul class="stack">
      {rows.map((row) => (
        <li key={row.record}>
          {nameOf(row)} · {row.custodian_name} · <Id of={row.record} plain />
        </li>
      ))}
    </ul>
  </>
);

function Drafts({ person, count, onDeleted }: ForPerson & { count: number; onDeleted: () => void }) {
  const erase = (client: Client, form: string) =>
    client.post('/v1/records/erase', { body: { person, form, only_drafts: true } }).then(onDeleted);
  return (
    <Notice tone="warn">
      {words.drafts(count)}{' '}
      <FormAction label={words.deleteDrafts} confirm={words.take} act={erase}>
        <p>{words.draftsEffect}</p>
      </FormAction>
    </Notice>
  );
}

function Records({ person, list, onTaken }: ForPerson & { list: Erasures; onTaken: () => void }) {
  const [ticked, setTicked] = useState<string[]>([]);
  const chosen = list.records.filter((row) => row.can_ask && ticked.includes(row.record));
  const certain = list.records.filter((row) => row.can_ask && !isDoubtful(row)).map((row) => row.record);
  const lists = list.records.filter((row) => row.state === 'erased').map((row) => ({ kind: 'reads_of_record', id: row.record }));
  const take = async (client: Client, form: string) => {
    await client.post('/v1/records/erase', { body: { person, form, records: chosen.map((row) => row.record) } });
    setTicked([]);
    onTaken();
  };
  const box = (row: Erasure) => (
    <Checkbox
      label={nameOf(row)}
      value={ticked.includes(row.record)}
      onChange={(isOn) => setTicked(isOn ? [...ticked, row.record] : ticked.filter((id) => id !== row.record))}
    />
  );
  return (
    <>
      <Panel title={words.records} aside={<PrintButton />}>
        <ErasureTable rows={list.records} label={(row) => (row.can_ask ? box(row) : nameOf(row))} />
        <div class="row padded">
          <span class="grow small soft">{words.elsewhere}</span>
          {certain.length > 0 && (
            <button type="button" class="button small" onClick={() => setTicked(certain)}>
              {words.chooseAll}
            </button>
          )}
          {chosen.length > 0 && (
            <FormAction class="main" label={words.erase(chosen.length)} confirm={words.take} act={take}>
              <Concerned person={person} rows={chosen} />
              <p>{words.isFinal}</p>
              {chosen.some(isDoubtful) && <Notice tone="bad">{words.confirmsPerson}</Notice>}
            </FormAction>
          )}
        </div>
      </Panel>
      <LeftOut gaps={list.left_out} />
      <Panel title={words.remains} padded>
        <ul>
          {Object.values(remainWords).map((text) => (
            <li key={text}>{text}</li>
          ))}
        </ul>
      </Panel>
      {lists.length > 0 && (
        <div class="no-print">
          <TakeEvidence answer={{ lists }} says={words.proves} />
        </div>
      )}
    </>
  );
}

type Cancelled = Erasures & { changed: number };

function Request({ person, onCancelled }: ForPerson & { onCancelled: (answer: Cancelled) => void }) {
  const list = useLoad(() => api.post('/v1/audit/erasure', { body: { person } }), []);
  const cancel = (client: Client) =>
    client.post('/v1/records/erase', { body: { person, cancel: true } }).then(onCancelled, (error: Problem) => {
      throw error.status === 404 ? badInput(words.noRequest) : error;
    });
  const waiting = list.data?.records.filter((row) => ['waits', 'stopped', 'sent'].includes(row.state));
  const isUnknown = list.error?.status === 404;
  // The list needs the network and a cancellation does not, so the button does not wait for the list.
  const mayWait = !isUnknown && (list.error || waiting?.length !== 0);
  return (
    <>
      {mayWait && (
        <div class="no-print">
          <FormAction label={words.cancel} confirm={words.confirmCancel} needsNoForm act={cancel}>
            <Concerned person={person} rows={waiting ?? []} />
            <p>{words.cancelEffect}</p>
          </FormAction>
        </div>
      )}
      {!isUnknown && !!list.data?.drafts && <Drafts person={person} count={list.data.drafts} onDeleted={list.reload} />}
      {isUnknown ? (
        <Notice tone="warn">{words.noRecord}</Notice>
      ) : (
        <Loaded of={list}>{(answer) => <Records person={person} list={answer} onTaken={list.reload} />}</Loaded>
      )}
      <HeldDestructions />
    </>
  );
}

export function ErasureTask({ person }: ForPerson) {
  const [cancelled, setCancelled] = useState<Cancelled>();
  if (!cancelled) return <Request person={person} onCancelled={setCancelled} />;
  return (
    <Panel title={words.cancelled(cancelled.changed)} aside={<PrintButton />}>
      <ErasureTable rows={cancelled.records} />
      <div class="row padded">
        <span class="grow small soft">{words.elsewhere}</span>
        <button type="button" class="button" onClick={() => setCancelled(undefined)}>
          {words.showAll}
        </button>
      </div>
    </Panel>
  );
}
