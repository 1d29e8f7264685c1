// A connection that breaks after the node has carried out a write.

import type { BrowserContext } from 'playwright-core';
import { isWrite } from '../../src/core/delivery';

declare global {
  interface Window {
    losesAnswer: (target: string, body: string) => Promise<boolean>;
  }
}

/** `kinds`: the routes that have lost an answer in the running story. */
export const losses = { areOn: false, kinds: new Set<string>() };

function losesAnswer(target: string, body: string) {
  const kind = target.replace(/\?.*/, '').replace(/\b[0-9a-f]{32,}\b/g, '*');
  if (losses.kinds.has(kind) || !isWrite({ method: 'POST', target, body: JSON.parse(body) })) return false;
  losses.kinds.add(kind);
  return true;
}

/** Runs in the browser. */
function breakFetch() {
  const send = window.fetch;
  window.fetch = async (target, options) => {
    const answer = await send(target, options);
    if (options?.method !== 'POST' || !answer.ok) return answer;
    if (!(await window.losesAnswer(String(target), typeof options.body === 'string' ? options.body : '{}'))) return answer;
    throw new TypeError('Failed to fetch');
  };
}

export async function loseAnswersOf(context: BrowserContext) {
  await context.exposeFunction('losesAnswer', losesAnswer);
  await context.addInitScript(breakFetch);
}
