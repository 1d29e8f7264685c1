// The sentence that answers "who accessed this data".

import { inLanguage, now } from '../../core';
import { type Access, accessWords, type Basis } from './access_words';
import { type Gapped, gapTexts } from './gaps';
import { reportWords } from './report_words';
import { countOf, isListed, type WithReported } from './reported';

export const isRefused = (access: Access) => access.outcome === 'denied';
export const endOf = (basis: Basis) => basis.ended_ms ?? basis.to_ms ?? Infinity;

const hasEndedBy = (bases: Basis[], reader: string, ms: number) =>
  bases.some((one) => one.kind === 'consent' && one.institution === reader && endOf(one) <= ms);

/** As `baolian audit after-revocation`: also under another basis, and if only the delivery was late. */
export const isAfterConsent = (access: Access, bases: Basis[]) =>
  !isRefused(access) && hasEndedBy(bases, access.reader, access.delivered_ms ?? access.time_ms);

export function accessSummary({ accesses, reported = [] }: WithReported & { accesses: Access[] }): string {
  const refused = accesses.filter(isRefused).length;
  const stated = countOf(reported.filter((row) => !isListed(row)));
  const ofStaffLog = accesses.filter((row) => row.height === null && !isRefused(row)).length;
  if (stated > 0) return reportWords.summary(accesses.length - refused - ofStaffLog, refused, stated + ofStaffLog);
  if (accesses.length === 0) return accessWords.none;
  return refused === accesses.length ? accessWords.onlyRefused(refused) : accessWords.summary(accesses.length - refused, refused);
}

/** Only a list from the beginning and without gaps can say that no institution read. */
export function personSummary(
  answer: Gapped & WithReported & { accesses: Access[]; bases: Basis[]; from_ms?: number; to_ms?: number | null },
): string {
  const reported = (answer.reported ?? []).filter(
    (row) => !isListed(row) && hasEndedBy(answer.bases, row.reader, row.before_ms - 1),
  );
  const after = answer.accesses.filter((one) => isAfterConsent(one, answer.bases)).length + countOf(reported);
  const hasEnded = answer.bases.some((one) => one.kind === 'consent' && endOf(one) < (answer.to_ms ?? now()));
  if (!hasEnded && after === 0) return accessSummary(answer);
  // A reported access names no basis.
  const none =
    answer.from_ms || answer.reported?.length || gapTexts(answer).length > 0
      ? accessWords.noneListedAfter
      : accessWords.nobodyAfter;
  return accessSummary(answer) + inLanguage(['', ' ']) + (after > 0 ? accessWords.someAfter(after) : none);
}
