import assert from 'node:assert/strict';
import { test } from 'node:test';
import sodium from 'libsodium-wrappers-sumo';
import { Key } from '../../src/worker/key';
import { audienceKeys, keyRegistration, personRequest } from '../../src/worker/person';

await sodium.ready;

const [id, other, audience] = ['11'.repeat(32), '22'.repeat(32), '33'.repeat(32)];
const key = new Key(new Uint8Array(32), { chain_id: id, institution: id, fingerprint: id });
const own = audienceKeys(key, [audience])[0]?.key;
const prepared = (kind: number, fields: string) => ({
  operation: { kind, content: `01${fields}${other}`, audience },
  notAfterMs: 1,
});
const REFUSED = { code: 'not_as_selected' };

test('a phone signs only the request that its person selected', () => {
  const review = (kind: number, claim: string) => personRequest(key, { ...prepared(kind, claim), request: 'review', id });
  assert.ok(review(407, id).startsWith(`04${own}`));
  assert.throws(() => review(407, other), REFUSED);
  assert.throws(() => review(406, id), REFUSED);
});

test('a phone registers only its own key of that audience', () => {
  const register = (kind: number, named?: string) => keyRegistration(key, prepared(kind, `${audience}${id}01${named}`));
  assert.ok(register(104, own).startsWith(`04${own}`));
  assert.throws(() => register(104, key.publicKey), REFUSED);
  assert.throws(() => register(101, own), REFUSED);
});
