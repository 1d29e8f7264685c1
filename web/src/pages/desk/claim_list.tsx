// Tables of claims, and the search that every list of the desk has.

import type { ComponentChildren } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import {
  amount,
  currency,
  daysUntil,
  dayTime,
  go,
  now,
  type Pages,
  type PostAnswer,
  recall,
  remember,
  route,
  useKept,
  useLoad,
  usePages,
  wordFor,
} from '../../core';
import { type Column, Head, Id, Notice, Panel, SearchField, searchClaims, Table } from '../../ui';
import { allProducts, nameOf, type Product } from '../products/data';
import { detailWords, outcomeWords } from './detail_words';
import { type Details, personOf, reasonsOf, useDetails } from './details';
import { listWords } from './list_words';
import { type Claim, stateOfClaim } from './model';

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

/** None is green: a declined claim passes through the same states as a paid one. */
const STATE_TONES: Record<string, string> = {
  in_review: 'warn',
  waiting_paper: 'warn',
  decided: 'accent',
  paid: 'accent',
};

const OUTCOME_TONES: Record<string, string> = { paid: 'ok', payable: 'accent', declined: 'bad', overpaid: 'warn' };

export function productOf(row: Claim, products: Product[] = []) {
  const name = products.find((one) => one.product === row.product)?.versions[0]?.name;
  return name ? nameOf(name) : undefined;
}

function detailColumns(of: (row: Claim) => Details | undefined): Column<Claim>[] {
  const cell = (show: (one: Details) => ComponentChildren) => (row: Claim) => {
    const one = of(row);
    return one && show(one);
  };
  const outcome = (one: Details) => (
    <>
      <span class={`chip ${OUTCOME_TONES[one.outcome] ?? ''}`}>{wordFor(outcomeWords, one.outcome)}</span>
      <p class="soft small">{reasonsOf(one)}</p>
    </>
  );
  return [
    { title: detailWords.person, cell: cell(personOf) },
    { title: detailWords.outcome, cell: cell(outcome) },
    {
      title: listWords.amountIn(currency()),
      class: 'num strong',
      cell: cell(({ payable_fen: fen }) => (fen === undefined ? '–' : amount(fen))),
    },
  ];
}

type Action = (claim: Claim) => ComponentChildren;

export function ClaimTable({ claims, empty, action }: { claims: Pages<Claim>; empty: string; action?: Action }) {
  const products = useLoad(allProducts, []);
  const details = useDetails(claims.data);
  const columns: Column<Claim>[] = [
    { title: listWords.claim, cell: (row) => <Id of={row.claim} /> },
    {
      title: listWords.state,
      cell: (row) => <span class={`chip ${row.unpaid ? 'warn' : (STATE_TONES[row.state] ?? '')}`}>{stateOfClaim(row)}</span>,
    },
    { title: listWords.hospital, cell: (row) => row.reporter_name },
    { title: listWords.product, cell: (row) => productOf(row, products.data) ?? <Id of={row.product} /> },
    ...(details.areShown
      ? detailColumns(details.of)
      : [{ title: listWords.policy, cell: (row: Claim) => <Id of={row.policy} /> }]),
    { title: listWords.filed, cell: (row) => dayTime(row.filed_ms) },
    { title: listWords.deadline, cell: (row) => row.due !== 'none' && <Deadline ms={row.due_ms} /> },
  ];
  if (action) columns.push({ title: '', class: 'num', cell: action });
  return (
    <>
      {details.bar}
      <Table rows={claims} rowKey={(row) => row.claim} empty={empty} onOpen={openClaim} columns={columns} />
    </>
  );
}

/** The rows of the claims that a search finds. A reload asks only for the rows again, because a search is recorded. */
export function useFound<T>(text: string, rowsOf: (claim: Claim) => T[] | Promise<T[]>): Pages<T> {
  const searched = useMemo(() => new Map<string | undefined, PostAnswer<'/v1/claims/search'>>(), [text]);
  return usePages(
    async (page) => {
      if (!text) return { rows: [] };
      const found = searched.get(page.after) ?? (await searchClaims({ text, ...page }));
      searched.set(page.after, found);
      return { rows: (await Promise.all(found.claims.map(rowsOf))).flat(), next: found.next };
    },
    [text],
  );
}

export function FoundClaims({ text, empty = listWords.nothingFound, action }: { text: string; empty?: string; action?: Action }) {
  return <ClaimTable claims={useFound(text, (claim) => [claim])} empty={empty} action={action} />;
}

/** Filters that the browser keeps, so they must hold no personal data. `note` says that some are set. */
export function useFilters<T extends Record<string, string>>(page: string, unset: T) {
  const kept = () => recall<Record<string, Partial<T>>>('filters', {});
  const [chosen, setChosen] = useState(kept()[page]);
  const filter: T = { ...unset, ...chosen };
  const keep = (all: T) => {
    // Only what differs is kept: this month will not be the usual one next month.
    const differing = Object.fromEntries(Object.entries(all).filter(([name, value]) => value !== unset[name])) as Partial<T>;
    remember('filters', { ...kept(), [page]: differing });
    setChosen(differing);
  };
  return {
    filter,
    field: (name: keyof T) => ({
      value: filter[name] as string,
      onChange: (value: string) => keep({ ...filter, [name]: value }),
    }),
    note: Object.keys(unset).some((name) => filter[name] !== unset[name]) && (
      <Notice>
        <div class="row">
          <span class="grow">{listWords.filtered}</span>
          <Button class="small no-print" onClick={() => keep(unset)}>
            {listWords.resetFilters}
          </Button>
        </div>
      </Notice>
    ),
  };
}

type ListPageProps = {
  title: string;
  note?: string;
  button?: ComponentChildren;
  found: (text: string) => ComponentChildren;
  children: ComponentChildren;
};

/** While there is a search, what it found stands in place of the list. */
export function ListPage({ title, note, button, found, children }: ListPageProps) {
  const [text, setText] = useKept(`search/${route.value.page}`, '');
  return (
    <div class="stack desk-list">
      <Head title={title} note={note}>
        <SearchField label={listWords.search} value={text} onSearch={setText} />
        {!text && button}
      </Head>
      {text && (
        <Panel title={listWords.found} aside={listWords.searchRecorded}>
          {found(text)}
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
