// Tables of claims, and the search that every list of the desk has.

import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { api, daysUntil, dayTime, go, now, type Pages, usePages, wordFor } from '../../core';
import { type Column, claimStateWords, Head, Id, Panel, SearchField, Table } from '../../ui';
import { listWords } from './list_words';
import type { Claim } from './model';

export const openClaim = (row: { claim: string }) => go(`claims/${row.claim}`);

export function Deadline({ ms, children }: { ms?: number | null; children?: ComponentChildren }) {
  if (!ms) return <span class="soft">{listWords.noDeadline}</span>;
  const days = daysUntil(ms);
  let text = ms < now() ? listWords.overdue : listWords.dueToday;
  if (days !== 0) text = days > 0 ? listWords.daysLeft(days) : listWords.daysOver(-days);
  const urgency = days < 3 ? 'bad' : 'warn';
  return (
    <span class={days <= 7 ? urgency : 'soft'} title={dayTime(ms)}>
      {text}
      {children}
    </span>
  );
}

const STATE_TONES: Record<string, string> = {
  in_review: 'warn',
  waiting_paper: 'warn',
  decided: 'accent',
  paid: 'ok',
  closed: 'ok',
};

type Action = (claim: Claim) => ComponentChildren;

export function ClaimTable({ claims, empty, action }: { claims: Pages<Claim>; empty: string; action?: Action }) {
  const columns: Column<Claim>[] = [
    { title: listWords.claim, cell: (row) => <Id of={row.claim} /> },
    {
      title: listWords.state,
      cell: (row) => <span class={`chip ${STATE_TONES[row.state] ?? ''}`}>{wordFor(claimStateWords, row.state)}</span>,
    },
    { title: listWords.hospital, cell: (row) => row.reporter_name },
    { title: listWords.policy, cell: (row) => <Id of={row.policy} /> },
    { title: listWords.filed, cell: (row) => dayTime(row.filed_ms) },
    { title: listWords.deadline, cell: (row) => row.due !== 'none' && <Deadline ms={row.due_ms} /> },
  ];
  if (action) columns.push({ title: '', class: 'num', cell: action });
  return <Table rows={claims} rowKey={(row) => row.claim} empty={empty} onOpen={openClaim} columns={columns} />;
}

export function useFound(text: string): Pages<Claim> {
  return usePages(
    async (page) => {
      if (!text) return { rows: [] };
      const { claims, next } = await api.post('/v1/claims/search', { body: { text, ...page } });
      return { rows: claims, next };
    },
    [text],
  );
}

type ListPageProps = { title: string; note?: string; button?: ComponentChildren; action?: Action; children: ComponentChildren };

/** While there is a search, the claims that it found stand in place of the list. */
export function ListPage({ title, note, button, action, children }: ListPageProps) {
  const [text, setText] = useState('');
  const found = useFound(text);
  return (
    <div class="stack desk-list">
      <Head title={title} note={note}>
        <SearchField label={listWords.search} value={text} onSearch={setText} />
        {!text && button}
      </Head>
      {text && (
        <Panel title={listWords.found} aside={listWords.searchRecorded}>
          <ClaimTable claims={found} empty={listWords.nothingFound} action={action} />
        </Panel>
      )}
      <div class="stack" hidden={Boolean(text)}>
        {children}
      </div>
    </div>
  );
}

export function Button({
  onClick,
  class: look = '',
  disabled,
  children,
}: {
  onClick: () => void;
  class?: string;
  disabled?: boolean;
  children: ComponentChildren;
}) {
  return (
    <button type="button" class={`button ${look}`} disabled={disabled} onClick={() => onClick()}>
      {children}
    </button>
  );
}
