// What the phone and the counter both show.

import qrcode from 'qrcode-generator';
import { amount, config, day, type GetAnswer, hasSettlement, inLanguage, listed, wordFor } from '../../core';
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

export type Consent = GetAnswer<'/v1/my/consents'>['consents'][number];

export const scopeText = ({ classes, purposes }: { classes: string[]; purposes: string[] }) =>
  words.scope(listed(classes.map((one) => wordFor(classWords, one))), listed(purposes.map((one) => wordFor(purposeWords, one))));
/** With the product of an enrolment's consent, which tells two consents to one insurer apart. */
export const consentText = (one: Consent) =>
  one.product_name
    ? `${inLanguage([one.product_name, one.product_name_en || one.product_name])} · ${scopeText(one)}`
    : scopeText(one) + (one.encounter ? ` · ${words.oneStay}` : '');
export const periodText = ({ revoked_ms, to_ms }: Consent, pastDay = day) =>
  revoked_ms ? words.revokedOn(pastDay(revoked_ms)) : words.until(day(to_ms - 1));
export const canRevoke = ({ state }: Consent) => state !== 'revoked' && state !== 'expired';
const anotherHolds = (one: Consent, all: Consent[]) =>
  all.some((other) => other !== one && other.grantee === one.grantee && other.state === 'effective');
export const revocationEffect = (one: Consent, all: Consent[]) =>
  `${one.purposes.includes('HPAYMT') ? words.revokeEffectOnClaims : words.revokeEffect} ${anotherHolds(one, all) ? words.anotherHolds : ''}`;

/** Who revokes a consent expects the access to end. */
export const StillHolds = ({ one, all }: { one: Consent; all: Consent[] }) =>
  one.state === 'revoked' && anotherHolds(one, all) ? <p class="small warn">{words.anotherHolds}</p> : null;

export const reviewEffect = () => (hasSettlement() ? words.reviewMayAdd : words.reviewEffect);

type Progress = { state: string; reviews: number };
export const canReview = ({ state }: Progress) => ['decided', 'paid', 'closed'].includes(state);
export const canWithdraw = ({ state, reviews }: Progress) =>
  reviews === 0 && ['filed', 'opened', 'waiting_paper', 'in_review'].includes(state);
