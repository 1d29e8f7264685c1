import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { defineWords, useStore } from '../core';
import { printing } from './print';

const FIRST_ROWS = 10;
const words = defineWords({ showAll: (n: number) => [`显示全部 ${n} 项`, `Show all ${n}`] });

/** The beginning of a list, with a button for the rest. Paper gets all rows. */
export function FirstRows<T>({
  of,
  atLeast,
  children,
}: {
  of: T[];
  atLeast: number;
  children: (rows: T[]) => ComponentChildren;
}) {
  const [showsAll, setShowsAll] = useState(false);
  const rows = useStore(printing) || showsAll ? of : of.slice(0, Math.max(FIRST_ROWS, atLeast));
  return (
    <>
      {children(rows)}
      {rows.length < of.length && (
        <div class="list-more">
          <button type="button" class="button small" onClick={() => setShowsAll(true)}>
            {words.showAll(of.length)}
          </button>
        </div>
      )}
    </>
  );
}
