// Hooks that read from the node.

import { useLayoutEffect, useMemo } from 'preact/hooks';
import { readiness } from './health';
import { asProblem, type Problem } from './problem';
import { Store, useStore } from './store';

export const PAGE_ROWS = 50;

type State<T> = { data?: T; error?: Problem; loading: boolean };
type Step<T> = (data: T | undefined) => Promise<T>;
/** `reload` keeps the data on the screen until the new data is there. */
export type Load<T> = State<T> & { reload: () => void };

/** Runs one step at a time, so that a late answer never replaces a newer one. */
class Loader<T> extends Store<State<T>> {
  readonly #waiting = new Map<string, Step<T>>();
  #isRunning = false;

  /** Steps of one name that wait together run once. */
  async run(name: string, step: Step<T>) {
    this.#waiting.set(name, step);
    if (this.#isRunning) return;
    this.#isRunning = true;
    for (const [nextName, next] of this.#waiting) {
      this.#waiting.delete(nextName);
      const { data } = this.value;
      this.set({ data, loading: true });
      try {
        this.set({ data: await next(data), loading: false });
      } catch (error) {
        this.set({ data, error: asProblem(error), loading: false });
      }
    }
    this.#isRunning = false;
  }
}

function useLoader<T>(step: Step<T> | null, inputs: unknown[]): [Load<T>, Loader<T>] {
  const loader = useMemo(() => new Loader<T>({ loading: step !== null }), [step === null, ...inputs]);
  const state = useStore(loader);
  const reload = () => void (step && loader.run('reload', step));
  useLayoutEffect(() => {
    reload();
    let before = readiness.value;
    return readiness.subscribe(() => {
      if (before !== 'ok' && readiness.value === 'ok' && loader.value.error) reload();
      before = readiness.value;
    });
  }, [loader]);
  return [{ ...state, reload }, loader];
}

/** Asks at once, and from the start whenever one of `inputs` changes. With null it asks nothing. */
export function useLoad<T>(ask: (() => Promise<T>) | null, inputs: unknown[]): Load<T> {
  return useLoader(ask && (() => ask()), inputs)[0];
}

type Rows<T> = { rows: T[]; next?: string | null };
type AskPage<T> = (page: { after: string | undefined; limit: number }) => Promise<Rows<T>>;
export type Pages<T> = Load<T[]> & { hasMore: boolean; more: () => void };

/** A page can be empty although there is a next one. */
async function readOn<T>(ask: AskPage<T>, from: Rows<T>, wanted: number): Promise<Rows<T>> {
  let { rows, next } = from;
  do {
    const page = await ask({ after: next ?? undefined, limit: PAGE_ROWS });
    rows = rows.concat(page.rows);
    next = page.next;
  } while (next && rows.length < wanted);
  return { rows, next };
}

/** A list that is read page by page with the API's cursor. */
export function usePages<T>(ask: AskPage<T>, inputs: unknown[]): Pages<T> {
  const [load, loader] = useLoader<Rows<T>>((shown) => readOn(ask, { rows: [] }, shown?.rows.length || 1), inputs);
  const nextPage: Step<Rows<T>> = async (shown = { rows: [] }) =>
    shown.next ? readOn(ask, shown, shown.rows.length + 1) : shown;
  return { ...load, data: load.data?.rows, hasMore: Boolean(load.data?.next), more: () => void loader.run('more', nextPage) };
}
