import { useEffect, useRef, useState } from 'preact/hooks';
import {
  api,
  countsChanged,
  DAY_MS,
  type GetAnswer,
  inLanguage,
  link,
  now,
  type PageProps,
  refreshCounts,
  usePages,
  useReloadOn,
  wordFor,
} from '../../core';
import { claimStateWords, Empty, Id, LinkList, SearchField } from '../../ui';
import { Deadline, useFound } from './claim_list';
import { ClaimPage } from './claim_page';
import { type Details, personOf, reasonsOf, useDetails } from './details';
import { listWords, workWords } from './list_words';
import { PayoutCase } from './payout_cases';

/** A colleague's first signature is not on the chain, so the feed does not announce it. */
const RELOAD_MS = 20_000;
/** An opened claim can wait three days for an insurer that pays first. */
const STALLED_MS = { filed: 60_000, opened: 3 * DAY_MS };

type Case = GetAnswer<'/v1/cases'>['cases'][number];
type Row = Pick<Case, 'claim' | 'reporter_name' | 'due_ms'> & Partial<Pick<Case, 'stay' | 'product_name' | 'product_name_en'>>;

/** A stay of this institution under its own policy has no claim. */
const idOf = (row: Row) => row.claim || (row.stay ?? '');

function QueueRow({ title, row, needsTwo, details }: { title: string; row: Row; needsTwo?: boolean; details?: Details }) {
  return (
    <>
      <b>{title}</b>
      {details && <span class="small">{[personOf(details), reasonsOf(details)].filter(Boolean).join(' · ')}</span>}
      {row.product_name && <span class="soft small">{inLanguage([row.product_name, row.product_name_en ?? ''])}</span>}
      <span class="soft small">
        {row.reporter_name} · <Id of={idOf(row)} />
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

export function ToDo({ route }: PageProps) {
  const [id] = route.parts;
  const [text, setText] = useState('');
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
  useEffect(() => {
    const timer = setInterval(refreshCounts, RELOAD_MS);
    return () => clearInterval(timer);
  }, []);
  const links = { href: (row: Row) => link(`todo/${idOf(row)}`), isCurrent: (row: Row) => idOf(row) === id };
  const next = cases.data?.find((row) => idOf(row) !== id && !row.work.startsWith('waits_for'));
  const ownStay = useRef<Case | undefined>(undefined);
  // It stays on the page after its case was closed.
  if (ownStay.current?.stay !== id) ownStay.current = cases.data?.find((row) => !row.claim && row.stay === id);
  const Heading = id ? 'h2' : 'h1';
  return (
    <div class={`desk ${id ? 'has-claim' : ''}`}>
      <section class="desk-queue no-print">
        <div class="scrolls">
          <header>
            <Heading>{listWords.todo}</Heading>
            <span class="soft small">
              {listWords.urgentFirst} <kbd class="optional">J</kbd> <kbd class="optional">K</kbd>
            </span>
            <SearchField label={listWords.searchShort} value={text} onSearch={setText} />
          </header>
          {!text && details.bar}
          {text ? (
            <LinkList key="found" rows={found} rowKey={(row) => row.claim} empty={listWords.nothingFound} {...links}>
              {(row) => <QueueRow title={wordFor(claimStateWords, row.state)} row={row} />}
            </LinkList>
          ) : (
            <LinkList
              rows={cases}
              rowKey={(row) => idOf(row) + row.case}
              empty={isChecked ? listWords.noCases : listWords.stillChecking}
              {...links}
            >
              {(row) => (
                <QueueRow
                  title={wordFor(workWords, row.work)}
                  row={row}
                  details={details.of(row)}
                  needsTwo={row.case === 'review_requested'}
                />
              )}
            </LinkList>
          )}
          {!text && <Stalled state="filed" title={listWords.billMissing} {...links} />}
          {!text && <Stalled state="opened" title={listWords.stalled} {...links} />}
        </div>
      </section>
      <div class="desk-open">
        {id && (
          <a class="desk-back no-print" href={link('todo')}>
            ‹ {listWords.todo}
          </a>
        )}
        {ownStay.current && <PayoutCase key={id} of={ownStay.current} />}
        {id && !ownStay.current && <ClaimPage key={id} id={id} next={next && links.href(next)} />}
        {!id && next && <Empty>{listWords.selectCase}</Empty>}
      </div>
    </div>
  );
}
