import { day, dayTime } from '../../core';
import { claimStateWords } from '../../ui';
import { words } from './claim_words';
import type { Claim, Timeline } from './model';

export function Steps({ claim, steps, paysNothing }: { claim: Claim; steps: Timeline['steps']; paysNothing: boolean }) {
  const time = (ms: number) => dayTime(ms).slice(5);
  const after = (ms: number) => {
    const seconds = (ms - steps.reported_ms) / 1000;
    return ms && (seconds >= 0 && seconds < 60 ? words.secondsLater(seconds) : time(ms));
  };
  const waiting: Record<string, string> = { in_review: words.adjusterDecides, waiting_paper: claimStateWords.waiting_paper };
  const isDecided = !waiting[claim.state];
  const rows = [
    [words.discharge, time(steps.reported_ms || claim.filed_ms)],
    [words.filed, after(claim.filed_ms)],
    [words.received, after(steps.opened_ms)],
    [waiting[claim.state] ?? words.decision, isDecided && after(steps.decided_ms)],
    [words.countersigns, isDecided && steps.countersigned && words.countersigned],
    [paysNothing ? words.closing : words.payout, isDecided && after(steps.paid_ms)],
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
