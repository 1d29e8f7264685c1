// The systems that report accesses. Clerks and compliance officers send and check the logs of the own institution.

import { useState } from 'preact/hooks';
import {
  api,
  badInput,
  bytesOfBase64,
  type Client,
  count,
  download,
  hasRole,
  isKind,
  type PostAnswer,
  readBytes,
  useLoad,
  useWrite,
} from '../../core';
import {
  type Choices,
  type Column,
  Dialog,
  doubtsIn,
  FileButton,
  FirstRows,
  givenChoices,
  Head,
  LeftOut,
  Loaded,
  Loading,
  NO_CHOICES,
  NodeText,
  Notice,
  Panel,
  Table,
  TableChoices,
  TextField,
  WriteButton,
  WriteState,
} from '../../ui';
import { TakeEvidence } from './evidence';
import { timeColumn } from './parts';
import {
  logColumnWords,
  patientColumnWords,
  type System,
  staffColumnWords,
  systemStateWords,
  visitColumnWords,
  reportWords as words,
} from './report_words';
import { completeFrom, completeUntil } from './reported';

const FILE_MIB_MAX = 32;

type Checked = PostAnswer<'/v1/accesses/{system}/check'>;
/** `textOfRepeat` has no count of changes: after a lost answer, those of the repeat lack what the first request did. */
type Done = Partial<Checked> & {
  text: () => string;
  textOfRepeat?: () => string;
  sendLacking?: () => void;
  replacing?: () => Reading;
};
type Reading = { meanings: Readonly<Record<string, string>>; task: (client: Client, choices: Choices) => Promise<Done> };

async function postFile<T>(client: Client, path: string, file: File, choices: Choices, more = {}): Promise<T> {
  // A list of staff is taken whole or not at all.
  const wanted = path === 'accesses/staff' ? {} : { unreadable_file: '1' };
  const query = Object.entries({ ...givenChoices(choices), ...wanted, ...more }).map(
    ([name, text]) => `${name}=${encodeURIComponent(text)}`,
  );
  const target = `/v1/${path}${query.length ? '?' : ''}${query.join('&')}`;
  return JSON.parse(await client.send({ method: 'POST', target, body: await readBytes(file, FILE_MIB_MAX) }));
}

function UnreadableLines({ done: { unreadable_lines: lines = [], unreadable_base64: base64 = '' } }: { done: Done }) {
  if (lines.length === 0) return null;
  const save = () => {
    const bytes = bytesOfBase64(base64);
    // Only a table begins with a byte order mark.
    download(`unreadable-lines.${bytes[0] === 0xef ? 'csv' : 'txt'}`, bytes);
  };
  const columns: Column<(typeof lines)[number]>[] = [
    { title: words.line, cell: (row) => row.line },
    { title: words.reason, cell: (row) => <NodeText of={row.reason} /> },
  ];
  return (
    <>
      <FirstRows of={lines} atLeast={0}>
        {(rows) => <Table rows={rows} rowKey={(row) => row.line} columns={columns} empty="" />}
      </FirstRows>
      <p>
        <button type="button" class="button" onClick={save}>
          {words.saveUnreadable}
        </button>
      </p>
    </>
  );
}

/** The first unreadable lines are among the notes too. */
const otherNotes = ({ notes = [], unreadable_lines: lines = [] }: Done) =>
  notes.filter((note) => !lines.some(({ line, reason }) => note === `line ${line}: ${reason}`));

