// What the phone of an insured person signs. It has one key for each audience.

import { decode } from '../../../tests/verifier/codec.mjs';
import {
  ClaimsRequestReview,
  ClaimsWithdraw,
  ConsentGive,
  ConsentRegisterKey,
  ConsentRevoke,
} from '../../../tests/verifier/operations.mjs';
import { fromHex, type Key, mustAgree, type Operation } from './key';

const GIVE_CONSENT = 101;
const REGISTER_KEY = 104;
const REQUESTS = {
  revoke: { kind: 103, type: ConsentRevoke, about: 'consent' },
  withdraw: { kind: 406, type: ClaimsWithdraw, about: 'claim' },
  review: { kind: 407, type: ClaimsRequestReview, about: 'claim' },
};

type Prepared = { operation: Operation & { audience: string }; notAfterMs: number };

const keyFor = (key: Key, audience: string) => (/^0+$/.test(audience) ? key : key.derive(`audience ${audience}`));

export const audienceKeys = (key: Key, audiences: string[]) =>
  audiences.map((audience) => ({ audience, key: keyFor(key, audience).publicKey }));

export function keyRegistration(key: Key, { operation, notAfterMs }: Prepared) {
  mustAgree(operation.kind === REGISTER_KEY, 'kind');
  const content = decode(ConsentRegisterKey, fromHex(operation.content));
  const own = keyFor(key, content.subject.audience);
  mustAgree(content.key === own.publicKey, 'key');
  return own.cosign(operation, 'person', notAfterMs);
}

export type ShownConsent = {
  consent: string;
  grantee: string;
  purposes: string[];
  classes: string[];
  level_max: number;
  to_ms: number;
  encounter?: string;
};

/** The node derives the id from the policies that the consent will serve. */
export function personConsent(key: Key, { operation, shown, notAfterMs }: Prepared & { shown: ShownConsent }) {
  mustAgree(operation.kind === GIVE_CONSENT, 'kind');
  const { terms } = decode(ConsentGive, fromHex(operation.content));
  mustAgree(terms.id === shown.consent && terms.giver === 'self', 'consent');
  mustAgree(terms.grantee === shown.grantee && terms.subject.audience === shown.grantee, 'grantee');
  mustAgree(terms.purposes.join() === shown.purposes.join(), 'purposes');
  mustAgree(terms.classes.join() === shown.classes.join(), 'classes');
  mustAgree(Number(terms.level_ceiling) === shown.level_max, 'level');
  mustAgree((terms.encounter ?? undefined) === shown.encounter, 'encounter');
  mustAgree(terms.to === BigInt(shown.to_ms), 'to');
  return key.cosign(operation, 'person', notAfterMs);
}

type Selected = { operation: Operation; request: keyof typeof REQUESTS; id: string };

function checkRequest({ operation, request, id }: Selected) {
  const { kind, type, about } = REQUESTS[request];
  mustAgree(operation.kind === kind, 'kind');
  mustAgree(decode(type, fromHex(operation.content))[about] === id, about);
}

export function personRequest(key: Key, selected: Prepared & Selected) {
  checkRequest(selected);
  return keyFor(key, selected.operation.audience).cosign(selected.operation, 'person', selected.notAfterMs);
}

/** The same request, signed by the employee who takes it at a counter. */
export function employeeRequest(key: Key, selected: Selected & { notAfterMs: number; nonce: string }) {
  checkRequest(selected);
  return key.cosign(selected.operation, 'originator', selected.notAfterMs, BigInt(selected.nonce));
}
