// What the phone and the counter both show.

import qrcode from 'qrcode-generator';
import { amount, config, day, listed, wordFor } from '../../core';
import type { ConsentRow } from './consent_rows';
import { classWords, purposeWords, words } from './words';

const QUIET_ZONE = 4;

export function QrCode({ text, label }: { text: string; label: string }) {
  const code = qrcode(0, 'M');
  code.addData(text);
  code.make();
  const places = [...Array(code.getModuleCount()).keys()];
  const path = places.flatMap((y) => places.filter((x) => code.isDark(y, x)).map((x) => `M${x} ${y}h1v1h-1z`));
  const size = places.length + 2 * QUIET_ZONE;
  return (
    <svg class="qr-code" role="img" aria-label={label} viewBox={`${-QUIET_ZONE} ${-QUIET_ZONE} ${size} ${size}`}>
      <path d={path.join('')} />
    </svg>
  );
}

export const LargeSum = ({ fen }: { fen: number }) => (
  <p class="large-sum">
    <small>{config.currency === 'CNY' ? '¥' : config.currency}</small>
    {amount(fen)}
  </p>
);

export const LetterText = ({ text }: { text: string }) => (
  <p class="person-letter" translate={false}>
    {text}
  </p>
);

export const scopeText = ({ classes, purposes }: { classes: string[]; purposes: string[] }) =>
  words.scope(listed(classes.map((one) => wordFor(classWords, one))), listed(purposes.map((one) => wordFor(purposeWords, one))));
export const consentText = ({ classes, purpose, isForNamedStays }: ConsentRow) =>
  scopeText({ classes, purposes: [purpose] }) + (isForNamedStays ? ` · ${words.oneStay}` : '');
export const periodText = ({ revoked_ms, to_ms }: { revoked_ms?: number; to_ms: number }) =>
  revoked_ms ? words.revokedOn(day(revoked_ms)) : words.until(day(to_ms - 1));

/** A grant with several purposes ends as a whole. */
export function revocationEffect({ purpose, grants }: ConsentRow) {
  const others = [...new Set(grants.flatMap((one) => one.purposes))].filter((one) => one !== purpose);
  const effect = purpose === 'HPAYMT' ? words.revokeEffectOnClaims : words.revokeEffect;
  return others.length ? `${effect} ${words.endsToo(listed(others.map((one) => wordFor(purposeWords, one))))}` : effect;
}

type Progress = { state: string; reviews: number };
export const canReview = ({ state }: Progress) => ['decided', 'paid', 'closed'].includes(state);
export const canWithdraw = ({ state, reviews }: Progress) =>
  reviews === 0 && ['filed', 'opened', 'waiting_paper', 'in_review'].includes(state);
