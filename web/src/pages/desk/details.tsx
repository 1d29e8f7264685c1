// What a list of claims shows only after a recorded access.

import { useState } from 'preact/hooks';
import { api, count, hasRole, isKind, listed, type PostAnswer, useWrite, wordFor } from '../../core';
import { Height, WriteButton, WriteState } from '../../ui';
import { detailWords, shortReasons } from './detail_words';
import { listWords } from './list_words';

export const DETAILS_MAX = 200;

export type Details = PostAnswer<'/v1/claims/details'>['claims'][number];
type Row = { claim: string; state?: string; bill_version?: number };

export const maySeeDetails = () => isKind('insurer') && hasRole('claims_adjuster', 'compliance', 'auditor');
export const readDetails = (rows: Row[]) => api.post('/v1/claims/details', { body: { claims: rows.map((row) => row.claim) } });
export const personOf = (one: Details) => `${one.patient_name} ${one.person}`.trim();
export const reasonsOf = (one: Details) => listed(one.reasons.map((code) => wordFor(shortReasons, code)));

/** A claim that has moved on loses its details. */
const keyOf = (row: Row) => `${row.claim} ${row.state} ${row.bill_version}`;

/** Only the button asks, so a list that reloads records nothing. */
export function useDetails(rows: Row[] = []) {
  const [known] = useState(() => new Map<string, Details | undefined>());
  const [height, setHeight] = useState(0);
  const write = useWrite();
  const missing = () => rows.filter((row) => row.claim && !known.has(keyOf(row))).slice(0, DETAILS_MAX);
  const show = async () => {
    for (let part = missing(); part.length; part = missing()) {
      const answer = await readDetails(part);
      for (const [at, row] of part.entries()) known.set(keyOf(row), answer.claims[at]);
      if (answer.access_height) setHeight(answer.access_height);
    }
  };
  const bar = maySeeDetails() && rows.length > 0 && (
    <div class="row desk-details no-print">
      {missing().length > 0 && (
        <WriteButton write={write} class="small" onClick={() => write.run(show)}>
          {detailWords.show}
        </WriteButton>
      )}
      <span class="soft small">
        {height ? <Height of={height}>{listWords.accessAt(count(height))}</Height> : detailWords.advice}
      </span>
      {write.error && <WriteState write={write} />}
    </div>
  );
  return { of: (row: Row) => known.get(keyOf(row)), areShown: known.size > 0, bar };
}
