// One long poll of GET /v1/feed, shared by all components.

import { useEffect, useRef } from 'preact/hooks';
import { api, type GetAnswer } from './api';
import { pause } from './clock';
import { asProblem } from './problem';

const WAIT_MS = 20_000;
const BETWEEN_POLLS_MS = 100;
const AFTER_ERROR_MS = 2000;
const RELOAD_AFTER_MS = 700;

export type FeedEvent = GetAnswer<'/v1/feed'>['events'][number];
type Listener = (events: FeedEvent[]) => void;

const listeners = new Set<Listener>();
let polling: AbortController | undefined;

/** Not part of poll(): a function that waits keeps its last listener in memory, with the data of that page. */
function announce(events: FeedEvent[]) {
  for (const listener of listeners) listener(events);
}

async function poll(signal: AbortSignal) {
  let after: string | undefined;
  while (!signal.aborted) {
    try {
      // A browser has six connections to a host. Tabs in the background must not hold them.
      const wait_ms = after && !document.hidden ? WAIT_MS : 0;
      const { events, next } = await api.get('/v1/feed', { query: { after, wait_ms }, signal, timeoutMs: 2 * WAIT_MS });
      after = next ?? after;
      if (events.length) announce(events);
      await pause(document.hidden ? AFTER_ERROR_MS : BETWEEN_POLLS_MS);
    } catch (error) {
      if (asProblem(error).code === 'pruned') after = undefined;
      await pause(AFTER_ERROR_MS);
    }
  }
}

/** Calls `onEvents` with what happens from now on. */
export function useFeed(onEvents: Listener) {
  const newest = useRef(onEvents);
  newest.current = onEvents;
  useEffect(() => {
    const listener: Listener = (events) => newest.current(events);
    if (listeners.add(listener).size === 1) {
      polling = new AbortController();
      poll(polling.signal);
    }
    return () => {
      listeners.delete(listener);
      if (listeners.size === 0) polling?.abort();
    };
  }, []);
}

/** Reloads soon after events whose type begins with one of `types`. Not for requests that record an access. */
export function useReloadOn(types: string[], reload: () => void) {
  const newest = useRef(reload);
  newest.current = reload;
  const timer = useRef(0);
  useEffect(() => () => clearTimeout(timer.current), []);
  useFeed((events) => {
    if (timer.current || !events.some((event) => types.some((type) => event.type.startsWith(type)))) return;
    timer.current = window.setTimeout(() => {
      timer.current = 0;
      newest.current();
    }, RELOAD_AFTER_MS);
  });
}
