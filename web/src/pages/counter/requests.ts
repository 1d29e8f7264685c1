// What a person asks for at the counter. The employee's key signs it.

import { type Client, memberKey, notAfter } from '../../core';

const PATHS = {
  revoke: '/v1/consents/{id}/revoke',
  review: '/v1/claims/{id}/review',
  withdraw: '/v1/claims/{id}/withdraw',
} as const;

export async function sendForPerson(client: Client, request: keyof typeof PATHS, id: string, form: string) {
  const prepared = await client.post(PATHS[request], { path: { id }, body: { form, employee_signs: true } });
  const { to_sign: operation, nonce, request_id } = prepared;
  if (!operation || !nonce) return;
  const own = await memberKey.sign('employeeRequest', { operation, request, id, nonce, notAfterMs: notAfter() });
  const { kind, content, cosignatures } = operation;
  await client.post('/v1/operations', { body: { request_id, kind, content, cosignatures: [...cosignatures, own] } });
}
