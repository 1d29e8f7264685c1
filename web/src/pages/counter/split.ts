// The shares of a preview and of a settlement.

import { amount, inLanguage, type PostAnswer, signed, wordFor } from '../../core';
import { payerAdvice, payerWords, settleWords } from './settle_words';
import type { Share } from './shares';
import { words } from './words';

export type Split = PostAnswer<'/v1/stays/{id}/leave'> & {
  patient_name?: string;
  sheet_code?: string;
  receipt_tag?: string;
  paid_back_fen?: number;
};
export type Preview = PostAnswer<'/v1/counter/preview'>;
type Payer = Preview['payers'][number] | Split['payers'][number];

export const isAgreed = ({ state }: { state: string }) => state === 'agreed';
/** Its payout stands meanwhile, so the patient advances nothing. */
export const isInReview = ({ state, pays_fen }: Payer) => state === 'person_decides' && pays_fen !== null;
export const productOf = (one: { product_name: string; product_name_en: string }) =>
  inLanguage([one.product_name, one.product_name_en || one.product_name]);
export const adviceFor = (state: string) => (state in payerAdvice ? wordFor(payerAdvice, state) : '');

function shareOf(payer: Payer, at: number, remarks: (string | false)[] = []): Share {
  const reason = inLanguage([payer.reason_zh ?? '', payer.reason ?? '']) || (isInReview(payer) ? '' : adviceFor(payer.state));
  return {
    name: payer.insurer_name,
    fen: payer.pays_fen ?? undefined,
    part: isAgreed(payer) ? `insurer-${at % 2}` : 'open',
    why: [productOf(payer), reason, ...remarks].filter(Boolean).join('\n'),
    state: wordFor(payerWords, payer.state),
    tone: isAgreed(payer) ? 'ok' : 'warn',
    sum: payer.pays_fen === null ? words.notKnown : amount(payer.pays_fen),
  };
}

const ownShare = (fen: number): Share => ({ name: words.patient, part: 'own', fen, sum: amount(fen), why: words.theRest });

export const previewShares = ({ payers, patient_pays_fen }: Preview): Share[] => [
  ...payers.map((one, at) => ({ ...shareOf(one, at), ...(isAgreed(one) && { state: settleWords.expected, tone: 'soft' }) })),
  ownShare(patient_pays_fen),
];

/** What the patient pays in place of each insurer that has no payout yet, as far as the preview named it. */
export function advancesOf({ payers, patient_pays_fen }: Pick<Split, 'payers' | 'patient_pays_fen'>) {
  let ownFen = patient_pays_fen;
  const advances = payers.map(({ pays_fen, previewed_fen }) => {
    const fen = pays_fen === null ? Math.min(previewed_fen ?? 0, ownFen) : 0;
    ownFen -= fen;
    return fen;
  });
  return { advances, ownFen };
}

export function splitShares(split: Split): Share[] {
  const { advances, ownFen } = advancesOf(split);
  const shares = split.payers.map((one, at) => {
    const { kept_fen: kept, untransferred_fen: untransferred = 0 } = one;
    const share = shareOf(one, at, [
      !isAgreed(one) && one.pays_fen !== null && settleWords.earlierDecision,
      one.difference_fen !== 0 && settleWords.difference(signed(one.difference_fen)),
      one.by_bank_fen > 0 && (one.granted_fen == null ? settleWords.byBank : settleWords.byBankInAll)(amount(one.by_bank_fen)),
      one.granted_fen != null && one.granted_fen !== one.pays_fen && settleWords.granted(amount(one.granted_fen)),
      one.set_off_fen ? settleWords.setOff(amount(one.set_off_fen)) : false,
      untransferred > 0 && settleWords.untransferred(amount(untransferred)),
      untransferred > 0 && kept > 0 && settleWords.excessInTransfer(amount(Math.min(kept, untransferred))),
      kept > untransferred && settleWords.kept(amount(kept - untransferred)),
      isAgreed(one) && one.previewed_fen !== null && settleWords.previewed(amount(one.previewed_fen)),
    ]);
    if (one.doubt) Object.assign(share, { state: settleWords.canChange, tone: 'warn' });
    const fen = advances[at];
    return fen ? { ...share, fen, sum: settleWords.about(amount(fen)) } : share;
  });
  const most = split.patient_pays_at_most_fen;
  return [
    ...shares,
    {
      ...ownShare(ownFen),
      ...(most != null && { why: settleWords.canRise(amount(most)) }),
      ...(split.share_is_unknown && { sum: words.notKnown }),
    },
  ];
}

/** The node names a previewed amount only beside a decision that differs from it. */
export function withPreview(split: Split, preview?: Preview): Split {
  if (preview?.total !== split.total || preview.public !== split.public) return split;
  const previewed = (policy: string) => preview.payers.find((one) => one.policy === policy)?.pays_fen ?? null;
  return {
    ...split,
    payers: split.payers.map((one) => (isAgreed(one) ? one : { ...one, previewed_fen: previewed(one.policy) })),
  };
}