/** A write with the sentence that tells its result. */
function useTask(onDone: () => void) {
  const write = useWrite();
  const [done, setDone] = useState<Done>();
  const [reading, setReading] = useState<Reading>();
  const [choices, setChoices] = useState(NO_CHOICES);
  const run = (task: (client: Client) => Promise<Done>, of?: Reading) =>
    write.run(async (client) => {
      setReading(of);
      setDone(undefined);
      setDone(await task(client));
      onDone();
    });
  // Choices name lines and columns, so they hold for one file only.
  const read = (of: Reading, chosen = NO_CHOICES) => {
    setChoices(chosen);
    return run((client) => of.task(client, chosen), of);
  };
  const result = (
    <>
      {doubtsIn(write.error?.message).length === 0 && <WriteState write={write} />}
      {write.busy && <Loading />}
      {done && (
        <Notice tone={done.notes?.length || done.not_reported !== done.sent ? 'warn' : 'ok'}>
          {((write.wasOpen && done.textOfRepeat) || done.text)()} {done.unreadable ? words.unreadable(done.unreadable) : ''}
          {otherNotes(done).map((note) => (
            <p key={note}>
              <NodeText of={note} />
            </p>
          ))}
          <LeftOut notes={done.left_out} />
        </Notice>
      )}
      {done && <UnreadableLines done={done} />}
      {reading && !write.busy && (!done || Boolean(done.unreadable)) && (
        <>
          <TableChoices value={choices} onChange={setChoices} problem={write.error} meanings={reading.meanings} hasSenders />
          <WriteButton write={write} class="" onClick={() => read(reading, choices)}>
            {words.readAgain}
          </WriteButton>
        </>
      )}
    </>
  );
  return { write, done, run, read, result, forgetFile: () => setReading(undefined) };
}

const sending = (system: string, file: File, more = {}): Reading => ({
  meanings: logColumnWords,
  async task(client, choices) {
    if (!/^(?!patients$|staff$|\.)[\w.-]{1,32}$/.test(system)) throw badInput(words.systemHint);
    const log = await postFile<PostAnswer<'/v1/accesses/{system}'>>(client, `accesses/${system}`, file, choices, more);
    const { replaced, with_other_patient } = log;
    if (replaced !== undefined) return { ...log, text: () => words.replaced(replaced), textOfRepeat: () => words.replacedBefore };
    const text = () => words.taken(log.accesses, log.repeated, log.unassigned, log.too_old, log.waiting);
    const textOfRepeat = () => words.takenBefore(log.accesses + log.repeated, log.too_old, log.waiting);
    if (!with_other_patient) return { ...log, text, textOfRepeat };
    return { ...log, text, textOfRepeat, replacing: () => sending(system, file, { ...givenChoices(choices), replace: '1' }) };
  },
});

const storing = (path: 'patients' | 'staff', file: File, more = {}): Reading => ({
  meanings: path === 'staff' ? staffColumnWords : patientColumnWords,
  async task(client, choices) {
    type Stored = PostAnswer<'/v1/accesses/patients' | '/v1/accesses/staff'>;
    const answer = await postFile<Stored>(client, `accesses/${path}`, file, choices, more);
    if ('logins' in answer) return { ...answer, text: () => words.stored(answer.logins) };
    const { patients, corrected, moved, misreported } = answer;
    return {
      ...answer,
      ...(answer.outdated > 0 && { replacing: () => storing(path, file, { ...givenChoices(choices), replace: '1' }) }),
      text: () => words.stored(patients) + (corrected || moved ? words.corrected(corrected, moved, misreported) : ''),
      textOfRepeat: () => words.stored(patients) + words.changesUnknown,
    };
  },
});

const storingVisits = (file: File): Reading => ({
  meanings: visitColumnWords,
  async task(client, choices) {
    const answer = await postFile<PostAnswer<'/v1/visits'>>(client, 'visits', file, choices);
    const { visits, without_number } = answer;
    return { ...answer, text: () => words.stored(visits) + (without_number ? words.withoutNumber(without_number) : '') };
  },
});

