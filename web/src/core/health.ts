// Whether the node answers and can write, and whether the network waits for its upgrade.

import { api } from './api';
import { now } from './clock';
import { config } from './config';
import { exchange, sender } from './http';
import { Problem } from './problem';
import { isKeyRefused, lock, session } from './session';
import { Store } from './store';

const EVERY_MS = 3000;
const TIMEOUT_MS = 10_000;
/** The protocol version on which the node does business. */
export const NEEDED_VERSION = 4;

/** `ok`, `offline`, or the reason of /readyz. */
export const readiness = new Store('ok');
/** `freshMs`: when the node last was ready. */
export const health = new Store<{ freshMs?: number; message?: string }>({});
/** The network's protocol version, while it is older than the needed one. */
export const outdatedVersion = new Store<number | undefined>(undefined);

/** The node was restored, and staff have not yet accepted its task `recovering`. */
export const isRecovering = new Store(false);

export async function loadConfig() {
  Object.assign(config, JSON.parse(await sender()({ method: 'GET', target: '/console/config.json', timeoutMs: TIMEOUT_MS })));
}

async function askNode(): Promise<{ reason: string; message?: string; recovering?: boolean }> {
  if (session.value) return api.get('/v1/status', { timeoutMs: TIMEOUT_MS });
  return JSON.parse((await exchange({ method: 'GET', target: '/readyz', timeoutMs: TIMEOUT_MS })).text);
}

export async function probe() {
  const asker = session.value;
  try {
    const { reason: given, message, recovering = false } = await askNode();
    if (config.protocol_version < NEEDED_VERSION) await loadConfig();
    // A node that catches up executes old blocks, whatever version the network has.
    const isOutdated = config.protocol_version < NEEDED_VERSION && !['behind', 'joining'].includes(given);
    outdatedVersion.set(isOutdated ? config.protocol_version : undefined);
    // In upgrade mode members still vote and audit. The node itself refuses the rest.
    const reason = given === 'upgrade_required' ? 'ok' : given;
    health.set({ message, freshMs: reason === 'ok' ? now() : health.value.freshMs });
    isRecovering.set(recovering);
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
