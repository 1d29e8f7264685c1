// An adjuster's signature. A decision has only commitments to its payouts, so the worker opens them to check the sum.

import sodium from 'libsodium-wrappers-sumo';
import { decode, encode, u64 } from '../../../tests/verifier/codec.mjs';
import { ClaimsDecide } from '../../../tests/verifier/operations.mjs';
import { digest, fromHex, type Key, mustAgree, toHex } from './key';

const CLAIMS_DECIDE = 403;

type Opening = { amount_fen: number; blinding: string };
type SelectedDecision = {
  proposal: {
    content: string;
    content_alone?: string;
    payouts: Opening[];
    kept_fen: number;
    kept_blinding: string;
    benefit_fen: number;
    benefit_blinding: string;
  };
  claim: string;
  asksForPaper: boolean;
  payableFen: number;
  /** Since protocol version 4 the lines add up to it, and `kept` commits to paid less granted. */
  grantedFen?: number;
  /** Of what the first adjuster signed, for a second signature. */
  contentHash?: string;
  notAfterMs: number;
};

function signedCommitment({ amount_fen, blinding }: Opening): string {
  mustAgree(Number.isSafeInteger(amount_fen), 'sum');
  const generator = sodium.crypto_core_ristretto255_from_hash(sodium.crypto_hash_sha512('baolian pedersen second generator v1'));
  // libsodium refuses to compute the identity, which is the kept part of a first decision.
  const blinded = /^0+$/.test(blinding)
    ? new Uint8Array(32)
    : sodium.crypto_scalarmult_ristretto255(fromHex(blinding), generator);
  if (amount_fen === 0) return toHex(blinded);
  const scalar = Buffer.concat([encode(u64, BigInt(Math.abs(amount_fen))), Buffer.alloc(24)]);
  const combine = amount_fen > 0 ? sodium.crypto_core_ristretto255_add : sodium.crypto_core_ristretto255_sub;
  return toHex(combine(blinded, sodium.crypto_scalarmult_ristretto255_base(scalar)));
}

function commitment(opening: Opening): string {
  mustAgree(opening.amount_fen >= 0, 'sum');
  return signedCommitment(opening);
}

/** Returns the body of POST /v1/claims/{id}/decision. */
export function decision(
  key: Key,
  { proposal, claim, asksForPaper, payableFen, grantedFen, contentHash, notAfterMs }: SelectedDecision,
) {
  const content_hash = toHex(digest(fromHex(proposal.content)));
  mustAgree((contentHash ?? content_hash) === content_hash, 'proposal');
  const keptFen = grantedFen === undefined ? proposal.kept_fen : payableFen - grantedFen;
  mustAgree(payableFen >= 0 && proposal.kept_fen >= 0, 'sum');
  const withoutInvoice = keptFen + proposal.benefit_fen;
  mustAgree(proposal.payouts.reduce((sum, one) => sum + one.amount_fen, withoutInvoice) === payableFen, 'sum');
  const payouts = proposal.payouts.map(commitment).join();
  const kept = signedCommitment({ amount_fen: keptFen, blinding: proposal.kept_blinding });
  const benefit = commitment({ amount_fen: proposal.benefit_fen, blinding: proposal.benefit_blinding });
  const { number } = decode(ClaimsDecide, fromHex(proposal.content));
  const cosign = (content: string) => {
    const decided = decode(ClaimsDecide, fromHex(content));
    mustAgree(decided.claim === claim && decided.number === number, 'claim');
    mustAgree(decided.outcome === (asksForPaper ? 'needs_paper' : 'payable'), 'outcome');
    mustAgree(decided.lines.map((line: { payout: string }) => line.payout).join() === payouts, 'sum');
    const { settlement } = decided;
    mustAgree(
      settlement ? settlement.kept === kept && settlement.benefit === benefit : keptFen === 0 && proposal.benefit_fen === 0,
      'sum',
    );
    return key.cosign({ kind: CLAIMS_DECIDE, content }, 'second_approver', notAfterMs);
  };
  return {
    content_hash,
    cosignature: cosign(proposal.content),
    cosignature_alone: proposal.content_alone && cosign(proposal.content_alone),
  };
}
