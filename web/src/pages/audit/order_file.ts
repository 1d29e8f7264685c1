// The request that the first person signs and the second approves. It is the file of `baolian audit request-bill`.

import { badInput, type Client, DAY_MS, memberKey, now, randomHex, session } from '../../core';
import { orderWords } from './claim_words';

/** Requests that wait for approval share the key's window of 1,024 nonces. */
const NONCE_SPREAD = 900;

export type Order = {
  claim: string;
  order: string;
  salt: string;
  request_id: string;
  first_member: string;
  valid_until_ms: number;
  requests: { record: string; content: string; cosignatures: string[] }[];
};

export async function signOrder(client: Client, claim: string, order: string): Promise<Order> {
  const { highest_nonce: highest, ...prepared } = await client.post('/v1/audit/claims/{id}/order', {
    path: { id: claim },
    body: { order },
  });
  const notAfterMs = Math.floor(now()) + DAY_MS;
  const nonce = highest + 1 + Math.floor(Math.random() * NONCE_SPREAD);
  const requests = prepared.requests.map(async (request, place) => ({
    ...request,
    cosignatures: [
      await memberKey.sign('legalRequest', { ...request, order, salt: prepared.salt, notAfterMs, nonce: nonce + place }),
    ],
  }));
  return {
    ...prepared,
    claim,
    requests: await Promise.all(requests),
    request_id: randomHex(16),
    first_member: session.value?.member ?? '',
    valid_until_ms: notAfterMs,
  };
}

function parsed(text: string): Order | undefined {
  try {
    const file: Order = JSON.parse(text);
    const ids = [
      file.claim,
      file.salt,
      file.request_id,
      file.first_member,
      ...file.requests.flatMap((one) => [one.record, one.content, ...one.cosignatures]),
    ];
    const isWhole =
      ids.every((id) => typeof id === 'string' && /^[0-9a-f]+$/.test(id)) &&
      typeof file.order === 'string' &&
      Number.isSafeInteger(file.valid_until_ms);
    return isWhole ? file : undefined;
  } catch {
    return undefined;
  }
}

export function readOrder(text: string): Order {
  const file = parsed(text);
  if (!file) throw badInput(orderWords.noRequest);
  if (file.first_member === session.value?.member) throw badInput(orderWords.samePerson);
  if (file.valid_until_ms < now()) throw badInput(orderWords.expired);
  return file;
}

export async function approveOrder(
  client: Client,
  { claim, order, salt, request_id, valid_until_ms: notAfterMs, requests }: Order,
) {
  const signed = requests.map(async ({ record, content, cosignatures }) => ({
    record,
    content,
    cosignatures: [...cosignatures, await memberKey.sign('legalRequest', { record, content, order, salt, notAfterMs })],
  }));
  return client.post('/v1/audit/orders', { body: { request_id, claim, requests: await Promise.all(signed) } });
}
