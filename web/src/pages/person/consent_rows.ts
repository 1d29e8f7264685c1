// A person consents to a recipient for a purpose, and withdraws in the same way. The chain may have several grants for that.

import type { GetAnswer } from '../../core';

export type Consent = GetAnswer<'/v1/my/consents'>['consents'][number];
export type ConsentRow = Pick<Consent, 'grantee' | 'grantee_name' | 'classes' | 'state' | 'to_ms' | 'revoked_ms'> & {
  key: string;
  purpose: Consent['purposes'][number];
  isForNamedStays: boolean;
  /** What a revocation ends. */
  grants: Consent[];
};

const OPEN_STATES: Consent['state'][] = ['effective', 'not_yet_valid', 'not_confirmed'];
const endOf = ({ revoked_ms, to_ms }: Consent) => revoked_ms ?? to_ms;

/** Those that decide what the row says: of the best state, and for all stays if there are any. The one that ends last comes first. */
function leading(all: Consent[]): Consent[] {
  const state = OPEN_STATES.find((open) => all.some((one) => one.state === open));
  const best = all.filter((one) => !state || one.state === state);
  const general = best.filter((one) => !one.encounter);
  return (general.length ? general : best).sort((a, b) => endOf(b) - endOf(a));
}

export const canRevoke = ({ state, purpose }: ConsentRow) =>
  // After a consent for claims has expired, the bureau's list could still confirm a renewal.
  OPEN_STATES.includes(state) || (state === 'expired' && purpose === 'HPAYMT');

/** Those that can be revoked come first. */
export function consentRows(consents: Consent[]): ConsentRow[] {
  const rows = new Map<string, ConsentRow>();
  for (const consent of consents) {
    const { grantee, grantee_name } = consent;
    for (const purpose of consent.purposes) {
      const key = `${grantee} ${purpose}`;
      if (rows.has(key)) continue;
      const all = consents.filter((one) => one.grantee === grantee && one.purposes.includes(purpose));
      const shown = leading(all);
      const { state, to_ms, revoked_ms, encounter } = shown[0] ?? consent;
      const classes = [...new Set(shown.flatMap((one) => one.classes))];
      const grants = all.filter((one) => one.state !== 'revoked');
      rows.set(key, {
        key,
        grantee,
        grantee_name,
        purpose,
        classes,
        state,
        to_ms,
        revoked_ms,
        isForNamedStays: Boolean(encounter),
        grants,
      });
    }
  }
  return [...rows.values()].sort((a, b) => Number(canRevoke(b)) - Number(canRevoke(a)));
}
