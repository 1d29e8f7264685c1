// Addresses are #/PAGE/PART?NAME=VALUE. They stay in the browser's history, so they never hold a person's number.

import { withQuery } from './api';
import { Store } from './store';

export type Route = { page: string; parts: string[]; query: URLSearchParams };

function current(): Route {
  const [path = '', query] = (globalThis.location?.hash ?? '').slice(1).split('?');
  const [page = '', ...parts] = path.split('/').filter(Boolean);
  return { page, parts, query: new URLSearchParams(query) };
}

export const route = new Store(current());
globalThis.addEventListener?.('hashchange', () => route.set(current()));

/** link('claims', { state: 'paid' }) is #/claims?state=paid. */
export const link: typeof withQuery = (path, query) => withQuery(`#/${path}`, query);

export function go(...target: Parameters<typeof link>) {
  location.hash = link(...target);
}

/** Back does not return to the address that is replaced. */
export function replaceAddress(hash: string) {
  history.replaceState(null, '', hash);
  route.set(current());
}