function IssuersField({ system, own, onChange }: { system: string; own: string[]; onChange: () => void }) {
  const [text, setText] = useState<string>();
  const { write, run, result } = useTask(onChange);
  const shown = text ?? own.join(' ');
  const save = () =>
    run(async (client) => {
      const issuers = shown.split(/[\s,，、]+/).filter(Boolean);
      if (!issuers.length) throw badInput(words.issuersHint);
      const { assigned, misreported } = await client.post('/v1/accesses/{system}/issuers', {
        path: { system },
        body: { issuers },
      });
      return { text: () => words.assigned(assigned) + (misreported ? words.misreported(misreported) : '') };
    });
  return (
    <>
      <TextField label={words.issuers} hint={words.issuersHint} value={shown} onChange={setText} />
      <div class="row">
        <WriteButton write={write} class="" onClick={save}>
          {words.saveIssuers}
        </WriteButton>
      </div>
      {result}
    </>
  );
}

/** `known` is empty for a new system. */
function SystemDialog({
  known,
  connected,
  issuers,
  onChange,
  onClose,
}: {
  known: string;
  connected: string[];
  issuers: string[];
  onChange: () => void;
  onClose: () => void;
}) {
  const [system, setSystem] = useState(known);
  const [isEnding, setEnding] = useState(false);
  const { write, done, run, read, result, forgetFile } = useTask(onChange);
  const rename = (name: string) => {
    setSystem(name);
    forgetFile();
  };
  const isOfficer = hasRole('data_officer');
  const send = (file: File) => read(sending(system, file));
  const check = (file: File, chosen = NO_CHOICES, more = {}) => {
    const task: Reading['task'] = async (client, choices) => {
      const found = await postFile<Checked>(client, `accesses/${system}/check`, file, choices, more);
      const sendLacking = () => check(file, choices, { send: '1' });
      const text = () => words.checked(found.compared, found.not_reported, found.sent);
      return {
        ...found,
        sendLacking,
        text,
        textOfRepeat: () => words.sentBefore(found.compared, found.not_reported - found.sent),
      };
    };
    void read({ meanings: logColumnWords, task }, chosen);
  };
  const post = (what: 'report' | 'end') =>
    run(async (client) => {
      await client.post(`/v1/accesses/{system}/${what}`, { path: { system } });
      setEnding(false);
      return { text: () => words.reported };
    });
  const columns: Column<Checked['lines'][number]>[] = [
    { title: words.line, cell: (row) => row.line },
    timeColumn(),
    { title: words.login, cell: (row) => row.login },
  ];
  return (
    <Dialog title={known || words.connect} onClose={onClose} wide>
      {!known && <TextField label={words.system} hint={words.systemHint} value={system} onChange={rename} />}
      <div class="row">
        <FileButton label={words.send} onFile={send} />
        {known && <FileButton label={words.check} onFile={check} />}
        {(known || connected.includes(system)) && (
          <WriteButton write={write} class="" onClick={() => post('report')}>
            {words.reportNow}
          </WriteButton>
        )}
        {known && isOfficer && (
          <button type="button" class="button" aria-expanded={isEnding} onClick={() => setEnding(!isEnding)}>
            {words.end}
          </button>
        )}
      </div>
      <p class="small soft">{words.foundAfterReport}</p>
      {isEnding && (
        <>
          <Notice tone="warn">{words.endNote}</Notice>
          <WriteButton write={write} onClick={() => post('end')}>
            {words.confirmEnd}
          </WriteButton>
        </>
      )}
      {result}
      {done?.replacing && (
        <>
          <Notice tone="warn">{'outdated' in done ? words.oldNumbers : words.otherPatient}</Notice>
          {isOfficer ? (
            <WriteButton write={write} onClick={() => done.replacing && read(done.replacing())}>
              {'outdated' in done ? words.takeOldNumbers : words.replace}
            </WriteButton>
          ) : (
            <p>{words.clerkReplaces}</p>
          )}
        </>
      )}
      {done?.lines?.[0] && !done.sent && (
        <>
          <Table rows={done.lines} rowKey={(row) => row.line} columns={columns} empty="" />
          <WriteButton write={write} onClick={() => done.sendLacking?.()}>
            {words.sendLacking}
          </WriteButton>
        </>
      )}
      {known && isOfficer && <IssuersField system={known} own={issuers} onChange={onChange} />}
    </Dialog>
  );
}

