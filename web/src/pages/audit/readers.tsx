// Each institution that had access, counted as the headline counts.

import { count, defineWords, ranked } from '../../core';
import { Facts, Panel } from '../../ui';
import type { Access } from './access_words';
import { isRefused } from './findings';
import { isListed, type WithReported } from './reported';

const words = defineWords({
  title: (n: number) => [`查到的调阅机构（${n} 家）`, `Institutions found to have read data (${n})`],
  times: (n: number) => [`${count(n)} 次`, n === 1 ? 'once' : `${count(n)} times`],
});

export function Readers({ accesses, reported = [] }: WithReported & { accesses: Access[] }) {
  const readers = new Map<string, { name: string; times: number }>();
  const add = (id: string, name: string, times: number) =>
    readers.set(id, { name, times: times + (readers.get(id)?.times ?? 0) });
  for (const row of accesses) if (!isRefused(row)) add(row.reader, row.reader_name, 1);
  for (const row of reported) if (!isListed(row)) add(row.reader, row.reader_name, row.count);
  if (readers.size === 0) return null;
  const rows = ranked(
    [...readers.values()],
    (one) => one.name,
    (one) => -one.times,
  );
  return (
    <Panel title={words.title(rows.length)} padded>
      <Facts rows={rows.map((one) => [one.name, words.times(one.times)] as const)} />
    </Panel>
  );
}
