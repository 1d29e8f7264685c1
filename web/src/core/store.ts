import { useLayoutEffect, useState } from 'preact/hooks';

/** A value that several components show. */
export class Store<T> {
  readonly #listeners = new Set<() => void>();

  constructor(public value: T) {}

  set(value: T) {
    this.value = value;
    for (const listener of [...this.#listeners]) listener();
  }

  /** Returns the function that ends the subscription. */
  subscribe(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }
}

export function useStore<T>(store: Store<T>): T {
  const [, setSeen] = useState(store.value);
  useLayoutEffect(() => {
    setSeen(store.value);
    return store.subscribe(() => setSeen(store.value));
  }, [store]);
  return store.value;
}

/** What the browser keeps between visits. It must never hold personal data. */
export function recall<T>(name: string, otherwise: T): T {
  try {
    return JSON.parse(localStorage.getItem(`baolian.${name}`) ?? 'null') ?? otherwise;
  } catch {
    return otherwise;
  }
}

/** Null removes the value. Returns false if the browser allows no storage. */
export function remember(name: string, value: unknown): boolean {
  try {
    if (value === null) localStorage.removeItem(`baolian.${name}`);
    else localStorage.setItem(`baolian.${name}`, JSON.stringify(value));
    return true;
  } catch {
    return false;
  }
}
