// Long lists. Rows are kept in blocks, and a block far from the screen is replaced by a gap of its height.

import type { ComponentChildren, RefObject } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { type Load, PAGE_ROWS, type Pages, useStore } from '../core';
import { printing } from './print';
import { Empty, ErrorNote, Loaded } from './states';
import { common } from './words';

const GUESSED_ROW_PX = 48;

type ListProps<T> = {
  rows: readonly T[] | Load<T[]> | Pages<T>;
  rowKey: (row: T) => string | number;
  /** One sentence that says why there is no row and what comes next. */
  empty: ComponentChildren;
};

function useNearScreen(ref: RefObject<HTMLElement | null>, onChange: (isNear: boolean) => void, inputs: unknown[]) {
  useEffect(() => {
    if (!ref.current) return;
    const options = { root: ref.current.closest('.scrolls, dialog'), rootMargin: '800px' };
    const observer = new IntersectionObserver((entries) => onChange(entries.at(-1)?.isIntersecting ?? false), options);
    observer.observe(ref.current);
    return () => observer.disconnect();
  }, inputs);
}

type BlockProps<T> = { tag: 'tbody' | 'ol'; rows: readonly T[]; show: (row: T) => ComponentChildren };

function Block<T>({ tag: Tag, rows, show, isFirst }: BlockProps<T> & { isFirst: boolean }) {
  const ref = useRef<HTMLTableSectionElement & HTMLOListElement>(null);
  const [gapPx, setGapPx] = useState(isFirst ? 0 : rows.length * GUESSED_ROW_PX);
  const isPrinting = useStore(printing);
  const staysShown = () => isFirst || ref.current?.contains(document.activeElement);
  useNearScreen(ref, (isNear) => setGapPx(isNear || staysShown() ? 0 : (ref.current?.offsetHeight ?? 0)), []);
  const Gap = Tag === 'ol' ? 'li' : 'tr';
  return (
    <Tag ref={ref}>{gapPx && !isPrinting ? <Gap aria-hidden="true" style={{ height: `${gapPx}px` }} /> : rows.map(show)}</Tag>
  );
}

function Blocks<T>({ rows, ...block }: BlockProps<T>) {
  const starts = Array.from({ length: Math.ceil(rows.length / PAGE_ROWS) }, (_, index) => index * PAGE_ROWS);
  return (
    <>
      {starts.map((at) => (
        <Block key={at} {...block} rows={rows.slice(at, at + PAGE_ROWS)} isFirst={at === 0} />
      ))}
    </>
  );
}

function More<T>({ pages }: { pages: Pages<T> }) {
  const ref = useRef<HTMLDivElement>(null);
  useNearScreen(ref, (isNear) => isNear && !pages.error && pages.more(), [pages.data]);
  return (
    <div ref={ref} class="list-more">
      <ErrorNote error={pages.error} />
      <button type="button" class="button small" onClick={pages.more}>
        {common.more}
      </button>
      <p class="only-print">{common.incomplete}</p>
    </div>
  );
}

function Source<T>({
  rows,
  empty,
  children,
}: Omit<ListProps<T>, 'rowKey'> & { children: (rows: readonly T[]) => ComponentChildren }) {
  const show = (all: readonly T[]) => (all.length ? children(all) : <Empty>{empty}</Empty>);
  if (!('reload' in rows)) return <>{show(rows)}</>;
  return (
    <>
      <Loaded of={rows}>{show}</Loaded>
      {'more' in rows && rows.hasMore && <More pages={rows} />}
    </>
  );
}

export type Column<T> = { title: string; cell: (row: T) => ComponentChildren; class?: string };
type TableProps<T> = ListProps<T> & {
  columns: Column<T>[];
  onOpen?: (row: T) => void;
  rowClass?: (row: T) => string | undefined;
};

/** On a phone, each row becomes a card with labels. */
export function Table<T>({ columns, rowKey, onOpen, rowClass, ...source }: TableProps<T>) {
  const open = (event: Event, row: T) => {
    if (!onOpen || (event.target as Element).closest('a, button, input, label, select, summary, dialog')) return;
    // Otherwise the same Enter would press the first button of a dialog that opens.
    event.preventDefault();
    onOpen(row);
  };
  const show = (row: T) => (
    <tr
      key={rowKey(row)}
      class={rowClass?.(row)}
      data-row
      tabIndex={onOpen ? 0 : -1}
      onClick={onOpen && ((event) => open(event, row))}
      onKeyDown={(event) => event.key === 'Enter' && open(event, row)}
    >
      {columns.map((column) => (
        <td class={column.class} data-label={column.title}>
          <div>{column.cell(row)}</div>
        </td>
      ))}
    </tr>
  );
  return (
    <Source {...source}>
      {(rows) => (
        <table class="cards">
          <thead>
            <tr>{columns.map(({ title, class: look }) => (title ? <th class={look}>{title}</th> : <td />))}</tr>
          </thead>
          <Blocks tag="tbody" rows={rows} show={show} />
        </table>
      )}
    </Source>
  );
}

type LinkListProps<T> = ListProps<T> & {
  href: (row: T) => string;
  isCurrent?: (row: T) => boolean;
  children: (row: T) => ComponentChildren;
};

/** A list whose rows are links, such as a queue beside the open case. */
export function LinkList<T>({ rowKey, href, isCurrent, children, ...source }: LinkListProps<T>) {
  const show = (row: T) => (
    <li key={rowKey(row)}>
      <a data-row href={href(row)} aria-current={isCurrent?.(row) || undefined}>
        {children(row)}
      </a>
    </li>
  );
  return (
    <Source {...source}>
      {(rows) => (
        <div class="link-list">
          <Blocks tag="ol" rows={rows} show={show} />
        </div>
      )}
    </Source>
  );
}
