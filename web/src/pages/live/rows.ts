// One row for each claim, and one for each stay without a claim.

import type { FeedEvent } from '../../core';

const ROWS = 11;

type Mark = 'done' | 'busy' | 'waits' | 'ended';
/** The marks of the five steps after an event; the later steps are open. Other events change no row. */
const TRACKS: Partial<Record<FeedEvent['type'], Mark[]>> = {
  'stay.reported': ['ended'],
  'claim.filed': ['done', 'done', 'busy'],
  'claim.received': ['done', 'done', 'done', 'busy'],
  'claim.needs_paper': ['done', 'done', 'done', 'waits'],
  'claim.needs_person': ['done', 'done', 'done', 'waits'],
  'claim.decided': ['done', 'done', 'done', 'done', 'busy'],
  'claim.paid': ['done', 'done', 'done', 'done', 'done'],
  'claim.withdrawn': ['done', 'ended'],
  'claim.void': ['done', 'ended'],
};

export type Row = { key: string; firstMs: number; last: FeedEvent; track: Mark[] };

/** The newest first. With `held`, the same rows in their present state. */
export function rowsOf(events: FeedEvent[], held?: Row[]): Row[] {
  const rows = new Map<string, Row>();
  for (const event of events) {
    const track = TRACKS[event.type];
    if (!track || !event.stay) continue;
    const key = event.claim ?? event.stay;
    rows.delete(event.stay);
    rows.set(key, { key, firstMs: rows.get(key)?.firstMs ?? event.time_ms, last: event, track });
  }
  if (held) return held.map((row) => ({ ...row, ...rows.get(row.key), firstMs: row.firstMs }));
  return [...rows.values()].reverse().slice(0, ROWS);
}
