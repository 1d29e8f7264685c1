// Reported accesses in a person's list.

import { useMemo, useState } from 'preact/hooks';
import { day, dayTime } from '../../core';
import { Checkbox } from '../../ui';
import { type Reported, reportWords, type System } from './report_words';

export type WithReported = { reported?: Reported[]; systems?: System[] };

export const isListed = (row: Reported) => row.kind === 'listed';
export const countOf = (rows: Reported[]) => rows.reduce((sum, row) => sum + row.count, 0);
export const completeFrom = ({ complete_from_ms: ms }: System) => (ms ? day(ms) : '–');
export const completeUntil = ({ complete_until_ms: ms }: System) => (ms ? dayTime(ms) : '–');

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
          {reportWords.standing(`${one.institution_name} ${one.system}`, completeFrom(one), completeUntil(one), one.missing)}
        </p>
      ))}
      {earliest && <p>{reportWords.notYet(others.length, completeUntil(earliest))}</p>}
    </div>
  );
  return { rows, note };
}
