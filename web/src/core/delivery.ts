// The one way of a write to the node (docs/integrate/api.md, Writes and retries).

import { pause } from './clock';
import type { Call, Send } from './http';
import { asProblem, type Problem } from './problem';

export const REPEAT_MS = 1000;

/** These POSTs change nothing but the record of accesses. Every other one is a write. */
const QUESTIONS = [
  /\/(query|check|_?search|find|lookup|preview|simulate|registration|details|options|proposal|payers|cover|lines|original|reconcile)$/,
  /^\/v1\/audit\/(?!orders$)/,
  /^\/v1\/claims\/[^/]+\/recompute$/,
  /^\/v1\/my\/(keys$|claims\/|consents\/|policies\/)/,
];
/** A repeat of these lacks the record's content. A new request does no harm. */
const ASKED_ANEW = /^\/v1\/records\/[^/]+\/(read|request)$/;

export function isWrite({ method, target, body }: Call) {
  const [path = '', query] = target.split('?');
  if (method !== 'POST' || (body as { check?: boolean })?.check) return false;
  // The check of an access log can also send the lines that the node lacks.
  return new URLSearchParams(query).has('send') || !QUESTIONS.some((one) => one.test(path));
}

export const randomHex = (bytes: number) =>
  Array.from(crypto.getRandomValues(new Uint8Array(bytes)), (byte) => byte.toString(16).padStart(2, '0')).join('');

const isOpen = ({ code }: Problem) => code === 'not_certified' || code === 'offline';

function isIncomplete({ target }: Call, text: string) {
  if (!ASKED_ANEW.test(target)) return false;
  const { repeated, outcome, content_base64 } = JSON.parse(text);
  return repeated && outcome !== 'denied' && content_base64 === undefined;
}

/** The node refuses a repeat also if the first request has succeeded, on the routes that keep no outcome. */
async function askAfterRefusal(call: Call, refusal: Problem): Promise<string> {
  const found = await call.findOutcome?.();
  if (!found) throw refusal;
  return JSON.stringify(found);
}

type Delivery = { id?: string; onOpen?: () => void; repeatMs?: number };

/** Sends a write, and asks again with the same request id until the node has told its outcome. */
export async function deliver(send: Send, call: Call, { id = randomHex(16), onOpen, repeatMs = REPEAT_MS }: Delivery = {}) {
  // A file takes no id: the node knows it by its content.
  const isFile = call.body instanceof Uint8Array;
  const sendAs = (request_id: string) =>
    send({ ...call, isDelivered: true, body: isFile ? call.body : { request_id, ...call.body } });
  for (let wasOpen = false, next = id; ; wasOpen = true) {
    try {
      const text = await sendAs(next).catch((error) => {
        const problem = asProblem(error);
        if (wasOpen && problem.status >= 400 && problem.status < 500) return askAfterRefusal(call, problem);
        throw problem;
      });
      if (!isIncomplete(call, text)) return text;
      next = randomHex(16);
      continue;
    } catch (error) {
      const problem = asProblem(error);
      // A node that has just started is busy. That says nothing about what was sent before.
      if (call.signal?.aborted || !(isOpen(problem) || (wasOpen && problem.code === 'busy'))) throw problem;
    }
    onOpen?.();
    // The node seals and keeps each copy of a file.
    await pause(isFile ? 3 * repeatMs : repeatMs);
  }
}

/** No write passes such a sender without `deliver`. */
export const delivering =
  (send: Send, repeatMs = REPEAT_MS): Send =>
  (call) =>
    isWrite(call) && !call.isDelivered ? deliver(send, call, { repeatMs }) : send(call);
