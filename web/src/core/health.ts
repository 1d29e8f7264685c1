// Whether the node answers and can write.

import { api } from './api';
import { now } from './clock';
import { exchange } from './http';
import { Problem } from './problem';
import { isKeyRefused, lock, session } from './session';
import { Store } from './store';

const EVERY_MS = 3000;
const TIMEOUT_MS = 10_000;

/** `ok`, `offline`, or the reason of /readyz. */
export const readiness = new Store('ok');
/** `freshMs`: when the node last was ready. */
export const health = new Store<{ freshMs?: number; message?: string }>({});

async function askNode(): Promise<{ reason: string; message?: string }> {
  if (session.value) return api.get('/v1/status', { timeoutMs: TIMEOUT_MS });
  return JSON.parse((await exchange({ method: 'GET', target: '/readyz', timeoutMs: TIMEOUT_MS })).text);
}

async function probe() {
  const asker = session.value;
  try {
    const { reason, message } = await askNode();
    health.set({ message, freshMs: reason === 'ok' ? now() : health.value.freshMs });
    readiness.set(reason);
  } catch (error) {
    if (session.value !== asker) return;
    if (isKeyRefused(error)) return lock(new Problem('login_refused', error.message));
    health.set({ ...health.value, message: '' });
    readiness.set('offline');
  }
}

/** Runs as long as the page is open. */
export function watchHealth() {
  const repeat = () => probe().then(() => setTimeout(repeat, EVERY_MS));
  session.subscribe(probe);
  addEventListener('online', probe);
  addEventListener('offline', probe);
  repeat();
}
