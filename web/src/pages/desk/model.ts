// What the node says about a claim, and what an adjuster selects.

import {
  api,
  badInput,
  type Client,
  DAY_MS,
  forget,
  type GetAnswer,
  inLanguage,
  memberKey,
  notAfter,
  type PostAnswer,
  refreshCounts,
  session,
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
type Ruling = NonNullable<Payout['ruling']>;
export type Entries = Pick<Ruling, 'item_classes' | 'refused_items' | 'expenses'>;
export type Selection = Entries & { verdict: string; answers: string[]; diagnoses?: string[]; facts?: string[] };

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

/** The doubts that no question names, and that the selection leaves. */
export function otherDoubts({ doubts, questions, selected, fact_choices }: Look) {
  const asked = questions.some((one) => one.what !== 'bill') ? ['class_unknown', 'liability_by_person', 'history_unknown'] : [];
  if (fact_choices) asked.push('fact_unknown');
  const gone = selected?.persons_needed === 1 ? ['payout_large'] : [];
  return doubts.filter(({ code }) => !asked.includes(code) && !gone.includes(code));
}

export function checkedReason(typed: string): string {
  const reason = typed.trim();
  if (!reason) throw badInput(words.reasonMissing);
  if (new TextEncoder().encode(reason).length > 1024) throw badInput(words.reasonTooLong);
  return reason;
}

/** Names what an adjuster has entered for a claim. */
export const keptFor = (claim: string) => `claim/${claim}/`;

/** Whether this member has made a decision with this payout since the earlier look. */
export const hasDecided = (before: Look, now: Look, member: string, payout: Payout) =>
  now.decisions.some(
    (one) =>
      before.decisions.every(({ number }) => number < one.number) &&
      one.adjusters.includes(member) &&
      one.outcome === payout.outcome &&
      one.payable_fen === payout.payable_fen,
  );

/** Signs the proposal if it is the payout that the page shows. Returns what became of the signature. */
export async function signDecision(
  client: Client,
  look: Look,
  proposal: PostAnswer<'/v1/claims/{id}/proposal'>,
  shown: Payout & { content_hash?: string },
) {
  const { claim } = look;
  const path = { id: claim };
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
  // The node forgets a proposal with its decision.
  const findOutcome = async () => {
    const now = await api.post('/v1/claims/{id}/options', { path, body: { access: proposal.access_height } });
    return hasDecided(look, now, session.value?.member ?? '', shown) ? { outcome: 'decided' } : undefined;
  };
  const { outcome } = await client.post('/v1/claims/{id}/decision', { path, body, findOutcome });
  forget(keptFor(claim));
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
