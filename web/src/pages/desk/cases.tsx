// The tasks about claims, by urgency. They stand in the queue of To do.

import type { ComponentChildren } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import {
  api,
  countsChanged,
  DAY_MS,
  type GetAnswer,
  hasRole,
  inLanguage,
  isKind,
  link,
  now,
  useKept,
  usePages,
  useReloadOn,
  wordFor,
} from '../../core';
import { Id, kindWords, LinkList, SearchField } from '../../ui';
import { Deadline, useFound } from './claim_list';
import { type Details, personOf, reasonsOf, useDetails } from './details';
import { listWords, signingWords } from './list_words';
import { stateOfClaim } from './model';

/** An opened claim can wait three days for an insurer that pays first. */
const STALLED_MS = { filed: 60_000, opened: 3 * DAY_MS };

/** The page of a claim answers these without the panel of a task. */
export const WITH_OWN_FORM = ['decision', 'review_requested', 'staff_only', 'bill_corrected'];
/** The kinds of tasks that GET /v1/cases lists. */
export const CASE_KINDS = [
  ...WITH_OWN_FORM,
  ...['bill_doubted', 'money_kept', 'overpayment', 'paid_without_cover', 'paid_duplicate', 'year_differs', 'held_year'],
  ...['cover_ends_in_stay', 'gap_closed', 'duplicate_gone', 'decided_late', 'earlier_payer_late', 'earlier_payer_kept'],
  ...['second_policy', 'own_stay', 'possible_death'],
];

export type Case = GetAnswer<'/v1/cases'>['cases'][number];
type Row = Pick<Case, 'claim' | 'reporter_name' | 'due_ms'> &
  Partial<Pick<Case, 'stay' | 'task' | 'product_name' | 'product_name_en'>>;

export const hasDesk = () => isKind('insurer') && hasRole('claims_adjuster', 'compliance');

/** A stay of this institution under its own policy has no claim. */
const idOf = (row: Row) => row.claim || (row.task ?? '');
const hrefOf = (row: Row) => link(`todo/${idOf(row)}`);

function QueueRow({ title, row, needsTwo, details }: { title: string; row: Row; needsTwo?: boolean; details?: Details }) {
  return (
    <>
      <b>{title}</b>
      {details && <span class="small">{[personOf(details), reasonsOf(details)].filter(Boolean).join(' · ')}</span>}
      {row.product_name && <span class="soft small">{inLanguage([row.product_name, row.product_name_en ?? ''])}</span>}
      <span class="soft small">
        {row.reporter_name} · <Id of={row.claim || (row.stay ?? '')} />
      </span>
      <span class="small">
        <Deadline ms={row.due_ms}>{needsTwo && ` · ${listWords.twoPersons}`}</Deadline>
      </span>
    </>
  );
}

/** Claims that the program should have finished, for example if the consent lets no program read. They are no cases. */
function Stalled({
  state,
  title,
  ...links
}: {
  state: keyof typeof STALLED_MS;
  title: string;
  href: (row: Row) => string;
  isCurrent: (row: Row) => boolean;
}) {
  const claims = usePages(async (page) => {
    const answer = await api.get('/v1/claims', { query: { state, filed_to_ms: now() - STALLED_MS[state], ...page } });
    return { rows: answer.claims.reverse(), next: answer.next };
  }, []);
  useEffect(() => countsChanged.subscribe(claims.reload), []);
  if (!claims.data?.length) return null;
  return (
    <LinkList rows={claims} rowKey={(row) => row.claim} empty="" {...links}>
      {(row) => <QueueRow title={title} row={row} />}
    </LinkList>
  );
}

/** `id`: of the open claim or task. `children`: the other tasks. `onNext` gets the address of the next case. */
export function CaseQueue({
  id,
  onNext,
  children,
}: {
  id?: string;
  onNext: (href?: string) => void;
  children: ComponentChildren;
}) {
  const [text, setText] = useKept('search/cases', '');
  const [isChecked, setChecked] = useState(true);
  const found = useFound(text, (claim) => [claim]);
  const cases = usePages(async (query) => {
    const answer = await api.get('/v1/cases', { query });
    setChecked(answer.payouts_checked);
    return { rows: answer.cases, next: answer.next };
  }, []);
  const details = useDetails(cases.data);
  useReloadOn(['claim.needs', 'claim.decided', 'claim.withdrawn', 'claim.void', 'stay.corrected'], cases.reload);
  useEffect(() => countsChanged.subscribe(cases.reload), []);
  const links = { href: hrefOf, isCurrent: (row: Row) => idOf(row) === id };
  const next = cases.data?.find((row) => idOf(row) !== id && !row.work.startsWith('waits_for'));
  useEffect(() => onNext(next && hrefOf(next)), [next && idOf(next)]);
  return (
    <>
      <header class="desk-search">
        <SearchField label={listWords.searchShort} value={text} onSearch={setText} />
      </header>
      {text ? (
        <LinkList key="found" rows={found} rowKey={(row) => row.claim} empty={listWords.nothingFound} {...links}>
          {(row) => <QueueRow title={stateOfClaim(row)} row={row} />}
        </LinkList>
      ) : (
        <>
          {children}
          {details.bar}
          <LinkList
            rows={cases}
            rowKey={(row) => idOf(row) + row.case}
            empty={isChecked ? listWords.noCases : listWords.stillChecking}
            {...links}
          >
            {(row) => (
              <QueueRow
                title={wordFor(row.work in signingWords ? signingWords : kindWords, row.work)}
                row={row}
                details={details.of(row)}
                needsTwo={row.case === 'review_requested'}
              />
            )}
          </LinkList>
          <Stalled state="filed" title={listWords.billMissing} {...links} />
          <Stalled state="opened" title={listWords.stalled} {...links} />
        </>
      )}
    </>
  );
}
