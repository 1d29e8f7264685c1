import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import sodium from 'libsodium-wrappers-sumo';
import { sm4 } from 'sm-crypto-v2';
import { fromHex, Key, toHex } from '../../src/worker/key';
import { openKeystore, sealKeystore } from '../../src/worker/keystore';
import { smSuite } from '../../src/worker/sm_suite';
import { selectSuite, suite } from '../../src/worker/suite';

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

test('the suite sm agrees with the golden values of the node', (context) => {
  const before = suite;
  context.after(() => selectSuite(before));
  selectSuite(smSuite);
  const lines = readFileSync('tests/golden/sm/values.txt', 'utf8').split('\n');
  const values = Object.fromEntries(lines.map((line) => line.split(' ')));
  const seed = fromHex(values.seed);
  assert.equal(new Key(seed, node).publicKey, values.signing_key);
  assert.equal(suite.encryptionKey(seed), values.encryption_key);
  assert.equal(toHex(suite.decrypt(seed, Buffer.from('record'), fromHex(values.stream))), values.plaintext);
  const entries = [{ name: 'member', secret: values.seed }];
  assert.deepEqual(openKeystore(fromHex(values.keystore), 'passphrase'), entries);
  assert.deepEqual(openKeystore(sealKeystore(entries, 'another'), 'another'), entries);
  assert.throws(() => openKeystore(fromHex(values.keystore), 'another'), { code: 'bad_passphrase' });
  assert.throws(() => openKeystore(golden('node.keystore'), 'passphrase'), { code: 'bad_login_file' });
});

test('the library of the suite sm gives the examples of GB/T 32905 and GB/T 32907', () => {
  assert.equal(toHex(smSuite.digest(Buffer.from('abc'))), '66c7f0f462eeedd9d1f2d46bdc10e4e24167c4875cf2f7a2297da02b8f4ba8e0');
  const block = fromHex('0123456789abcdeffedcba9876543210');
  assert.equal(sm4.encrypt(block, block, { padding: 'none' }), '681edf34d206965e86b3e94f536e4246');
});
