// The systems that report accesses. A data officer sends, checks and ends those of the own institution.

import { useState } from 'preact/hooks';
import { api, badInput, type Client, count, hasRole, isKind, type PostAnswer, readBytes, useLoad, useWrite } from '../../core';
import {
  type Column,
  Dialog,
  FileButton,
  Head,
  Loaded,
  Loading,
  Notice,
  Panel,
  Table,
  TextField,
  WriteButton,
  WriteState,
} from '../../ui';
import { timeColumn } from './parts';
import { type System, systemStateWords, reportWords as words } from './report_words';
import { completeFrom, completeUntil } from './reported';

const FILE_MIB_MAX = 32;

type Checked = PostAnswer<'/v1/accesses/{system}/check'>;
type Done = Partial<Checked> & { text: () => string; file?: File };

const postFile = async <T,>(client: Client, path: string, file: File): Promise<T> =>
  JSON.parse(await client.send({ method: 'POST', target: `/v1/accesses/${path}`, body: await readBytes(file, FILE_MIB_MAX) }));

/** A write with the sentence that tells its result. */
function useTask(onDone: () => void) {
  const write = useWrite();
  const [done, setDone] = useState<Done>();
  const run = (task: (client: Client) => Promise<Done>) =>
    write.run(async (client) => {
      setDone(undefined);
      setDone(await task(client));
      onDone();
    });
  const result = (
    <>
      <WriteState write={write} />
      {write.busy && <Loading />}
      {done && (
        <Notice tone={done.notes?.length || done.not_reported !== done.sent ? 'warn' : 'ok'}>
          {done.text()} {done.unreadable ? words.unreadable(done.unreadable) : ''}
          {done.notes?.map((note) => (
            <p key={note} lang="en">
              {note}
            </p>
          ))}
        </Notice>
      )}
    </>
  );
  return { write, done, run, result };
}

/** `known` is empty for a new system. */
function SystemDialog({ known, onChange, onClose }: { known: string; onChange: () => void; onClose: () => void }) {
  const [system, setSystem] = useState(known);
  const [isEnding, setEnding] = useState(false);
  const { write, done, run, result } = useTask(onChange);
  const isOfficer = hasRole('data_officer');
  const send = (file: File) =>
    run(async (client) => {
      if (!/^(?!patients$|staff$|\.)[\w.-]{1,32}$/.test(system)) throw badInput(words.systemHint);
      const log = await postFile<PostAnswer<'/v1/accesses/{system}'>>(client, system, file);
      return { ...log, text: () => words.taken(log.accesses, log.repeated, log.unassigned, log.too_old, log.waiting) };
    });
  const check = (file: File, query = '') =>
    run(async (client) => {
      const found = await postFile<Checked>(client, `${system}/check${query}`, file);
      return { ...found, file, text: () => words.checked(found.compared, found.not_reported, found.sent) };
    });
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
      {!known && <TextField label={words.system} hint={words.systemHint} value={system} onChange={setSystem} />}
      <div class="row">
        {isOfficer && <FileButton label={words.send} onFile={send} />}
        {known && <FileButton label={words.check} onFile={check} />}
        {known && isOfficer && (
          <>
            <WriteButton write={write} class="" onClick={() => post('report')}>
              {words.reportNow}
            </WriteButton>
            <button type="button" class="button" aria-expanded={isEnding} onClick={() => setEnding(!isEnding)}>
              {words.end}
            </button>
          </>
        )}
      </div>
      {isEnding && (
        <>
          <Notice tone="warn">{words.endNote}</Notice>
          <WriteButton write={write} onClick={() => post('end')}>
            {words.confirmEnd}
          </WriteButton>
        </>
      )}
      {result}
      {done?.lines?.[0] && !done.sent && (
        <>
          <Table rows={done.lines} rowKey={(row) => row.line} columns={columns} empty="" />
          {isOfficer && (
            <WriteButton write={write} onClick={() => done.file && check(done.file, '?send=1')}>
              {words.sendLacking}
            </WriteButton>
          )}
        </>
      )}
    </Dialog>
  );
}

const figure = (n?: number | null) => (typeof n === 'number' ? count(n) : '–');
const TONES = { reporting: 'ok', overdue: 'bad', ended: 'soft' };

export function AccessLogs() {
  const list = useLoad(() => api.get('/v1/audit/reports'), []);
  const [opened, setOpened] = useState<string>();
  const { run, result } = useTask(list.reload);
  const sendList = (path: string) => (file: File) =>
    run(async (client) => {
      const answer = await postFile<PostAnswer<'/v1/accesses/patients' | '/v1/accesses/staff'>>(client, path, file);
      if ('logins' in answer) return { ...answer, text: () => words.stored(answer.logins) };
      const { patients, corrected, moved, misreported } = answer;
      return {
        ...answer,
        text: () => words.stored(patients) + (corrected ? words.corrected(corrected, moved, misreported) : ''),
      };
    });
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
    <>
      <Head title={words.title} note={words.note}>
        {hasRole('data_officer') && isKind('hospital', 'pharmacy') && (
          <div class="row">
            <button type="button" class="button main" onClick={() => setOpened('')}>
              {words.connect}
            </button>
            <FileButton label={words.patients} onFile={sendList('patients')} />
            <FileButton label={words.logins} onFile={sendList('staff')} />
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
                  <span lang="en">
                    {system}: {text}
                  </span>
                </Notice>
              )),
            )}
            <Panel>
              <Table rows={systems} rowKey={(row) => row.institution + row.system} columns={columns} empty={words.none} />
            </Panel>
            {stays && <p class="soft">{words.stays(stays.from, stays.claimed, stays.without_access)}</p>}
          </>
        )}
      </Loaded>
      {opened !== undefined && <SystemDialog known={opened} onChange={list.reload} onClose={() => setOpened(undefined)} />}
    </>
  );
}
