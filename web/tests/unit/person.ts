import assert from 'node:assert/strict';
import { test } from 'node:test';
import sodium from 'libsodium-wrappers-sumo';
import { encode } from '../../../tests/verifier/codec.mjs';
import { ConsentGive } from '../../../tests/verifier/operations.mjs';
import { Key } from '../../src/worker/key';
import { audienceKeys, keyRegistration, personConsent, personRequest } from '../../src/worker/person';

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

test('a phone signs only the consent on its screen', () => {
  const scope = { grantee: audience, purposes: ['HPAYMT'], classes: ['bill'] };
  const shown = { ...scope, consent: id, level_max: 3, to_ms: 9 };
  const terms = {
    ...scope,
    id,
    subject: { audience, value: id },
    giver: 'self',
    level_ceiling: '3',
    from: 0n,
    to: 9n,
    text_version: 1,
    evidence: id,
    encounter: null,
    automatic: 'allowed',
    exceptions: [],
  };
  const sign = (change: object) => {
    const content = Buffer.from(encode(ConsentGive, { version: 1, terms: { ...terms, ...change } })).toString('hex');
    return personConsent(key, { operation: { kind: 101, content, audience: '00' }, shown, notAfterMs: 1 });
  };
  assert.ok(sign({}).startsWith(`04${key.publicKey}`));
  for (const change of [
    { id: other },
    { grantee: other },
    { purposes: ['HRESCH'] },
    { classes: ['bill', 'image'] },
    { level_ceiling: '4' },
    { to: 10n },
  ]) {
    assert.throws(() => sign(change), REFUSED);
  }
});

test('a phone registers only its own key of that audience', () => {
  const register = (kind: number, named?: string) => keyRegistration(key, prepared(kind, `${audience}${id}01${named}`));
  assert.ok(register(104, own).startsWith(`04${own}`));
  assert.throws(() => register(104, key.publicKey), REFUSED);
  assert.throws(() => register(101, own), REFUSED);
});
