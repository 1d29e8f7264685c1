import { day, dayTime } from '../../core';
import { claimStateWords } from '../../ui';
import { words } from './claim_words';
import type { Claim, Timeline } from './model';

type Decided = { payable_fen: number; payee: string; decided_ms?: number };

/** `steps` has the time of the newest decision's settlement, which after an upheld review moves no money. */
function paidAt({ steps, entries }: Timeline, decisions: Decided[]) {
  const since = decisions.filter((one) => one.payable_fen > 0).at(-1)?.decided_ms;
  if (!since || decisions.at(-1)?.payable_fen) return steps.paid_ms;
  const times = entries.filter((one) => one.event.includes('claim_paid')).map((one) => one.time_ms);
  return times.find((ms) => ms >= since && ms !== steps.paid_ms) ?? 0;
}

type Props = { claim: Claim; timeline: Timeline; decisions?: Decided[]; paysNothing: boolean };

/** Without `decisions` it is unknown whether money moved. */
export function Steps({ claim, timeline, decisions, paysNothing }: Props) {
  const { steps } = timeline;
  const time = (ms: number) => dayTime(ms).slice(5);
  const after = (ms: number) => {
    const seconds = (ms - steps.reported_ms) / 1000;
    return ms && (seconds >= 0 && seconds < 60 ? words.secondsLater(seconds) : time(ms));
  };
  const waiting: Record<string, string> = { in_review: words.adjusterDecides, waiting_paper: claimStateWords.waiting_paper };
  const isDecided = !waiting[claim.state];
  const isByBank = decisions && !paysNothing && decisions.at(-1)?.payee !== 'hospital';
  const rows = [
    [words.reported, time(steps.reported_ms || claim.filed_ms)],
    [words.filed, after(claim.filed_ms)],
    [words.received, after(steps.opened_ms)],
    [waiting[claim.state] ?? words.decision, isDecided && after(steps.decided_ms)],
    [words.countersigns, isDecided && steps.countersigned && words.countersigned],
    [isByBank ? words.payout : words.settlement, isDecided && after(paidAt(timeline, isByBank ? decisions : []))],
  ] as const;
  const current = ['void', 'withdrawn'].includes(claim.state) ? -1 : rows.findIndex(([, done]) => !done);
  return (
    <ol class="desk-steps">
      {rows.map(([title, done], index) => (
        <li key={title} class={done ? 'done' : ''} aria-current={index === current ? 'step' : undefined}>
          <b>{title}</b>
          <span class="small soft">
            {done || (index === current && claim.due !== 'none' && words.until(day(claim.due_ms).slice(5)))}
          </span>
        </li>
      ))}
    </ol>
  );
}
