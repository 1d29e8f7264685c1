// What the own staff did in the name of persons. It has persons' numbers, so each look is recorded.

import { useState } from 'preact/hooks';
import { api, fits, useLoad, wordFor } from '../../core';
import { Head, Id, Loaded, Panel, SearchField, Table } from '../../ui';
import { chainWord, gapWords } from './access_words';
import { Gaps } from './gaps';
import { actionWords, staffWords } from './list_words';
import {
  AskButton,
  Beside,
  ClaimLink,
  DayFields,
  type Days,
  Filtered,
  periodOf,
  periodText,
  Question,
  Recorded,
  readPages,
  timeColumn,
  usualDays,
} from './parts';
import { words } from './words';

async function askNode(days: Days) {
  const { first, pages, isCut } = await readPages((after?: number) =>
    api.get('/v1/audit/staff', { query: { after, ...periodOf(days) } }),
  );
  return {
    ...first,
    isCut,
    entries: pages
      .flatMap((page) => page.entries)
      .map((entry, place) => ({ ...entry, place }))
      .reverse(),
  };
}
type Answer = Awaited<ReturnType<typeof askNode>>;
type Entry = Answer['entries'][number];

function subjectOf({ action, about }: Entry) {
  if (!/^[0-9a-f]{64,66}$/.test(about)) return about;
  return /claim|letter/.test(action) ? <ClaimLink id={about} /> : <Id of={about} plain />;
}

function proofOf({ evidence }: Entry) {
  const [, code] = /^REFUSED:? ?(.*)/.exec(evidence) ?? [];
  return code === undefined ? (
    evidence.replace(/^form (.*)/, staffWords.form).replace(/^list of (\d+) persons$/, staffWords.agreedList)
  ) : (
    <b class="bad">
      {words.refused} · {chainWord('reason', code)}
    </b>
  );
}

function Entries({ answer }: { answer: Answer }) {
  const [typed, setTyped] = useState('');
  const rows = answer.entries.filter((one) =>
    fits(typed, one.member, one.member_name, one.about, one.evidence, wordFor(actionWords, one.action)),
  );
  return (
    <>
      <Head title={words.entries(staffWords.title, answer.entries.length, answer.isCut)} note={periodText(answer)} />
      <Beside side={<Recorded height={answer.access_height} />}>
        <Gaps answer={answer} also={[answer.isCut && gapWords.tooLong]} />
        <SearchField label={staffWords.search} onSearch={setTyped} />
        <Filtered by={typed} />
        <Panel>
          <Table<Entry>
            rows={rows}
            rowKey={(row) => row.place}
            empty={typed ? words.noMatch : words.noEntry}
            columns={[
              timeColumn(),
              { title: words.member, cell: (row) => row.member_name ?? (/^0+$/.test(row.member) ? '–' : <Id of={row.member} />) },
              { title: staffWords.action, cell: (row) => wordFor(actionWords, row.action) },
              { title: words.about, class: 'audit-long', cell: subjectOf },
              { title: staffWords.evidence, class: 'audit-long', cell: proofOf },
            ]}
          />
        </Panel>
      </Beside>
    </>
  );
}

export function StaffLog() {
  const [days, setDays] = useState(usualDays().thisMonth);
  const [asked, setAsked] = useState<Days>();
  const load = useLoad(asked ? () => askNode(asked) : null, [asked]);
  return (
    <div class="stack">
      <Question onAsk={() => load.loading || setAsked({ ...days })}>
        <DayFields value={days} onChange={setDays} />
        <AskButton />
      </Question>
      {!load.data && <Head title={staffWords.question} note={words.willBeRecorded} />}
      <Loaded of={load}>{(answer) => <Entries answer={answer} />}</Loaded>
    </div>
  );
}
