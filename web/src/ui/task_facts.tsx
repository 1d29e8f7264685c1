// The facts of a task or of a stopped request. The fingerprint covers exactly these.

import type { ComponentChildren } from 'preact';
import { dayTime, money, type StaffTask, shortId, wordFor } from '../core';
import { factWords, orderHoldWords, sentenceWords, valueWords, yearHoldWords } from './fact_words';
import { NodeText, Original } from './node_text';
import { causeOf } from './problem_words';
import './task.css';

type Fact = StaffTask['facts'][number];
type Line = Fact & { zh?: string; isDetail: boolean };

/** Their text is a sentence of the node. Other texts come from a bill, a list or a bank, and stay as they are. */
const SENTENCES = new Set(['error', 'faults', 'doubt', 'stop', 'reason', 'next']);
/** Their text can be a name of the API. */
const NAMES = new Set(['state', 'cause', 'source', 'at_counter', 'died_on', 'reported', 'reported_by', 'registered', 'backup']);

/** A fact whose name ends in `_zh` is the Chinese form of the one before it. The one after the name of a hold is its detail. */
const linesOf = (facts: Fact[]): Line[] =>
  facts.flatMap((fact, at) => {
    const next = facts[at + 1];
    return fact.name.endsWith('_zh')
      ? []
      : {
          ...fact,
          isDetail: ['held', 'held_by'].includes(facts[at - 1]?.name ?? ''),
          zh: next?.name.endsWith('_zh') ? next.text : undefined,
        };
  });

function textOf({ name, text, zh, isDetail }: Line): ComponentChildren {
  if (isDetail) return <Original text={text} />;
  if (name in sentenceWords) return wordFor(sentenceWords, name);
  if (name === 'held') return wordFor(orderHoldWords, text);
  if (name === 'held_by') return wordFor(yearHoldWords, text);
  if (NAMES.has(name) && text in valueWords) return wordFor(valueWords, text);
  if (zh) return <NodeText of={text} zh={zh} />;
  // The name is the code of a fault.
  if (!(name in factWords)) return text ? <NodeText of={text} /> : <code>{name}</code>;
  if (SENTENCES.has(name)) return causeOf(text) ?? <NodeText of={text} />;
  return <span translate={false}>{text.replace(/\b[0-9a-f]{64}\b/g, shortId)}</span>;
}

function nameOf({ name, at_ms, isDetail }: Line) {
  if (isDetail) return factWords.held_because;
  if (name === 'due' && at_ms != null) return factWords.deadline;
  if (name in factWords) return wordFor(factWords, name);
  return name.startsWith('enter_') ? factWords.enter : factWords.fault;
}

function TaskFacts({ of }: { of: Fact[] }) {
  const lines = linesOf(of);
  if (lines.length === 0) return null;
  return (
    <dl class="task-facts">
      {lines.map((line) => (
        <div>
          <dt>{nameOf(line)}</dt>
          <dd>
            <div class="grow">{textOf(line)}</div>
            {line.at_ms != null && <span class="nowrap">{dayTime(line.at_ms)}</span>}
            {line.fen != null && <b class="nowrap">{money(line.fen)}</b>}
          </dd>
        </div>
      ))}
    </dl>
  );
}

/** The choices that have facts of their own, such as the versions of a bill. */
export const candidatesOf = ({ facts }: StaffTask) => [...new Set(facts.map((one) => one.choice))].filter(Boolean);

/** The facts of the whole task, then those of its candidates side by side. */
export function AllFacts({ task, below }: { task: StaffTask; below?: (candidate: string) => ComponentChildren }) {
  const of = (choice: string) => task.facts.filter((one) => one.choice === choice);
  const candidates = candidatesOf(task);
  return (
    <>
      <TaskFacts of={of('')} />
      {candidates.length > 0 && (
        <div class="task-candidates">
          {candidates.map((choice) => (
            <div key={choice} class="panel padded stack">
              <TaskFacts of={of(choice)} />
              {below?.(choice)}
            </div>
          ))}
        </div>
      )}
    </>
  );
}
