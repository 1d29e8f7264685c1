// Deadlines that were missed, and flags.

import { useState } from 'preact/hooks';
import { api, dayTime, listed, useLoad, useReloadOn, wordFor } from '../../core';
import { Head, Id, Loaded, Panel, Table } from '../../ui';
import { words as accountWords } from '../accounts/words';
import { chainWord, gapWords } from './access_words';
import { useClaimFilter } from './claim_search';
import { TakeEvidence } from './evidence';
import { Gaps } from './gaps';
import { flagWords, overdueWords } from './list_words';
import {
  ALL_DAYS,
  AskButton,
  Beside,
  Card,
  ClaimLink,
  DayFields,
  type Days,
  periodOf,
  periodText,
  Question,
  readPages,
} from './parts';
import { words } from './words';

async function askNode(days: Days) {
  const { first, pages, isCut } = await readPages((after?: number) =>
    api.get('/v1/audit/overdue', { query: { after, ...periodOf(days) } }),
  );
  return {
    ...first,
    isCut,
    deadlines: pages
      .flatMap((page) => page.deadlines)
      .sort((a, b) => Number(Boolean(b.open)) - Number(Boolean(a.open)) || b.due_ms - a.due_ms),
    flags: pages.flatMap((page) => page.flags).reverse(),
    unreadable: pages.reduce((sum, page) => sum + page.unreadable, 0),
  };
}
type Answer = Awaited<ReturnType<typeof askNode>>;

/** What is still owed, as far as the first page tells. */
export async function countOwed() {
  const { deadlines, next } = await api.get('/v1/audit/overdue');
  const owed = deadlines.filter((one) => one.open).length;
  return next === null ? owed || '' : `${owed}+`;
}

/** The others name an access or a stay, whose claim the page does not know. */
const namesClaim = (flag: string) => flag !== 'receive_mismatch' && flag !== 'invoice_doubled';

const Flags = ({ flags, filter }: Pick<Answer, 'flags'> & { filter: ReturnType<typeof useClaimFilter> }) => (
  <Panel title={overdueWords.flags}>
    <Table
      rows={flags.filter((row) => !namesClaim(row.flag) || filter.keeps({ claim: row.about }))}
      rowKey={(row) => row.index + row.about + row.flag + row.other}
      empty={filter.isOn ? words.noMatch : overdueWords.noFlag}
      columns={[
        { title: overdueWords.raised, cell: (row) => dayTime(row.raised_ms) },
        {
          title: words.institution,
          cell: (row) => (row.other_name ? listed([row.raised_on_name, row.other_name]) : row.raised_on_name),
        },
        { title: overdueWords.flag, cell: (row) => wordFor(flagWords, row.flag) },
        {
          title: words.about,
          cell: (row) => (namesClaim(row.flag) ? <ClaimLink id={row.about} /> : <Id of={row.about} />),
        },
      ]}
    />
  </Panel>
);

function Missed({ answer }: { answer: Answer }) {
  const filter = useClaimFilter();
  const { deadlines, flags } = answer;
  const side = (
    <>
      {/* What was due in the period may have been named after it. */}
      <TakeEvidence answer={{ ...answer, to_ms: null }} />
      <Card title={gapWords.title}>
        <p class="soft">{overdueWords.notListed}</p>
      </Card>
    </>
  );
  return (
    <>
      <Head
        title={
          deadlines.length ? overdueWords.missed(deadlines.length, deadlines.filter((one) => one.open).length) : overdueWords.none
        }
        note={periodText(answer)}
      />
      <Beside side={side}>
        <Gaps answer={answer} also={[answer.isCut && gapWords.tooLong]} />
        {filter.field}
        <Panel>
          <Table
            rows={deadlines.filter(filter.keeps)}
            rowKey={(row) => row.index}
            empty={filter.isOn ? words.noMatch : overdueWords.empty}
            columns={[
              { title: overdueWords.due, class: 'nowrap', cell: (row) => dayTime(row.due_ms) },
              {
                title: overdueWords.debtor,
                cell: (row) => (row.month ? accountWords.bothSides : row.debtor ? row.debtor_name : overdueWords.person),
              },
              { title: overdueWords.owed, cell: (row) => chainWord('overdue', row.deadline) },
              {
                title: words.claim,
                cell: (row) =>
                  row.system ?? (
                    <>
                      {row.month ? accountWords.accountOf(row.month) : <ClaimLink id={row.claim} />}
                      <p class="small soft">
                        {row.reporter_name} → {row.insurer_name}
                      </p>
                    </>
                  ),
              },
              {
                title: words.state,
                cell: (row) => (
                  <span class={row.open ? 'chip bad' : 'chip'}>{row.open ? overdueWords.open : overdueWords.done}</span>
                ),
              },
            ]}
          />
        </Panel>
        <Flags flags={flags} filter={filter} />
      </Beside>
    </>
  );
}

export function Overdue() {
  const [days, setDays] = useState(ALL_DAYS);
  const [asked, setAsked] = useState(days);
  const load = useLoad(() => askNode(asked), [asked]);
  useReloadOn(['deadline.', 'account.'], load.reload);
  return (
    <div class="stack">
      <Question onAsk={() => setAsked({ ...days })}>
        <DayFields value={days} onChange={setDays} />
        <AskButton />
      </Question>
      {!load.data && <Head title={overdueWords.title} />}
      <Loaded of={load}>{(answer) => <Missed answer={answer} />}</Loaded>
    </div>
  );
}
