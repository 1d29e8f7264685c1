// Whatever waits for the member's roles. The address names a task, or at the claims desk a claim.

import { useEffect, useState } from 'preact/hooks';
import { api, countsChanged, link, type PageProps, refreshCounts, type StaffTask, usePages, useReloadOn } from '../../core';
import { Empty, LinkList, TaskLabel, TaskOfId, titleOfTask, todoWords as words } from '../../ui';
import { useRefresh } from '../administration/parts';
import { CASE_KINDS, CaseQueue, hasDesk } from '../desk/cases';
import { ClaimPage } from '../desk/claim_page';
import { listWords } from '../desk/list_words';
import { OutcomeOfOrder } from '../desk/payment_outcome';
import { words as invoiceWords } from '../invoices/words';

/** The feed announces only what is on the chain. */
const RELOAD_MS = 20_000;
const COUNTED_MAX = 99;
const OF_STAY = ['order_unknown', 'bill_faults', 'check_bill', 'receipt_missing', 'money_due', 'export_rejected'];

const isClaim = (id: string) => /^[0-9a-f]+$/.test(id);

export async function countTasks() {
  const { tasks, next } = await api.get('/v1/tasks', { query: { limit: COUNTED_MAX } });
  return next ? `${COUNTED_MAX}+` : tasks.length || '';
}

function Tasks({ id }: { id?: string }) {
  const tasks = usePages(async (page) => {
    const answer = await api.get('/v1/tasks', { query: { without: hasDesk() ? CASE_KINDS.join() : undefined, ...page } });
    return { rows: answer.tasks, next: answer.next };
  }, []);
  useReloadOn(['stay.', 'claim.'], tasks.reload);
  useEffect(() => countsChanged.subscribe(tasks.reload), []);
  if (hasDesk() && !tasks.error && !tasks.data?.length) return null;
  return (
    <LinkList
      rows={tasks}
      rowKey={(row) => row.id}
      empty={words.none}
      href={(row) => link(`todo/${row.id}`)}
      isCurrent={(row) => row.id === id}
    >
      {(row) => (
        <>
          <b>{titleOfTask(row)}</b>
          <span class="soft small">
            <TaskLabel of={row} />
          </span>
        </>
      )}
    </LinkList>
  );
}

/** Where the cause of a task can be seen or ended. */
function WaysOn({ task: { kind, subject, facts }, onDone }: { task: StaffTask; onDone: () => void }) {
  const fact = (name: string) => facts.find((one) => one.name === name)?.text;
  const claim = kind !== 'own_stay' && CASE_KINDS.includes(kind) ? subject : fact('claim');
  // A stay has a page once it is reported.
  const isStay = OF_STAY.includes(kind) && fact('reported_version') !== '0';
  const [href, label] = claim ? [`todo/${claim}`, words.toClaim] : isStay ? [`stays/${subject}`, words.toStay] : [];
  return (
    <>
      {href && (
        <div>
          <a class="button" href={link(href)}>
            {label}
          </a>
        </div>
      )}
      {kind === 'invoice_waits' && (
        <div>
          <a class="button main" href={link(`invoices/${subject}`)}>
            {invoiceWords.open}
          </a>
        </div>
      )}
      {claim && kind.startsWith('payment_') && (
        <OutcomeOfOrder claim={claim} decision={Number(fact('decision'))} onDone={onDone} />
      )}
    </>
  );
}

function OneTask({ id }: { id: string }) {
  const [round, setRound] = useState(0);
  return (
    <TaskOfId key={round} id={id}>
      {(task) => <WaysOn task={task} onDone={() => setRound(round + 1)} />}
    </TaskOfId>
  );
}

export function ToDo({ route }: PageProps) {
  const [id] = route.parts;
  const [next, setNext] = useState<string>();
  useRefresh(refreshCounts, RELOAD_MS);
  // The page of a claim has the first heading.
  const Heading = id && isClaim(id) ? 'h2' : 'h1';
  return (
    <div class={`desk ${id ? 'has-claim' : ''}`}>
      <section class="desk-queue no-print">
        <div class="scrolls">
          <header>
            <Heading>{words.title}</Heading>
            <span class="soft small">
              {hasDesk() && listWords.urgentFirst} <kbd class="optional">J</kbd> <kbd class="optional">K</kbd>
            </span>
          </header>
          {hasDesk() ? (
            <CaseQueue id={id} onNext={setNext}>
              <Tasks id={id} />
            </CaseQueue>
          ) : (
            <Tasks id={id} />
          )}
        </div>
      </section>
      <div class="desk-open">
        {id && (
          <a class="desk-back no-print" href={link('todo')}>
            ‹ {words.title}
          </a>
        )}
        {id && (isClaim(id) ? <ClaimPage key={id} id={id} next={next} /> : <OneTask key={id} id={id} />)}
        {!id && <Empty>{next ? listWords.selectCase : words.select}</Empty>}
      </div>
    </div>
  );
}
