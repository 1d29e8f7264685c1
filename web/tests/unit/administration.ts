import assert from 'node:assert/strict';
import { test } from 'node:test';
import sodium from 'libsodium-wrappers-sumo';
import { ranked } from '../../src/core/order';
import { fromHex, Key, toHex } from '../../src/worker/key';
import { openKeystore } from '../../src/worker/keystore';
import { membership, readMemberRequest } from '../../src/worker/membership';
import { newMember } from '../../src/worker/new_member';
import { type Draft, proposalContent } from '../../src/worker/proposal';

await sodium.ready;

const id = 'ab'.repeat(32);
const key = new Key(new Uint8Array(32), { chain_id: id, fingerprint: id, institution: id });

test('of 77 institutions, those that need attention come first, then the others by name', () => {
  const numbers = Array.from({ length: 77 }, (_, index) => 77 - index);
  const sorted = ranked(
    numbers,
    (n) => `第${n}医院`,
    (n) => Number(n % 30 !== 9),
  );
  assert.deepEqual([...sorted.slice(0, 5), sorted[76]], [9, 39, 69, 1, 2, 77]);
});

test('a proposal is signed only as it was shown', () => {
  const draft: Draft = { reason: 'a', change: { standings: [{ id, standing: 'suspended' }] } };
  const shown = `010100000061${'00'.repeat(12)}01000000${id}03${'00'.repeat(26)}`;
  const sign = (selected: Draft) =>
    membership(key, { act: 'propose', draft: selected, shown, request_id: id.slice(32), nonce: 1, notAfterMs: 2 });
  assert.ok(toHex(sign(draft)).includes(shown));
  assert.throws(() => sign({ ...draft, reason: 'b' }), { code: 'not_as_selected' });
  for (const value of ['-1', '1.5', '', String(2n ** 64n)])
    assert.equal(proposalContent(key, { reason: '', change: { parameters: [{ id: 1, value }] } }), null);
  assert.equal(proposalContent(key, { reason: '', change: { cards: ['{}'] } }), null);
});

test('a proposal has the institutions of all cards, and their key checks ascend', () => {
  const [low, high, check] = ['01', '02', '03'].map((byte) => byte.repeat(32));
  const cards = [high, low].map((audience) =>
    JSON.stringify({
      institution: { id: audience, name: 'a', kinds: ['insurer'], region: '', members: [], nodes: [] },
      subject_key_checks: [{ audience, check }],
    }),
  );
  const content = proposalContent(key, { reason: '', change: { cards } }) ?? '';
  assert.match(content, new RegExp(`^010000000002000000${high}.+${low}.+02000000${low}${check}${high}${check}0+$`));
});

test("a new member's request has the key of the login file", () => {
  const { request, keystore } = newMember(key.node, ['data_officer', 'clinician'], 'a passphrase');
  const seed = openKeystore(fromHex(keystore), 'a passphrase').find(({ name }) => name === 'member')?.secret ?? '';
  assert.equal(readMemberRequest(key, request)?.member.signing_key, new Key(fromHex(seed), key.node).publicKey);
});
