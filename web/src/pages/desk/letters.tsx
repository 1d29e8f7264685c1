import { useEffect, useState } from 'preact/hooks';
import {
  api,
  countsChanged,
  day,
  dayTime,
  type GetAnswer,
  hasRole,
  type Language,
  type Pages,
  type PostAnswer,
  refreshCounts,
  startOfDay,
  useLoad,
  usePages,
  useReloadOn,
  useWrite,
} from '../../core';
import {
  Dialog,
  Id,
  Loaded,
  NodeText,
  Notice,
  Panel,
  printOnly,
  Select,
  Table,
  Tabs,
  TextField,
  WriteButton,
  WriteState,
} from '../../ui';
import { LetterSheet } from '../counter/documents';
import { Button, Deadline, ListPage, openClaim, useFound } from './claim_list';
import { listWords } from './list_words';
import { allRows } from './model';

const LETTERS_AT_ONCE = 50;

type Letter = GetAnswer<'/v1/mailings'>['letters'][number];
type Printable = { claim: string; letter: string; recipient?: string };
type Job = { kind: 'post' | 'copy' | 'counter'; letters: () => Promise<{ claim: string; decision?: number }[]> };

export const maySend = () => hasRole('claims_adjuster', 'data_officer');

/** A letter has only the end of its person's number, so a list for the office comes first. */
function printLetters(letters: Printable[]) {
  printOnly(
    <>
      {letters[0]?.recipient && (
        <section class="sheet">
          <h2>{listWords.addressList}</h2>
          <table>
            <tbody>
              {letters.map((one, index) => (
                <tr>
                  <td>{index + 1}</td>
                  <td>{one.recipient}</td>
                  <td>
                    <Id of={one.claim} />
                  </td>
                </tr>
              ))}
            </tbody>
          </table>
        </section>
      )}
      {letters.map((one) => (
        <LetterSheet text={one.letter} />
      ))}
    </>,
  );
}

function Mailing({ job, onClose }: { job: Job; onClose: () => void }) {
  const wanted = useLoad(job.letters, []);
  const [language, setLanguage] = useState<Language>('zh');
  const [form, setForm] = useState('');
  const [sent, setSent] = useState<Printable[]>([]);
  const [failed, setFailed] = useState<PostAnswer<'/v1/mailings'>['failed']>([]);
  const write = useWrite();
  const isCounter = job.kind === 'counter';
  const send = () =>
    write.run(async (client) => {
      const left = (wanted.data ?? []).map(({ claim, decision }) => ({ claim, decision }));
      const given: Printable[] = [];
      setFailed([]);
      for (const { claim: id, decision } of isCounter ? left.splice(0) : []) {
        given.push(await api.post('/v1/claims/{id}/letter', { path: { id }, body: { decision, language, form } }));
      }
      while (left.length) {
        const answer = await client.post('/v1/mailings', { body: { letters: left.splice(0, LETTERS_AT_ONCE), language, form } });
        given.push(...answer.letters);
        setSent([...given]);
        setFailed((before) => [...before, ...answer.failed]);
      }
      setSent(given);
      refreshCounts();
      if (given.length) printLetters(given);
    });
  const [title, advice] = {
    post: [listWords.sendAll, listWords.mailingAdvice],
    copy: [listWords.copy, listWords.copyAdvice],
    counter: [listWords.handOver, listWords.handOverAdvice],
  }[job.kind];
  return (
    <Dialog title={title} onClose={onClose}>
      {write.state !== 'done' && (
        <>
          <p>{advice}</p>
          <Select
            label={listWords.letterLanguage}
            value={language}
            onChange={setLanguage}
            options={[
              ['zh', '中文'],
              ['en', 'English'],
            ]}
          />
          <TextField
            label={isCounter ? listWords.receiptForm : listWords.postingList}
            maxLength={40}
            value={form}
            onChange={setForm}
          />
          <Loaded of={wanted}>
            {({ length }) => (
              <WriteButton write={write} disabled={!length} onClick={send}>
                {listWords.recordAndPrint(length)}
              </WriteButton>
            )}
          </Loaded>
        </>
      )}
      <WriteState write={write} />
      {sent.length > 0 && <Notice tone="ok">{listWords.recorded(sent.length)}</Notice>}
      {failed.map((one) => (
        <Notice tone="bad">
          {listWords.notSent} · <Id of={one.claim} /> · <NodeText of={one.message} />
        </Notice>
      ))}
      {sent.length > 0 && !write.busy && <Button onClick={() => printLetters(sent)}>{listWords.printAgain}</Button>}
    </Dialog>
  );
}

