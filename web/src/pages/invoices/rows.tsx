// The state of a handed-in invoice, and the table of them.

import type { ComponentChildren } from 'preact';
import { useRef, useState } from 'preact/hooks';
import { api, dayTime, type GetAnswer, go, link, shortId, usePages } from '../../core';
import { Notice, Table } from '../../ui';
import { useRefresh } from '../administration/parts';
import { lackWords, stateWords, words } from './words';

export type Row = GetAnswer<'/v1/invoices'>['invoices'][number];
export type Obstacle = Row['waits_for'][number];
type WayOn = (row: Row, obstacle: Obstacle) => ComponentChildren;

/** No event of the feed announces a submission or a return. */
export const INVOICES_RELOAD_MS = 15_000;
const TONES: Partial<Record<Row['state'], string>> = { accepted: 'ok', returned: 'warn', reversed: 'warn' };

export function InvoiceState({ of: row, wayOn }: { of: Row; wayOn?: WayOn }) {
  return (
    <div class="invoices-state">
      <span class={`chip ${TONES[row.state] ?? ''}`}>{stateWords[row.state]}</span>
      {row.reason && <p translate={false}>{row.reason}</p>}
      {row.waits_for.map((one) => (
        <div key={one.policy} class="row">
          <span class="warn">{lackWords[one.what](one.insurer_name)}</span>
          {one.what !== 'premium' && wayOn?.(row, one)}
        </div>
      ))}
    </div>
  );
}

/** A search for a person is recorded, so it is not repeated by itself. */
export function useInvoices(person: string, waiting = false) {
  const [isCurrent, setCurrent] = useState(true);
  const rows = usePages(
    async (page) => {
      const answer = await (person
        ? api.post('/v1/invoices/find', { body: { person: { value: person } } })
        : api.get('/v1/invoices', { query: { waiting: waiting ? 1 : 0, ...page } }));
      setCurrent(answer.current);
      return { rows: answer.invoices, next: answer.next };
    },
    [person, waiting],
  );
  const isSearch = useRef(false);
  isSearch.current = person !== '';
  useRefresh(() => isSearch.current || rows.reload(), INVOICES_RELOAD_MS);
  return { rows, isCurrent };
}

type TableProps = ReturnType<typeof useInvoices> & { opens?: boolean; hasClaimPages?: boolean; wayOn?: WayOn };

export function InvoiceTable({ rows, isCurrent, opens, hasClaimPages, wayOn }: TableProps) {
  const claimsOf = ({ claims }: Row) =>
    claims.map((id) => (hasClaimPages ? <a href={link(`claims/${id}`)}>{shortId(id)} </a> : <span>{shortId(id)} </span>));
  return (
    <>
      {!isCurrent && <Notice tone="warn">{words.notCurrent}</Notice>}
      <Table
        rows={rows}
        rowKey={(row) => row.invoice}
        empty={words.none}
        onOpen={opens ? (row) => go(`invoices/${row.invoice}`) : undefined}
        columns={[
          { title: words.invoice, cell: (row) => <span class="mono">{shortId(row.invoice)}</span> },
          { title: words.person, cell: (row) => row.person },
          { title: words.sender, cell: (row) => row.sender_name },
          { title: words.sent, cell: (row) => dayTime(row.sent_ms) },
          { title: words.state, cell: (row) => <InvoiceState of={row} wayOn={wayOn} /> },
          { title: words.claims, cell: (row) => <span class="mono">{claimsOf(row)}</span> },
        ]}
      />
    </>
  );
}
