import { useEffect, useState } from 'preact/hooks';
import {
  api,
  countsChanged,
  type GetAnswer,
  link,
  type PageProps,
  refreshCounts,
  usePages,
  useReloadOn,
  wordFor,
} from '../../core';
import { claimStateWords, Empty, Id, LinkList, SearchField } from '../../ui';
import { Deadline, useFound } from './claim_list';
import { ClaimPage } from './claim_page';
import { listWords, workWords } from './list_words';

/** A colleague's first signature is not on the chain, so the feed does not announce it. */
const RELOAD_MS = 20_000;

type Row = Pick<GetAnswer<'/v1/cases'>['cases'][number], 'claim' | 'reporter_name' | 'due_ms'>;

function QueueRow({ title, row, needsTwo }: { title: string; row: Row; needsTwo?: boolean }) {
  return (
    <>
      <b>{title}</b>
      <span class="soft small">
        {row.reporter_name} · <Id of={row.claim} />
      </span>
      <span class="small">
        <Deadline ms={row.due_ms}>{needsTwo && ` · ${listWords.twoPersons}`}</Deadline>
      </span>
    </>
  );
}

export function ToDo({ route }: PageProps) {
  const [id] = route.parts;
  const [text, setText] = useState('');
  const found = useFound(text);
  const cases = usePages(async (query) => {
    const answer = await api.get('/v1/cases', { query });
    return { rows: answer.cases, next: answer.next };
  }, []);
  useReloadOn(['claim.needs', 'claim.decided', 'claim.withdrawn', 'claim.void', 'stay.corrected'], cases.reload);
  useEffect(() => countsChanged.subscribe(cases.reload), []);
  useEffect(() => {
    const timer = setInterval(refreshCounts, RELOAD_MS);
    return () => clearInterval(timer);
  }, []);
  const links = { href: (row: Row) => link(`todo/${row.claim}`), isCurrent: (row: Row) => row.claim === id };
  const next = cases.data?.find((row) => row.claim !== id && !row.work.startsWith('waits_for'));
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
          {text ? (
            <LinkList key="found" rows={found} rowKey={(row) => row.claim} empty={listWords.nothingFound} {...links}>
              {(row) => <QueueRow title={wordFor(claimStateWords, row.state)} row={row} />}
            </LinkList>
          ) : (
            <LinkList rows={cases} rowKey={(row) => row.claim + row.case} empty={listWords.noCases} {...links}>
              {(row) => <QueueRow title={wordFor(workWords, row.work)} row={row} needsTwo={row.case === 'review_requested'} />}
            </LinkList>
          )}
        </div>
      </section>
      <div class="desk-open">
        {id && (
          <a class="desk-back no-print" href={link('todo')}>
            ‹ {listWords.todo}
          </a>
        )}
        {id ? <ClaimPage key={id} id={id} next={next && links.href(next)} /> : next && <Empty>{listWords.selectCase}</Empty>}
      </div>
    </div>
  );
}
