import type { ComponentType } from 'preact';
import { useContext, useEffect, useState } from 'preact/hooks';
import {
  route as address,
  api,
  forget,
  hasRole,
  isKind,
  link,
  normalized,
  type PageProps,
  replaceAddress,
  useLoad,
} from '../../core';
import { causeOf, Form, Head, Loaded, NodeText, Notice, Panel, PersonField, PrintButton, Tabs } from '../../ui';
import type { PersonAnswer } from '../audit/access_words';
import { AccessTable, accessSummary, Gaps } from '../audit/accesses';
import { KeyChanges } from '../audit/key_changes';
import { useReported } from '../audit/reported';
import { WhoAsked } from '../audit/who_asked';
import { ErasureTask } from '../erasure/request';
import { InsuredIn, useHome } from '../regions/insured_in';
import { Consents } from './consents';
import { askCover, Cover } from './cover';
import { NameOnPaper, PrintedBy } from './documents';
import { Letters } from './letters';
import { PhoneTask } from './phone';
import { listAddress, StayOnce } from './stay';
import { StaysOf } from './stays';
import { type ForPerson, type Home, hasWrongCheckDigit, masked, NextPerson, OF_VISIT, type Task, Visit } from './visit';
import { taskHints, taskWords, words } from './words';

const CLEAR_MS = 120_000;

const treats = () => isKind('hospital', 'pharmacy');
const attests = () => isKind('hospital', 'medical_insurance');
const isErasurePage = () => address.value.page === 'erasure';
const IS_HERE: Record<Task, () => boolean> = {
  cover: () => treats() && hasRole('data_officer'),
  letters: () => !isErasurePage(),
  consents: () => !isErasurePage(),
  stays: treats,
  accesses: () => attests() && hasRole('data_officer'),
  phone: attests,
  erasure: () => hasRole('data_officer'),
};
const tasksHere = () => (Object.keys(taskWords) as Task[]).filter((task) => IS_HERE[task]());
const taskOfPage = () => tasksHere().find((task) => task === address.value.page && task !== 'stays') ?? 'letters';

function AccessList({ answer }: { answer: PersonAnswer }) {
  const { rows, note } = useReported(answer);
  return (
    <>
      <Panel title={accessSummary(answer)} aside={<PrintButton />}>
        <AccessTable accesses={answer.accesses} reported={rows} erasures={answer.erasures} />
      </Panel>
      {note}
      <WhoAsked rows={answer.questions} />
      <KeyChanges rows={answer.keys} />
      <Gaps answer={answer} />
    </>
  );
}

function Accesses({ person }: ForPerson) {
  const asked = useLoad(() => api.post('/v1/audit/person', { body: { person, all: true } }), []);
  return <Loaded of={asked}>{(answer) => <AccessList answer={answer} />}</Loaded>;
}

function Tasks({ person }: ForPerson) {
  const [task, setTask] = useState(useContext(Visit).firstTask);
  // A consent changes both, so they are asked for again on the way back.
  const letters = useLoad(task === 'letters' ? () => api.post('/v1/letters/query', { body: { person } }) : null, []);
  const choice = useHome(person.value);
  const { home, isPending } = choice;
  const cover = useLoad(task === 'cover' && !isPending ? () => askCover(person, home) : null, [home]);
  const error = letters.error ?? (home ? undefined : cover.error);
  if (error?.status === 400) return <NumberField typed={person.value} fault={error.message} />;
  return (
    <>
      <Head title={masked(person.value)} note={<span class="no-print">{words.clearsItself}</span>}>
        <NextPerson />
      </Head>
      {hasWrongCheckDigit(person.value) && <Notice tone="warn">{words.wrongCheckDigit}</Notice>}
      <div class="no-print">
        <Tabs value={task} onChange={setTask} options={tasksHere().map((one) => [one, taskWords[one]])} />
      </div>
      {(task === 'erasure' || task === 'accesses') && <NameOnPaper />}
      {task === 'cover' && <InsuredIn choice={choice} />}
      {task === 'cover' && !isPending && <Cover person={person} of={cover} home={home} />}
      {task === 'letters' && <Letters of={letters} />}
      {task === 'consents' && <Consents person={person} />}
      {task === 'stays' && <StaysOf person={person} />}
      {task === 'accesses' && <Accesses person={person} />}
      {task === 'phone' && <PhoneTask person={person} />}
      {task === 'erasure' && <ErasureTask person={person} />}
    </>
  );
}

