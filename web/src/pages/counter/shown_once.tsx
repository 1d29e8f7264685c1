import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useState } from 'preact/hooks';

/** For an address that records an access. Back, a reload or unlocking would record it again, and show it to the next person. */
export function ShownOnce({ list, children }: { list: string; children: ComponentChildren }) {
  const [wasShown] = useState(history.state === 'shown');
  useLayoutEffect(() => (wasShown ? location.replace(list) : history.replaceState('shown', '')), []);
  return wasShown ? null : children;
}