const figure = (n?: number | null) => (typeof n === 'number' ? count(n) : '–');
const TONES = { reporting: 'ok', overdue: 'bad', ended: 'soft' };

/** The node must search for the reports, so it does that only on request. */
function ReportEvidence() {
  const [isAsked, setAsked] = useState(false);
  const load = useLoad(isAsked ? () => api.get('/v1/audit/reports', { query: { evidence: 1 } }) : null, [isAsked]);
  return isAsked ? (
    <Loaded of={load}>
      {({ lists = [], systems }) => <TakeEvidence answer={{ lists }} says={words.provesReports(lists.length, systems.length)} />}
    </Loaded>
  ) : (
    <p>
      <button type="button" class="button" onClick={() => setAsked(true)}>
        {words.evidence}
      </button>
    </p>
  );
}

export function AccessLogs() {
  const list = useLoad(() => api.get('/v1/audit/reports'), []);
  const [opened, setOpened] = useState<string>();
  const { read, result } = useTask(list.reload);
  const sendList = (path: 'patients' | 'staff') => (file: File) => read(storing(path, file));
  const own = list.data?.systems.filter((one) => one.at_node) ?? [];
  const issuers = own.find((one) => one.system === opened)?.at_node?.issuers ?? [];
  const name = ({ system, at_node }: System) =>
    at_node && hasRole('data_officer', 'compliance') ? (
      <button type="button" class="audit-link" onClick={() => setOpened(system)}>
        {system}
      </button>
    ) : (
      system
    );
  const columns: Column<System>[] = [
    { title: words.institution, cell: (row) => row.institution_name },
    { title: words.system, cell: name },
    { title: words.state, cell: (row) => <b class={TONES[row.state]}>{systemStateWords[row.state]}</b> },
    { title: words.completeFrom, cell: completeFrom },
    { title: words.completeUntil, cell: completeUntil },
    { title: words.missing, cell: (row) => figure((row.at_node ?? row).missing) },
    { title: words.unassigned, cell: (row) => figure((row.at_node ?? row).unassigned) },
    { title: words.queued, cell: (row) => figure(row.at_node && row.at_node.queued + row.at_node.waiting) },
  ];
  return (
    <div class="stack">
      <Head title={words.title} note={words.note}>
        {hasRole('data_officer', 'compliance') && isKind('hospital', 'pharmacy') && (
          <div class="row">
            <button type="button" class="button main" onClick={() => setOpened('')}>
              {words.connect}
            </button>
            {hasRole('data_officer') && (
              <>
                <FileButton label={words.patients} onFile={sendList('patients')} />
                <FileButton label={words.logins} onFile={sendList('staff')} />
                <FileButton label={words.visits} onFile={(file) => read(storingVisits(file))} />
              </>
            )}
          </div>
        )}
      </Head>
      {result}
      <Loaded of={list}>
        {({ systems, stays }) => (
          <>
            {systems.flatMap(({ system, at_node }) =>
              at_node?.warnings.map((text) => (
                <Notice key={system + text} tone="warn">
                  {system}: <NodeText of={text} />
                </Notice>
              )),
            )}
            <Panel>
              <Table rows={systems} rowKey={(row) => row.institution + row.system} columns={columns} empty={words.none} />
            </Panel>
            {systems.length > 0 && <ReportEvidence />}
            {stays && <p class="soft">{words.stays(stays.from, stays.claimed, stays.without_access)}</p>}
          </>
        )}
      </Loaded>
      {opened !== undefined && (
        <SystemDialog
          known={opened}
          connected={own.map((one) => one.system)}
          issuers={issuers}
          onChange={list.reload}
          onClose={() => setOpened(undefined)}
        />
      )}
    </div>
  );
}
