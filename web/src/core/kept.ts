// What the user has entered outlives its component. Filters stand in the address. Typed text stays in memory until the lock.

import { useMemo } from 'preact/hooks';
import { link, replaceAddress, route } from './router';
import { session } from './session';
import { Store, useStore } from './store';

const kept = new Map<string, Store<unknown>>();

/** Empties every kept value whose name begins so. A write calls it when it has succeeded. */
export function forget(prefix: string) {
  for (const [name, store] of kept) if (name.startsWith(prefix)) store.set(undefined);
}

// A task that ends after the lock still holds its store, which nobody finds again.
session.subscribe(() => kept.clear());

/** Like useState. `name` includes the subject, so that a text never appears at another one: `decide/${claim}/reason`. */
export function useKept<T>(name: string, unset: T): [T, (value: T | ((before: T) => T)) => void] {
  const store = useMemo(() => {
    if (!kept.has(name)) kept.set(name, new Store<unknown>(undefined));
    return kept.get(name) as Store<T | undefined>;
  }, [name]);
  const first = useMemo(() => unset, [name]);
  const current = () => (store.value === undefined ? first : store.value);
  useStore(store);
  return [current(), (value) => store.set(value instanceof Function ? value(current()) : value)];
}

/** Changes values of the address without a new entry in the history. An empty value is removed. */
function setInAddress(values: Record<string, string>) {
  const { page, parts, query } = route.value;
  replaceAddress(link([page, ...parts].join('/'), { ...Object.fromEntries(query), ...values }));
}

/** Like useState, for a filter or a tab: `?name=value`. Never for what the user types about a person. */
export function useInAddress<T extends string = string>(
  name: string,
  unset: NoInfer<T>,
  allowed?: readonly T[],
): [T, (value: T) => void] {
  const given = useStore(route).query.get(name) as T | null;
  const value = given !== null && (allowed?.includes(given) ?? true) ? given : unset;
  return [value, (chosen) => setInAddress({ [name]: chosen === unset ? '' : chosen })];
}