function NumberField({ typed = '', fault }: { typed?: string; fault?: string }) {
  const [number, setNumber] = useState(typed);
  const { serve, firstTask, setFirstTask } = useContext(Visit);
  const choose = (task: Task) => {
    setFirstTask(task);
    document.querySelector<HTMLElement>('.counter-number input')?.focus();
    if (!fault) serve(normalized(number));
  };
  return (
    <>
      <Head title={isErasurePage() ? taskWords.erasure : words.counter} note={words.checkCard} />
      <Panel padded>
        <Form class="fields counter-number" onSubmit={() => serve(normalized(number))}>
          <PersonField
            label={words.personNumber}
            placeholder={words.typeOrScan}
            value={number}
            onChange={setNumber}
            required
            focus
          />
          <button type="submit" class="button main">
            {words.begin}
          </button>
        </Form>
        {fault && (
          <Notice tone="bad">
            <p class="strong">{words.wrongNumber}</p>
            <p class="small soft">
              <NodeText of={causeOf(fault) ?? fault} />
            </p>
          </Notice>
        )}
      </Panel>
      <div class="counter-tiles">
        {tasksHere().map((task) => (
          <button key={task} type="button" aria-pressed={task === firstTask} onClick={() => choose(task)}>
            <b>{taskWords[task]}</b> <span class="small soft">{taskHints[task]}</span>
          </button>
        ))}
      </div>
    </>
  );
}

export function FindPerson({ route }: PageProps) {
  const claim = route.query.get('claim');
  return claim ? <StayOnce key={claim} id={claim} /> : <NumberField />;
}

/**
 * Clears after two minutes without use, with "/" where the page has no search, and with its own entry in the menu.
 * A running write is waited for, and so is a form in a dialog, because the patient reads and signs meanwhile.
 * The console's lock ends that too.
 */
function useClearing(clear: (isIdle: boolean) => void) {
  useEffect(() => {
    let usedMs = Date.now();
    const isWriting = () => document.querySelector('[aria-busy="true"]');
    const timer = setInterval(() => {
      if (isWriting() || document.querySelector('dialog[open] form')) usedMs = Date.now();
      if (Date.now() - usedMs < CLEAR_MS) return;
      usedMs = Date.now();
      clear(true);
    }, 1000);
    const used = (event: Event) => {
      usedMs = Date.now();
      if ((event as KeyboardEvent).key !== '/') return;
      const target = event.target as Element;
      if (target.matches('.counter-number :placeholder-shown')) return event.preventDefault();
      if (target.closest('input:not([type=file]), select, dialog') || isWriting() || document.querySelector('[type="search"]'))
        return;
      event.preventDefault();
      clear(false);
    };
    const followed = ({ target }: Event) => {
      // From a stay, the link itself leads to the list.
      if ((target as Element).closest('nav [aria-current]') && !address.value.parts.length && !isWriting()) clear(false);
    };
    const listening = new AbortController();
    addEventListener('click', followed, { signal: listening.signal });
    for (const type of ['keydown', 'pointerdown', 'change', 'wheel']) addEventListener(type, used, { signal: listening.signal });
    return () => {
      clearInterval(timer);
      listening.abort();
    };
  }, []);
}

export const atCounter =
  (Start: ComponentType<PageProps>) =>
  ({ route }: PageProps) => {
    const [number, serve] = useState('');
    const [round, setRound] = useState(0);
    const [homes] = useState(new Map<string, Home | undefined>());
    const [firstTask, setFirstTask] = useState<Task>(taskOfPage);
    const [wasIdle, setIdle] = useState(false);
    const clear = (isIdle: boolean) => {
      setIdle(isIdle);
      homes.clear();
      forget(OF_VISIT);
      const { page, parts, query } = address.value;
      // Nobody asks an unattended counter for its open points.
      const list = isIdle ? link(page) : listAddress();
      // Shown anew, a stay in the address would be one more access.
      if (parts.length || query.has('claim')) return location.assign(list);
      replaceAddress(list);
      serve('');
      setRound((before) => before + 1);
    };
    useClearing(clear);
    useEffect(() => () => forget(OF_VISIT), []);
    useEffect(() => address.subscribe(() => serve('')), []);
    return (
      <Visit.Provider value={{ serve, clear: () => clear(false), homes, wasIdle, firstTask, setFirstTask }}>
        <div class="counter stack">
          {number ? <Tasks key={number} person={{ value: number }} /> : <Start key={round} route={route} />}
          <PrintedBy />
        </div>
      </Visit.Provider>
    );
  };
