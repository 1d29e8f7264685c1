import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import sodium from 'libsodium-wrappers-sumo';
import { fromHex, Key, toHex } from '../../src/worker/key';
import { openKeystore, sealKeystore } from '../../src/worker/keystore';

await sodium.ready;

const counting = (from: number, length = 32) => Uint8Array.from({ length }, (_, index) => from + index);
const node = { chain_id: toHex(counting(32)), fingerprint: toHex(counting(64)), institution: toHex(counting(96)) };
const golden = (name: string) => readFileSync(`tests/golden/v1/network/${name}`);

test('requests have the signatures of the test vectors', () => {
  for (const [method, target, body, signature] of [
    ['GET', '/v1/status', '', '97af1a4f63016f3025b61a527be017a0'],
    ['GET', '/v1/claims?state=in_review&limit=50', '', '4083d4dcc1d0c94d83d986c9463b4e15'],
    ['POST', '/v1/claims/00/close-case', '{"reason":"已核对"}', '9ae947f49373f965144184a2b37fbe3f'],
  ] as const) {
    const header = new Key(counting(0), node).authorization({ method, target, body, timeMs: 1700000000123 }, counting(0, 16));
    assert.match(header, new RegExp(`^Baolian key=0103a107bf\\w+, time=1700000000123, nonce=0001\\w+, signature=${signature}`));
  }
});

test('a released keystore opens, unless passphrase or bytes differ', () => {
  const file = golden('node.keystore');
  const passphrase = golden('passphrase').toString().trim();
  const seeds = openKeystore(file, passphrase).filter(({ secret }) => secret.length === 64);
  assert.ok(seeds.some(({ secret }) => golden('genesis.json').includes(new Key(fromHex(secret), node).publicKey)));
  assert.throws(() => openKeystore(file, `${passphrase}x`), { code: 'bad_passphrase' });
  assert.throws(() => openKeystore(file.subarray(0, -1), passphrase), { code: 'bad_passphrase' });
  assert.throws(() => openKeystore(file.subarray(0, 20), passphrase), { code: 'bad_login_file' });
});

test('a new keystore opens again', () => {
  const entry = { name: 'person', secret: toHex(counting(7)) };
  assert.deepEqual(openKeystore(sealKeystore(entry, 'a long passphrase'), 'a long passphrase'), [entry]);
});
