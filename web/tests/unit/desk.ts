import assert from 'node:assert/strict';
import { test } from 'node:test';
import sodium from 'libsodium-wrappers-sumo';
import { encode } from '../../../tests/verifier/codec.mjs';
import { AccountsSettle, ClaimsDecide } from '../../../tests/verifier/operations.mjs';
import { hasDecided, type Look, otherDoubts, type Payout } from '../../src/pages/desk/model';
import { differences, monthAfter } from '../../src/pages/desk/month_end';
import { accountConfirmation } from '../../src/worker/accounts';
import { decision } from '../../src/worker/decision';
import { fromHex, Key, toHex } from '../../src/worker/key';

await sodium.ready;

const [zeros, claim] = ['00'.repeat(32), 'aa'.repeat(32)];
const key = new Key(new Uint8Array(32), { chain_id: zeros, fingerprint: zeros, institution: zeros });
const fields = {
  version: 1,
  claim,
  number: 2,
  payload_version: 1,
  outcome: 'needs_paper',
  product_version: 1,
  map: zeros,
  rule_set: 1,
  engine: 3,
  lines: [],
  total_before: zeros,
  accumulators: [],
  withheld: 'none',
  decision: zeros,
  escrow: zeros,
  countersigning: 'countersigned',
};
const noBenefit = { benefit_fen: 0, benefit_blinding: zeros };
const content = (changes = {}) => toHex(encode(ClaimsDecide, { ...fields, ...changes }));

test('the worker signs a decision only as it was selected', () => {
  const proposal = { content: content(), payouts: [], kept_fen: 0, kept_blinding: zeros, ...noBenefit };
  const selected = { proposal, claim, asksForPaper: true, payableFen: 0, notAfterMs: 1 };
  assert.ok(decision(key, selected).cosignature);
  const lines = [{ invoice: claim, payout: claim, balance_before: claim }];
  for (const change of [
    { claim: zeros },
    { asksForPaper: false },
    { payableFen: 1 },
    { contentHash: zeros },
    { proposal: { ...proposal, content_alone: content({ lines }) } },
    { proposal: { ...proposal, content_alone: content({ number: 3 }) } },
  ]) {
    assert.throws(() => decision(key, { ...selected, ...change }), { code: 'not_as_selected' });
  }
});

test('the worker signs a kept part and a benefit only if they open', () => {
  const blinding = `01${'00'.repeat(31)}`;
  const generator = sodium.crypto_core_ristretto255_from_hash(sodium.crypto_hash_sha512('baolian pedersen second generator v1'));
  const seven = toHex(
    sodium.crypto_core_ristretto255_add(generator, sodium.crypto_scalarmult_ristretto255_base(fromHex(`07${'00'.repeat(31)}`))),
  );
  const sign = (kept: string | null, kept_fen: number, kept_blinding: string, payableFen = kept_fen) => {
    const changes = {
      outcome: 'payable',
      ...(kept && { version: 2, settlement: { payee: 'person', kept, sequence: 1, benefit: zeros } }),
    };
    const proposal = { content: content(changes), payouts: [], kept_fen, kept_blinding, ...noBenefit };
    return decision(key, { proposal, claim, asksForPaper: false, payableFen, notAfterMs: 1 });
  };
  assert.ok(sign(zeros, 0, zeros).cosignature);
  assert.ok(sign(seven, 7, blinding).cosignature);
  const signBenefit = (benefit_fen: number) => {
    const settlement = { payee: 'person', kept: zeros, sequence: 0, benefit: seven };
    const opened = { payouts: [], kept_fen: 0, kept_blinding: zeros, benefit_fen, benefit_blinding: blinding };
    const proposal = { content: content({ outcome: 'payable', version: 2, settlement }), ...opened };
    return decision(key, { proposal, claim, asksForPaper: false, payableFen: benefit_fen, notAfterMs: 1 });
  };
  assert.ok(signBenefit(7).cosignature);
  // A grant of 7 that is set off in full: the kept part is −7.
  const minusSeven = toHex(
    sodium.crypto_core_ristretto255_sub(generator, sodium.crypto_core_ristretto255_sub(fromHex(seven), generator)),
  );
  const signGrant = (kept: string, payableFen: number, grantedFen?: number, kept_fen = 0) => {
    const settlement = { payee: 'person', kept, sequence: 0, benefit: seven };
    const opened = { payouts: [], kept_fen, kept_blinding: blinding, benefit_fen: 7, benefit_blinding: blinding };
    const proposal = { content: content({ outcome: 'payable', version: 2, settlement }), ...opened };
    return decision(key, { proposal, claim, asksForPaper: false, payableFen, grantedFen, notAfterMs: 1 });
  };
  assert.ok(signGrant(minusSeven, 0, 7).cosignature);
  assert.ok(signGrant(seven, 14, 7, 3).cosignature);
  for (const wrong of [
    () => signBenefit(6),
    () => signGrant(seven, 0, 7),
    () => signGrant(minusSeven, 7, 7),
    () => signGrant(minusSeven, 1, 8),
    () => signGrant(minusSeven, 0, undefined, -7),
    () => sign(seven, 0, zeros),
    () => sign(seven, 8, blinding),
    () => sign(seven, 7, blinding, 0),
    () => sign(null, 7, blinding),
  ]) {
    assert.throws(wrong, { code: 'not_as_selected' });
  }
});

