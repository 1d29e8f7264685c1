// Writes that an administrator signs as a whole transaction (docs/spec/api.md, Signed transactions).

import { useMemo } from 'preact/hooks';
import { badInput, createClient, memberKey, notAfter, now, Problem, problemOf, type Send, useWrite } from '../../core';
import type { Act } from '../../worker/membership';
import { proposeWords, refusalWords } from './words';

const TARGET = '/v1/transactions';
const TIMEOUT_MS = 30_000;
/** For chains whose institutions permit less than the usual life. */
const SHORT_LIFE_MS = 30_000;
const ERRORS: Record<number, string> = { 15: 'busy', 16: 'timed_out', 702: 'not_authorized', 705: 'not_certified' };

const offline = () => Promise.reject(new Problem('offline'));

/** Returns the name of the receipt's code. */
async function deliver(signed: Uint8Array): Promise<string> {
  const headers = { 'Content-Type': 'application/octet-stream' };
  const signal = AbortSignal.timeout(TIMEOUT_MS);
  const answer = await fetch(TARGET, { method: 'POST', headers, body: signed as BodyInit, signal }).catch(offline);
  if (!answer.ok) throw problemOf(answer.status, await answer.text().catch(offline));
  const { fate, error, code } = await memberKey.sign('readOutcome', new Uint8Array(await answer.arrayBuffer().catch(offline)));
  if (fate === 'open') throw new Problem('not_certified');
  if (fate === 'certified') return code;
  const name = ERRORS[error] ?? `error ${error}`;
  throw new Problem(name, '', '', name === 'busy' ? 503 : 409);
}

/** A repeated request sends the same bytes, and those execute once. */
function transactionSender(): Send {
  const sent = new Map<string, Uint8Array>();
  return async ({ body }) => {
    const selected = body as Act & { request_id: string };
    const sign = async (lifeMs?: number) => {
      const signed = await memberKey.sign('membership', { ...selected, nonce: now(), notAfterMs: notAfter(lifeMs) });
      sent.set(selected.request_id, signed);
      return signed;
    };
    let code = await deliver(sent.get(selected.request_id) ?? (await sign()));
    if (code === 'expiry_too_far') code = await deliver(await sign(SHORT_LIFE_MS));
    if (code === 'applied') return code;
    sent.delete(selected.request_id);
    const text = selected.act === 'propose' && code === 'change_invalid' ? proposeWords.invalid : refusalWords[code];
    throw text ? badInput(text) : new Problem(code, '', '', 409);
  };
}

export function useSigning() {
  const write = useWrite(useMemo(() => createClient(transactionSender()), []));
  const sign = (act: Act, afterwards: () => unknown, before?: () => Promise<void>) =>
    write.run(async (client) => {
      await before?.();
      await client.send({ method: 'POST', target: TARGET, body: act });
      await afterwards();
    });
  return { write, sign };
}
