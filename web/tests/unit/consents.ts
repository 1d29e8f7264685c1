import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type Consent, canRevoke, consentRows } from '../../src/pages/person/consent_rows';

const grant = (consent: string, more: Partial<Consent> = {}) =>
  ({ consent, grantee: 'a', purposes: ['HPAYMT'], classes: ['bill'], state: 'effective', to_ms: 50, ...more }) as Consent;
const shown = (...consents: Consent[]) =>
  consentRows(consents).map((row) => [
    row.key,
    row.state,
    row.to_ms,
    row.grants.map((one) => one.consent).join(''),
    canRevoke(row),
  ]);

test('one row for each recipient and purpose holds every grant that is not revoked', () => {
  assert.deepEqual(
    shown(
      grant('1', { grantee: 'b', state: 'revoked', revoked_ms: 5 }),
      grant('2', { state: 'revoked', revoked_ms: 5 }),
      grant('3', { state: 'not_confirmed', to_ms: 90 }),
      grant('4', { purposes: ['HPAYMT', 'HRESCH'] }),
      grant('5', { encounter: 'e', to_ms: 80 }),
    ),
    [
      ['a HPAYMT', 'effective', 50, '345', true],
      ['a HRESCH', 'effective', 50, '4', true],
      ['b HPAYMT', 'revoked', 50, '', false],
    ],
  );
});

test('a row without an open grant shows what ended last', () => {
  const expired = grant('1', { state: 'expired', to_ms: 10 });
  assert.equal(consentRows([expired, grant('2', { state: 'revoked', revoked_ms: 20 })])[0]?.state, 'revoked');
  assert.equal(consentRows([expired, grant('2', { state: 'revoked', revoked_ms: 5 })])[0]?.state, 'expired');
});