export function HandOver({ claim, label }: { claim: string; label: string }) {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      {maySend() && (
        <Button class="small" onClick={() => setOpen(true)}>
          {label}
        </Button>
      )}
      {isOpen && <Mailing job={{ kind: 'counter', letters: async () => [{ claim }] }} onClose={() => setOpen(false)} />}
    </>
  );
}

const dueLetters = () =>
  allRows<Letter>(async (after) => {
    const { letters, next } = await api.get('/v1/mailings', { query: { after } });
    return [letters.filter((one) => !one.held), next];
  });

const printedOn = (civilDay: string) =>
  allRows<Letter>(async (after) => {
    const { letters, next } = await api.get('/v1/mailings', { query: { printed: 1, after } });
    const isPast = (letters.at(-1)?.printed_ms ?? 0) < startOfDay(civilDay);
    return [letters.filter((one) => day(one.printed_ms ?? 0) === civilDay), isPast ? null : next];
  });

function LetterActions({ letter, start }: { letter: Letter; start: (job: Job) => void }) {
  const { held, printed_ms } = letter;
  const letters = async () => [letter];
  if (held) return <span class="chip warn">{listWords.held}</span>;
  if (!maySend()) return null;
  if (!printed_ms)
    return (
      <Button class="small" onClick={() => start({ kind: 'counter', letters })}>
        {listWords.handOver}
      </Button>
    );
  return (
    <>
      <Button class="small" onClick={() => start({ kind: 'copy', letters })}>
        {listWords.copy}
      </Button>{' '}
      <Button class="small" onClick={() => start({ kind: 'copy', letters: () => printedOn(day(printed_ms)) })}>
        {listWords.copyDay}
      </Button>
    </>
  );
}

function About({ letter, among }: { letter: Letter; among: Letter[] }) {
  const numbers = among.filter((one) => one.claim === letter.claim).map((one) => one.decision);
  const isEarlier = letter.decision < Math.max(...numbers);
  const isDecision = letter.about === 'decision';
  return (
    <>
      {isDecision ? listWords.decisionLetter : listWords.paperLetter}{' '}
      {isEarlier && <span class="chip">{listWords.earlierLetter}</span>}
      {!isEarlier && isDecision && letter.decision > Math.min(...numbers) && (
        <span class="chip accent">{listWords.laterLetter}</span>
      )}
    </>
  );
}

function LetterTable({ letters, empty, start }: { letters: Pages<Letter>; empty: string; start: (job: Job) => void }) {
  useReloadOn(['letter.', 'claim.', 'stay.corrected'], letters.reload);
  useEffect(() => countsChanged.subscribe(letters.reload), [letters.reload]);
  return (
    <Table
      rows={letters}
      rowKey={(row) => `${row.claim}.${row.decision}.${row.printed_ms}`}
      empty={empty}
      onOpen={openClaim}
      columns={[
        {
          title: listWords.state,
          cell: (row) => (row.printed_ms ? listWords.givenAt(dayTime(row.printed_ms)) : <Deadline ms={row.due_ms} />),
        },
        { title: listWords.about, cell: (row) => <About letter={row} among={letters.data ?? []} /> },
        { title: listWords.recipient, cell: (row) => row.person },
        { title: listWords.claim, cell: (row) => <Id of={row.claim} /> },
        { title: '', class: 'num', cell: (row) => <LetterActions letter={row} start={start} /> },
      ]}
    />
  );
}

function FoundLetters({ text, start }: { text: string; start: (job: Job) => void }) {
  const letters = useFound(text, async ({ claim }) => (await api.get('/v1/mailings', { query: { claim } })).letters);
  return <LetterTable letters={letters} empty={listWords.noLetterFound} start={start} />;
}

export function Letters() {
  const [tab, setTab] = useState<'due' | 'printed'>('due');
  const [job, setJob] = useState<Job>();
  const isDue = tab === 'due';
  const letters = usePages(
    async (page) => {
      const answer = await api.get('/v1/mailings', { query: { printed: isDue ? 0 : 1, ...page } });
      return { rows: answer.letters, next: answer.next };
    },
    [tab],
  );
  const sendAll = (
    <Button class="main" disabled={!isDue || !letters.data?.length} onClick={() => setJob({ kind: 'post', letters: dueLetters })}>
      {listWords.sendAll}
    </Button>
  );
  return (
    <>
      <ListPage
        title={listWords.letters}
        button={maySend() && sendAll}
        found={(text) => <FoundLetters text={text} start={setJob} />}
      >
        <Tabs
          value={tab}
          onChange={setTab}
          options={[
            ['due', listWords.due],
            ['printed', listWords.printed],
          ]}
        />
        <Panel>
          <LetterTable letters={letters} empty={isDue ? listWords.noLetters : listWords.nonePrinted} start={setJob} />
        </Panel>
      </ListPage>
      {job && <Mailing job={job} onClose={() => setJob(undefined)} />}
    </>
  );
}
