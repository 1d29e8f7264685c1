// The one way to confirm: the user sees facts, and the node gets their fingerprint.

import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import {
  api,
  asProblem,
  badInput,
  listed,
  type Problem,
  refreshCounts,
  type StaffTask,
  shortId,
  useKept,
  useLoad,
  useWrite,
  wordFor,
} from '../core';
import { valueWords } from './fact_words';
import { TextArea } from './fields';
import { Dialog, Panel } from './layout';
import { NodeText } from './node_text';
import { Loaded, Notice, WriteButton, WriteState } from './states';
import { AllFacts, candidatesOf } from './task_facts';
import { acceptWords, choiceWords, heldWords, kindAdvice, kindWords, todoWords as words } from './task_words';

export const titleOfTask = ({ kind }: { kind: string }) => wordFor(kindWords, kind);

/** Numbers and names stay as they are. */
export const TaskLabel = ({ of: { label } }: { of: { label: string } }) => (
  <span translate={false}>
    {wordFor(valueWords, label)
      .replace(/^[0-9a-f]{12}\b/, shortId)
      .replace(/ decision (\d+)$/, (_, n) => ` ${words.decision(n)}`)}
  </span>
);

const Advice = ({ task }: { task: StaffTask }) => (
  <div>{task.kind in kindAdvice ? wordFor(kindAdvice, task.kind) : <NodeText of={task.summary} />}</div>
);

const labelOf = (kind: string, choice: string) =>
  choice === 'accept' && kind in acceptWords ? wordFor(acceptWords, kind) : wordFor(choiceWords, choice);

type StoppedProps = { problem: Problem; task: StaffTask; sent?: string; onAnswer: (isAccepted: boolean) => void };

/** WriteState opens it. It is a dialog, so that no field can change between the facts and their acceptance. */
export function StoppedRequest({ problem, task, sent, onAnswer }: StoppedProps) {
  const mayPass = task.choices.some((choice) => choice !== 'discard');
  return (
    <Dialog title={titleOfTask(task)} onClose={() => onAnswer(false)} wide={candidatesOf(task).length > 0}>
      {problem.code === 'request_conflict' && <Notice tone="warn">{words.factsChanged}</Notice>}
      {task.label && (
        <b>
          <TaskLabel of={task} />
        </b>
      )}
      <Advice task={task} />
      <AllFacts task={task} />
      {sent && <b>{sent}</b>}
      <div class="row">
        <button type="button" class="button main" onClick={() => onAnswer(false)}>
          {words.notNow}
        </button>
        {mayPass && (
          // The second click of a double click on the page's button must not accept.
          <button type="button" class="button" onClick={(event) => event.detail < 2 && onAnswer(true)}>
            {labelOf(task.kind, 'accept')}
          </button>
        )}
      </div>
    </Dialog>
  );
}

type TaskProps = {
  /** Takes the place of the kind's own. */
  advice?: string;
  needsNote?: boolean;
  onlyShows?: boolean;
  onAnswered?: () => void;
  /** Other ways to end the task. */
  children?: (task: StaffTask) => ComponentChildren;
};

export function OpenTask({ task: first, advice, needsNote, onlyShows, onAnswered, children }: TaskProps & { task: StaffTask }) {
  const [task, setTask] = useState(first);
  const [note, setNote] = useKept(`task/${first.id}/note`, '');
  const write = useWrite();
  const answer = (choice: string) =>
    write.run(async (client) => {
      if (needsNote && !note.trim()) throw badInput(words.noteMissing);
      const body = { accept: task.fingerprint, choice, note: note.trim() };
      await client.post('/v1/tasks/{id}/answer', { path: { id: task.id }, body }).catch((error) => {
        setTask(asProblem(error).task ?? task);
        throw error;
      });
      setNote('');
      refreshCounts();
      onAnswered?.();
    });
  const isOpen = write.state !== 'done';
  const choices = isOpen && !onlyShows ? task.choices : [];
  const offer = (choice: string, label = labelOf(task.kind, choice)) =>
    choices.includes(choice) && (
      <WriteButton key={choice} write={write} class="" onClick={() => answer(choice)}>
        {label}
      </WriteButton>
    );
  return (
    <Panel title={titleOfTask(task)} aside={<TaskLabel of={task} />} padded>
      {advice ? <p>{advice}</p> : <Advice task={task} />}
      {isOpen && task.holds.length > 0 && (
        <p class="small warn">{words.holds(listed(task.holds.map((one) => wordFor(heldWords, one))))}</p>
      )}
      <AllFacts task={task} below={(choice) => offer(choice, words.chooseThis)} />
      {isOpen && children?.(task)}
      {choices.length > 0 && (
        <>
          <TextArea
            label={needsNote ? words.note : words.optionalNote}
            rows={2}
            maxLength={300}
            value={note}
            onChange={setNote}
          />
          <div class="row">{choices.filter((one) => !candidatesOf(task).includes(one)).map((one) => offer(one))}</div>
        </>
      )}
      <WriteState write={write} done={words.answered} />
    </Panel>
  );
}

/** It does not follow the feed: a look can be a recorded access, and facts must not change under the user's hand. */
export function TaskOfId({ id, ...props }: TaskProps & { id: string }) {
  const load = useLoad(() => api.get('/v1/tasks/{id}', { path: { id } }), [id]);
  if (load.error?.status === 404) return <Notice tone="ok">{words.ended}</Notice>;
  return <Loaded of={load}>{(task) => <OpenTask key={task.fingerprint} task={task} {...props} />}</Loaded>;
}
