import { useEffect, useState } from 'preact/hooks';
import { api } from './api';
import { config } from './config';
import { memberKey } from './key_worker';
import { checkIsForThisNode, type LoginFile } from './login_file';
import { Problem } from './problem';
import { go } from './router';
import { Store } from './store';

type Session = { name: string; publicKey: string; member: string; roles: string[]; institution_kinds: string[] };

export const session = new Store<Session | null>(null);
/** Why the last session ended, unless the user ended it. */
export const lockReason = new Store<Problem | null>(null);

export const hasRole = (...roles: string[]) => roles.some((role) => session.value?.roles.includes(role));
export const isKind = (...kinds: string[]) => kinds.some((kind) => config.institution_kinds.includes(kind));

/** Whether a request that every member may make was refused because of the key, and not of its time or nonce. */
export const isKeyRefused = (error: unknown): error is Problem =>
  error instanceof Problem && error.code === 'not_authorized' && !/clock|anew/.test(error.message);

let lastMember = '';

export async function signIn(login: LoginFile, passphrase: string) {
  checkIsForThisNode(login);
  try {
    const { publicKey } = await memberKey.open(login.keystore, passphrase);
    // The address can name a bill. Opening it would record an access that the next member never asked for.
    if (lastMember && lastMember !== login.member) go('');
    lastMember = login.member;
    session.set({ ...(await api.get('/v1/me')), name: login.name, publicKey });
  } catch (error) {
    memberKey.close();
    throw isKeyRefused(error) ? new Problem('login_refused', error.message) : error;
  }
}

/** Ends the worker with the key. The pages are unmounted, and with them all that they have loaded. */
export function lock(reason: Problem | null = null) {
  memberKey.close();
  lockReason.set(reason);
  session.set(null);
}

/** Calls `onIdle` when no key was pressed and nothing was clicked for `lock_minutes`. Returns the seconds until then. */
export function useIdleLock(onIdle: () => void): number {
  const limitMs = config.lock_minutes * 60_000;
  const [leftMs, setLeftMs] = useState(limitMs);
  useEffect(() => {
    let deadline = Date.now() + limitMs;
    const tick = () => (Date.now() >= deadline ? onIdle() : setLeftMs(deadline - Date.now()));
    const used = () => {
      // Timers stand still while a computer sleeps. The key press that wakes it must not prolong the session.
      if (Date.now() < deadline) deadline = Date.now() + limitMs;
      tick();
    };
    const timer = setInterval(tick, 1000);
    const listening = new AbortController();
    for (const type of ['keydown', 'pointerdown']) addEventListener(type, used, { capture: true, signal: listening.signal });
    // The browser may keep a page that was left, and show it again with "Back".
    addEventListener('pagehide', onIdle, { signal: listening.signal });
    return () => {
      clearInterval(timer);
      listening.abort();
    };
  }, []);
  return Math.ceil(leftMs / 1000);
}
