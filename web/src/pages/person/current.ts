import { useEffect, useRef } from 'preact/hooks';
import { type Load, useLoad } from '../../core';

/** Asks again when `revision` changes. The old answer stays on the screen meanwhile. */
export function useCurrent<T>(ask: () => Promise<T>, revision: unknown, inputs: unknown[] = []): Load<T> {
  const load = useLoad(ask, inputs);
  const loaded = useRef(revision);
  useEffect(() => {
    if (loaded.current !== revision) load.reload();
    loaded.current = revision;
  }, [revision]);
  return load;
}
