import assert from 'node:assert/strict';
import { test } from 'node:test';
import sodium from 'libsodium-wrappers-sumo';
import { encode } from '../../../tests/verifier/codec.mjs';
import { ClaimsDecide } from '../../../tests/verifier/operations.mjs';
import { differences, monthAfter } from '../../src/pages/desk/month_end';
import { decision } from '../../src/worker/decision';
import { Key, toHex } from '../../src/worker/key';

await sodium.ready;

test('the worker signs a decision only as it was selected', () => {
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
  const content = (changes = {}) => toHex(encode(ClaimsDecide, { ...fields, ...changes }));
  const proposal = { content: content(), payouts: [] };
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
