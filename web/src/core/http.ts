// One request to the node. Pages use the typed calls of api.ts.

import { learnTime, now } from './clock';
import { delivering } from './delivery';
import type { KeyWorker } from './key_worker';
import { Problem } from './problem';

/** The node answers a write after 65 s at the latest. */
const TIMEOUT_MS = 75_000;

export type Call = {
  method: 'GET' | 'POST';
  target: string;
  body?: object;
  timeoutMs?: number;
  signal?: AbortSignal;
  /** For a route that keeps no outcome. After a lost answer and a refused repeat, it finds the first answer in the state. */
  findOutcome?: () => Promise<object | undefined>;
  /** Only `deliver` sets it. */
  isDelivered?: boolean;
};
/** Returns the text of a successful answer, or throws a Problem. */
export type Send = (call: Call) => Promise<string>;

/** Without a key the request is not signed. */
export async function exchange(call: Call, key?: KeyWorker): Promise<{ status: number; text: string }> {
  const { method } = call;
  // The signature covers the target as the browser sends it.
  const url = new URL(call.target, location.origin);
  const target = url.pathname + url.search;
  const body = call.body instanceof Uint8Array ? (call.body as Uint8Array<ArrayBuffer>) : call.body && JSON.stringify(call.body);
  const headers = new Headers(body ? { 'Content-Type': 'application/json' } : {});
  if (key) headers.set('Authorization', await key.sign('authorization', { method, target, body: body ?? '', timeMs: now() }));
  const controller = new AbortController();
  const abort = () => controller.abort();
  const timer = setTimeout(abort, call.timeoutMs ?? TIMEOUT_MS);
  call.signal?.addEventListener('abort', abort);
  if (call.signal?.aborted) abort();
  try {
    const answer = await fetch(target, { method, headers, body, cache: 'no-store', signal: controller.signal });
    learnTime(answer.headers);
    return { status: answer.status, text: await answer.text() };
  } catch {
    throw new Problem('offline');
  } finally {
    clearTimeout(timer);
    call.signal?.removeEventListener('abort', abort);
  }
}

export function problemOf(status: number, text: string): Problem {
  try {
    const { code = 'http_status', message, what_to_do, task } = JSON.parse(text);
    return new Problem(code, message, what_to_do, status, task);
  } catch {
    // Only a proxy in front of the node answers without JSON.
    return new Problem(status >= 500 ? 'offline' : 'http_status', `HTTP ${status}`, '', status);
  }
}

export function sender(key?: KeyWorker): Send {
  return delivering(async (call) => {
    let answer = await exchange(call, key);
    // The computer's clock may have jumped. The refusal has told the node's time.
    if (answer.status === 401) answer = await exchange(call, key);
    if (answer.status >= 300) throw problemOf(answer.status, answer.text);
    return answer.text;
  });
}