test('the worker confirms only the account that was selected', () => {
  const account = { insurer: claim, reporter: zeros, month: 56 * 12 + 2 };
  const settle = { version: 1, account, sum: zeros, reference: zeros, employee: null };
  const operation = { kind: 501, content: toHex(encode(AccountsSettle, settle)) };
  const selected = { operation, sides: [zeros, claim], month: '2026-03', nonce: '1', notAfterMs: 1 };
  assert.ok(accountConfirmation(key, selected));
  for (const change of [{ month: '2026-04' }, { sides: [claim, claim] }, { operation: { ...operation, kind: 403 } }]) {
    assert.throws(() => accountConfirmation(key, { ...selected, ...change }), { code: 'not_as_selected' });
  }
});

test('a month differs from the chain in each payment that does, even if the totals agree', () => {
  const rows = (sums: Record<string, number | undefined>) =>
    Object.entries(sums).map(([claim, amount_fen]) => ({ claim, decision: 1, amount_fen }));
  const found = differences(
    rows({ same: 5, open: 7, other: 2, unread: undefined }),
    rows({ same: 5, other: 3, unread: undefined, late: 6, declined: 0 }),
  );
  assert.deepEqual(
    found.map((one) => one.claim),
    ['open', 'other', 'unread', 'late'],
  );
  assert.equal(monthAfter('2026-12', 1), '2027-01');
});

test('a payout is large only while the selection needs two persons', () => {
  const doubtsOf = (selected?: object) =>
    otherDoubts({ doubts: [{ code: 'payout_large' }], questions: [], selected } as unknown as Look);
  assert.deepEqual(
    [undefined, { persons_needed: 2 }, { persons_needed: 1 }].map((one) => doubtsOf(one).length),
    [1, 1, 0],
  );
});

test("after a lost answer, neither a colleague's decision nor an earlier one counts as the own", () => {
  const payout = { outcome: 'payable', payable_fen: 100 } as Payout;
  const look = (...signers: string[]) =>
    ({ decisions: signers.map((one, at) => ({ ...payout, number: at + 1, adjusters: [one] })) }) as Look;
  const isOwn = (now: Look, signed = payout) => hasDecided(look('me'), now, 'me', signed);
  assert.deepEqual(
    [
      isOwn(look('me', 'me')),
      isOwn(look('me')),
      isOwn(look('me', 'other')),
      isOwn(look('me', 'me'), { ...payout, payable_fen: 99 }),
    ],
    [true, false, false, false],
  );
});
