// What the node says about a claim, and what an adjuster selects.

import {
  badInput,
  type Client,
  DAY_MS,
  type GetAnswer,
  inLanguage,
  memberKey,
  notAfter,
  type PostAnswer,
  refreshCounts,
  wordFor,
} from '../../core';
import { claimStateWords } from '../../ui/words';
import { words } from './claim_words';
import { paymentWords } from './list_words';

export type Claim = GetAnswer<'/v1/claims'>['claims'][number];
export type Timeline = GetAnswer<'/v1/claims/{id}/timeline'>;
export type Look = PostAnswer<'/v1/claims/{id}/options'>;
export type Question = Look['questions'][number];
export type Signable = NonNullable<Look['selected']>;
export type Payout = Omit<Signable, 'persons_needed' | 'letter_zh' | 'letter_en'>;
export type Ruling = NonNullable<Payout['ruling']>;
export type Entries = Pick<Ruling, 'item_classes' | 'refused_items' | 'expenses'>;
export type Selection = Entries & { verdict: string; answers: string[]; diagnoses?: string[] };

export const NOTHING_SELECTED: Selection = { verdict: 'accept', answers: [], item_classes: [], refused_items: [], expenses: [] };

/** On the chain, `paid` only means that the order is closed. */
export function stateOfClaim({ state, unpaid }: Pick<Claim, 'state' | 'unpaid'>) {
  if (!unpaid) return wordFor(claimStateWords, state);
  return unpaid === 'returned' ? paymentWords.came_back : paymentWords.cancelled;
}

/** Whether the payout takes the place of an earlier one. Before protocol version 3 decisions add up. */
export const replaces = (payout: Payout) => payout.difference_fen !== payout.payable_fen;

/** What a ruling decides. A set-off can make the paid amounts of two rulings equal. */
export const grantOf = (payout: { payable_fen: number; granted_fen?: number }) => payout.granted_fen ?? payout.payable_fen;

/** The payable decisions on the bill as it is now. */
export const onNewestBill = ({ decisions, bill }: Look) =>
  decisions.filter((one) => one.outcome === 'payable' && one.bill_version === bill.bill_version);

/** Whether declining leaves an earlier payout as it is. */
export const declineConfirms = (look: Look) =>
  !look.verdicts.includes('accept') || onNewestBill(look).some((one) => one.lines.length > 0);

export const nameOf = (named: { name_zh: string; name_en: string }) => inLanguage([named.name_zh, named.name_en]);

export function liabilityName(look: Look, id: number): string {
  const found = look.product.liabilities.find((one) => one.liability === id);
  return found ? nameOf(found) : '';
}

/** "R2" if the name begins with such a mark, otherwise the whole name. */
export const liabilityMark = (look: Look, id: number) =>
  /^[A-Z]{1,2}\d+/.exec(liabilityName(look, id))?.[0] ?? liabilityName(look, id);

/** The doubts that no question names. */
export function otherDoubts({ doubts, questions }: Look) {
  const asked = questions.some((one) => one.what !== 'bill') ? ['class_unknown', 'liability_by_person', 'history_unknown'] : [];
  return doubts.filter((one) => !asked.includes(one.code));
}

export function checkedReason(typed: string): string {
  const reason = typed.trim();
  if (!reason) throw badInput(words.reasonMissing);
  if (new TextEncoder().encode(reason).length > 1024) throw badInput(words.reasonTooLong);
  return reason;
}

/** Signs the proposal if it is the payout that the page shows. Returns what became of the signature. */
export async function signDecision(
  client: Client,
  claim: string,
  proposal: PostAnswer<'/v1/claims/{id}/proposal'>,
  shown: Payout & { content_hash?: string },
) {
  const body = await memberKey.sign('decision', {
    proposal,
    claim,
    asksForPaper: shown.ruling?.verdict === 'ask_paper',
    payableFen: shown.payable_fen,
    grantedFen: shown.granted_fen,
    contentHash: shown.content_hash,
    // The hospital may be away until the review is due.
    notAfterMs: Math.max(proposal.due_ms, notAfter(DAY_MS)),
  });
  const { outcome } = await client.post('/v1/claims/{id}/decision', { path: { id: claim }, body });
  refreshCounts();
  return outcome;
}

type Paged<T> = [rows: T[], next?: string | number | null];

export async function allRows<T>(ask: (after: string | undefined) => Promise<Paged<T>>): Promise<T[]> {
  const all: T[] = [];
  let after: string | undefined;
  do {
    const [rows, next] = await ask(after);
    all.push(...rows);
    after = next?.toString();
  } while (after);
  return all;
}
