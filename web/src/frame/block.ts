import { useEffect } from 'preact/hooks';
import { health } from '../core';

/** The top bar asks the node every few seconds. A page that knows a newer block tells it at once. */
export function useSeenBlock(height = 0) {
  useEffect(() => {
    if (height > (health.value.height ?? Infinity)) health.set({ ...health.value, height });
  }, [height]);
}
