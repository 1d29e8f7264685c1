import { useRef, useState } from 'preact/hooks';
import { count, DAY_MS, type GetAnswer, isKind, timeOfDay, wordFor } from '../../core';
import { Empty } from '../../ui';
import { type Row, rowsOf } from './rows';
import { Views } from './views';
import { eventWords, stepWords, words } from './words';

type Overview = GetAnswer<'/v1/overview'>;
const STEPS = ['stays', 'filed', 'received', 'decided', 'paid'] as const;
const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;

export function duration(ms: number): string {
  if (ms === 0) return words.atOnce;
  if (ms < 2 * MINUTE_MS) return words.seconds((ms / 1000).toFixed(ms < 1000 ? 2 : 1));
  if (ms < 2 * HOUR_MS) return words.minutes(Math.round(ms / MINUTE_MS));
  return ms < 2 * DAY_MS ? words.hours(Math.round(ms / HOUR_MS)) : words.days(Math.round(ms / DAY_MS));
}

function Counts({ overview }: { overview: Overview }) {
  // An insurer learns of a stay only by its claim.
  const knowsStays = isKind('hospital', 'pharmacy', 'medical_insurance', 'regulator');
  return (
    <div class="live-counts">
      <p class="soft small">
        <span>{overview.complete ? words.today : words.counting}</span> <span>{words.median}</span>
      </p>
      <dl>
        {STEPS.map((step) => {
          const median = overview[step].median_ms;
          return (
            <div key={step}>
              <dt class="soft small">{stepWords[step]}</dt>
              <dd class="live-count">{step === 'stays' && !knowsStays ? '–' : count(overview[step].count)}</dd>
              {step !== 'stays' && median !== null && <dd class="soft small">{duration(median)}</dd>}
            </div>
          );
        })}
      </dl>
    </div>
  );
}

function Cells({ row: { firstMs, last, track } }: { row: Row }) {
  const isPaid = last.type === 'claim.paid';
  const tone = track.includes('waits') ? 'warn' : 'soft';
  return (
    <>
      <time class="soft">{timeOfDay(firstMs)}</time>
      <span>
        {last.reporter_name} {last.insurer_name && <span class="soft">→ {last.insurer_name}</span>}
      </span>
      <span class="live-track" aria-hidden="true">
        {STEPS.slice(0, last.claim ? undefined : 1).map((step, i) => (
          <i key={step} data-mark={track[i]} />
        ))}
      </span>
      <span class="live-end">
        <span class={isPaid ? 'ok strong' : tone}>{wordFor(eventWords, last.type)}</span>{' '}
        {isPaid && last.reported_ms && <span class="soft">{duration(last.time_ms - last.reported_ms)}</span>}
      </span>
    </>
  );
}

export function Stays({ overview }: { overview: Overview }) {
  const [picked, pick] = useState<string>();
  const [openedMs] = useState(overview.recent_steps.at(-1)?.time_ms ?? 0);
  // New rows would push the links of the picked one away from under the pointer.
  const rows = useRef<Row[]>([]);
  rows.current = rowsOf(overview.recent_steps, picked ? rows.current : undefined);
  return (
    <section class="panel live-stays" aria-label={words.stays} onKeyDown={(event) => event.key === 'Escape' && pick(undefined)}>
      <Counts overview={overview} />
      {rows.current.length === 0 && <Empty>{words.noStays}</Empty>}
      <ol>
        {rows.current.map((row) => (
          <li key={row.key} class={row.firstMs > openedMs ? 'live-new' : undefined}>
            {row.last.claim ? (
              <button
                type="button"
                class="live-stay"
                data-row
                aria-expanded={row.key === picked}
                onClick={() => pick(row.key === picked ? undefined : row.key)}
              >
                <Cells row={row} />
              </button>
            ) : (
              <div class="live-stay live-unfiled">
                <Cells row={row} />
              </div>
            )}
            {row.key === picked && <Views of={row.last} onClose={() => pick(undefined)} />}
          </li>
        ))}
      </ol>
    </section>
  );
}
