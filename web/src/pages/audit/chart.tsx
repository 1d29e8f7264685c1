// Accesses over the time of their legal basis: one lane for each basis of a reader.

import { DAY_MS, day, dayTime, ranked, shortDay, timeOfDay, wordFor } from '../../core';
import { Id, Panel } from '../../ui';
import { basisWords } from '../../verify/basis_words';
import { type Access, type Basis, endText, outcomeText } from './access_words';
import { endOf, isRefused } from './findings';
import { words } from './words';

const LANES_MAX = 12;
const TICKS = [0, 0.25, 0.5, 0.75, 1];

type Props = { accesses: Access[]; bases: Basis[] };
type Lane = { reader: string; label: string; basis?: Basis; accesses: Access[] };

function lanesOf({ accesses, bases }: Props): Lane[] {
  const lanes = new Map<string, Lane>();
  for (const basis of bases) {
    const label = wordFor(basisWords, basis.kind);
    lanes.set(basis.institution + basis.basis_id, { reader: basis.institution_name, label, basis, accesses: [] });
  }
  for (const access of accesses) {
    // A refused access without a basis stands beside the reader's consent, to show that it came before or after it.
    const near = isRefused(access) && bases.find((one) => one.institution === access.reader && one.kind === access.basis);
    const key =
      access.reader + (lanes.has(access.reader + access.basis_id) ? access.basis_id : near ? near.basis_id : access.basis);
    const lane = lanes.get(key) ?? { reader: access.reader_name, label: '', accesses: [] };
    if (!isRefused(access)) lane.label ||= basisWords[access.basis as keyof typeof basisWords];
    lane.accesses.push(access);
    lanes.set(key, lane);
  }
  const drawn = [...lanes.values()].filter((lane) => lane.accesses.length > 0 || lane.basis?.ended_ms);
  const readers = new Set(accesses.filter((one) => !isRefused(one)).map((one) => one.reader_name));
  return ranked(
    drawn,
    (lane) => lane.reader,
    (lane) => (readers.has(lane.reader) ? 0 : 1),
  );
}

function Track({ lane: { label, basis, accesses }, percent }: { lane: Lane; percent: (ms: number) => number }) {
  const start = percent(basis?.from_ms ?? accesses[0]?.time_ms ?? 0);
  // Marks at the same place are drawn once, and refusals last, so that none is covered.
  const marks = [...new Map(accesses.map((one) => [`${Math.round(percent(one.time_ms) * 2)}${isRefused(one)}`, one]))];
  marks.sort(([, a], [, b]) => Number(isRefused(a)) - Number(isRefused(b)));
  return (
    <div>
      <p class="audit-label">
        <i style={{ flexBasis: `${start}%` }} />
        <span>
          {label}
          {basis && ['consent', 'claim'].includes(basis.kind) && (
            <span class="optional">
              {' '}
              <Id of={basis.basis_id} />
            </span>
          )}
          {basis?.ended_ms ? ` · ${endText(basis)}` : ''}
        </span>
      </p>
      <svg height="22" aria-hidden="true">
        <line x2="100%" y1="11" y2="11" />
        {basis && <rect x={`${start}%`} width={`${Math.max(0, percent(endOf(basis)) - start)}%`} height="22" rx="4" />}
        {marks.map(([key, one]) => (
          <circle key={key} cx={`${percent(one.time_ms)}%`} cy="11" r="5" class={isRefused(one) ? 'refused' : ''}>
            <title>{`${dayTime(one.time_ms)} ${outcomeText(one)}`}</title>
          </circle>
        ))}
      </svg>
    </div>
  );
}

export function Chart(props: Props) {
  const [first, last] = [props.accesses[0], props.accesses.at(-1)];
  if (!first || !last) return null;
  const lanes = lanesOf(props);
  const end = Math.max(last.time_ms, ...props.bases.map((one) => one.ended_ms ?? 0));
  // The axis has five marks, at least a second apart.
  const margin = Math.max((end - first.time_ms) / 10, (4000 - (end - first.time_ms)) / 2);
  const [from, span] = [first.time_ms - margin, end - first.time_ms + 2 * margin];
  const percent = (ms: number) => Math.min(100, Math.max(0, (100 * (ms - from)) / span));
  const tick = (ms: number) =>
    span > 4 * DAY_MS ? shortDay(ms) : day(from) === day(from + span) ? timeOfDay(ms) : dayTime(ms).slice(5);
  const legend = (
    <span class="audit-legend">
      <i class="basis" />
      {words.inForce}
      <i />
      {words.access}
      <i class="refused" />
      {words.refused}
    </span>
  );
  return (
    <Panel title={words.chart} aside={legend}>
      <div class="audit-chart">
        {lanes.slice(0, LANES_MAX).map((lane, at) => (
          <>
            <p>{lane.reader === lanes[at - 1]?.reader ? '' : lane.reader}</p>
            <Track lane={lane} percent={percent} />
          </>
        ))}
        <p />
        <p class="audit-axis">
          {TICKS.map((part) => (
            <span key={part}>{tick(from + part * span)}</span>
          ))}
        </p>
      </div>
      {lanes.length > LANES_MAX && <p class="padded small soft">{words.moreLanes(lanes.length - LANES_MAX)}</p>}
    </Panel>
  );
}
