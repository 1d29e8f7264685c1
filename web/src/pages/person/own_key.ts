// The key of this phone, and the writes that it signs.

import { api, type Client, createClient, KeyWorker, notAfter, type PostAnswer, randomHex, sender } from '../../core';
import type { ShownConsent } from '../../worker/person';

export const ownKey = new KeyWorker('person');
export const my = createClient(sender(ownKey));

const PATHS = {
  revoke: '/v1/my/consents/{id}/revoke',
  review: '/v1/my/claims/{id}/review',
  withdraw: '/v1/my/claims/{id}/withdraw',
} as const;
export type Request = keyof typeof PATHS;

const send = (client: Client, { kind, content, cosignatures }: PostAnswer<typeof PATHS.revoke>['to_sign'], own: string) =>
  client.post('/v1/my/operations', { body: { kind, content, cosignatures: [...cosignatures, own] } });

export async function sendRequest(client: Client, request: Request, id: string) {
  const { to_sign: operation } = await my.post(PATHS[request], { path: { id } });
  await send(client, operation, await ownKey.sign('personRequest', { operation, request, id, notAfterMs: notAfter() }));
}

export async function sendConsent(client: Client, id: string, shown: ShownConsent) {
  const { to_sign: operation } = await my.post('/v1/my/policies/{id}/consent', {
    path: { id },
    body: { encounter: shown.encounter },
  });
  await send(client, operation, await ownKey.sign('personConsent', { operation, shown, notAfterMs: notAfter() }));
}

export async function registerKeys(client: Client) {
  const keys = await ownKey.sign('audienceKeys', (await my.get('/v1/my/status')).insurers);
  for (const operation of (await my.post('/v1/my/keys', { body: { keys } })).to_sign) {
    await send(client, operation, await ownKey.sign('keyRegistration', { operation, notAfterMs: notAfter() }));
  }
}

/** In a demonstration the page is both clerk and patient. Its key is not stored. */
export async function registerPatientOf(claim: string): Promise<string> {
  const { person } = JSON.parse(
    await sender()({ method: 'GET', target: `/console/demo/person?claim=${encodeURIComponent(claim)}` }),
  );
  const { publicKey } = await ownKey.create(randomHex(16));
  await api.post('/v1/phones', { body: { person: { value: person }, key: publicKey, form: 'demonstration 1' } });
  await registerKeys(my);
  return publicKey;
}
