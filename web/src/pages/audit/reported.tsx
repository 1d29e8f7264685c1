// Reported accesses in a person's list.

import { useMemo, useState } from 'preact/hooks';
import { day, dayTime } from '../../core';
import { Checkbox } from '../../ui';
import { type Reported, reportWords, type System } from './report_words';

export type WithReported = { reported?: Reported[]; systems?: System[] };

export const isListed = (row: Reported) => row.kind === 'listed';
export const countOf = (rows: Reported[]) => rows.reduce((sum, row) => sum + row.count, 0);
export const completeFrom = ({ complete_from_ms: ms }: System) => (ms ? day(ms) : '–');
/** A log is complete until its first line that waits for a report. That can be before the first reported day. */
const hasPeriod = (one: System) => one.complete_until_ms > one.complete_from_ms;
export const completeUntil = (one: System) => (hasPeriod(one) ? dayTime(one.complete_until_ms) : '–');
export const logPeriod = (one: System) =>
  hasPeriod(one) ? reportWords.period(completeFrom(one), completeUntil(one)) : reportWords.noPeriod;

/** The operations with these rows, for evidence files. */
export const reportsOf = (rows: Reported[]) => [
  ...new Map(rows.map(({ height, leaf }) => [`${height}/${leaf}`, { kind: 'report', height, leaf }])).values(),
];

/** The rows to show, and a note on what they are worth. Results of searches appear on request. */
export function useReported({ reported, systems = [] }: WithReported) {
  const [withListed, setWithListed] = useState(false);
  const all = reported ?? [];
  const rows = useMemo(() => all.filter((row) => withListed || !isListed(row)), [reported, withListed]);
  const listed = countOf(all.filter(isListed));
  // A missing line may be about this person.
  const named = systems.filter((one) => one.missing > 0 || all.some((row) => row.reader === one.institution));
  const others = systems.filter((one) => one.state !== 'ended' && !named.includes(one));
  const [earliest] = others.sort((a, b) => a.complete_until_ms - b.complete_until_ms);
  const note = (all.length > 0 || systems.length > 0) && (
    <div class="soft small">
      {listed > 0 && <Checkbox label={reportWords.showListed(listed)} value={withListed} onChange={setWithListed} />}
      <p>{reportWords.stated}</p>
      {named.map((one) => (
        <p key={one.institution + one.system}>
          {reportWords.standing(`${one.institution_name} ${one.system}`, logPeriod(one), one.missing)}
        </p>
      ))}
      {earliest && (
        <p>{reportWords.notYet(others.length, earliest.complete_until_ms ? dayTime(earliest.complete_until_ms) : '–')}</p>
      )}
    </div>
  );
  return { rows, note };
}
