// What the own staff did in the name of persons. It has persons' numbers, so each look is recorded.

import { useState } from 'preact/hooks';
import { api, fits, useKept, useLoad, wordFor } from '../../core';
import { Checkbox, common, Head, Id, Loaded, Panel, SearchField, Select, Table, TextField } from '../../ui';
import { chainWord, gapWords } from './access_words';
import { employeeWords } from './employee_words';
import { Gaps } from './gaps';
import { actionWords, staffWords } from './list_words';
import {
  AskButton,
  Beside,
  ClaimLink,
  DayFields,
  type Days,
  explained,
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

export const ofEmployee = <T,>(answer: Promise<T>) =>
  answer.catch(explained('bad_argument', employeeWords.several)).catch(explained('not_found', employeeWords.unknown));

type Asked = { days: Days; employee: string; action: string; refused: boolean };

async function askNode({ days, employee, action, refused }: Asked) {
  const query = {
    ...periodOf(days),
    employee: employee.trim() || undefined,
    action: action || undefined,
    refused: refused ? (1 as const) : undefined,
  };
  const { first, pages, isCut } = await ofEmployee(
    readPages((after?: number) => api.get('/v1/audit/staff', { query: { after, ...query } })),
  );
  return {
    ...first,
    isCut,
    filter: { employee, action, refused },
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
    evidence
      .replace(/^form (.*)/, staffWords.form)
      .replace(/^list of (\d+) persons$/, staffWords.agreedList)
      .replace(/^no reason$/, staffWords.noReason)
      .replace(/^reason: /, staffWords.statedReason)
  ) : (
    <b class="bad">
      {words.refused} · {chainWord('reason', code)}
    </b>
  );
}

export const StaffTable = ({ rows, empty }: { rows: Entry[]; empty: string }) => (
  <Panel>
    <Table<Entry>
      rows={rows}
      rowKey={(row) => row.place}
      empty={empty}
      columns={[
        timeColumn(),
        { title: words.member, cell: (row) => row.member_name ?? (/^0+$/.test(row.member) ? '–' : <Id of={row.member} />) },
        { title: staffWords.action, cell: (row) => wordFor(actionWords, row.action) },
        { title: words.about, class: 'audit-long', cell: subjectOf },
        { title: staffWords.evidence, class: 'audit-long', cell: proofOf },
      ]}
    />
  </Panel>
);

function Entries({ answer }: { answer: Answer }) {
  const [typed, setTyped] = useState('');
  const { employee, action, refused } = answer.filter;
  const note = [employee, action && wordFor(actionWords, action), refused && employeeWords.onlyRefused, periodText(answer)];
  const rows = answer.entries.filter((one) =>
    fits(typed, one.member, one.member_name, one.about, one.evidence, wordFor(actionWords, one.action)),
  );
  return (
    <>
      <Head
        title={words.entries(staffWords.title, answer.entries.length, answer.isCut)}
        note={note.filter(Boolean).join(' · ')}
      />
      <Beside side={<Recorded height={answer.access_height} />}>
        <Gaps answer={answer} also={[answer.isCut && gapWords.tooLong]} />
        <SearchField label={staffWords.search} onSearch={setTyped} />
        <Filtered by={typed} />
        <StaffTable rows={rows} empty={typed ? words.noMatch : words.noEntry} />
      </Beside>
    </>
  );
}

export function StaffLog() {
  const [form, setForm] = useKept<Asked>('audit/staff', {
    days: usualDays().thisMonth,
    employee: '',
    action: '',
    refused: false,
  });
  const actions: [string, string][] = [['', common.all], ...Object.entries(actionWords)];
  const [asked, setAsked] = useState<Asked>();
  const load = useLoad(asked ? () => askNode(asked) : null, [asked]);
  return (
    <div class="stack">
      <Question onAsk={() => load.loading || setAsked({ ...form })}>
        <DayFields value={form.days} onChange={(days) => setForm({ ...form, days })} />
        <TextField label={employeeWords.employee} value={form.employee} onChange={(employee) => setForm({ ...form, employee })} />
        <Select
          label={staffWords.action}
          options={actions}
          value={form.action}
          onChange={(action) => setForm({ ...form, action })}
        />
        <Checkbox label={employeeWords.onlyRefused} value={form.refused} onChange={(refused) => setForm({ ...form, refused })} />
        <AskButton />
      </Question>
      {!load.data && <Head title={staffWords.question} note={words.willBeRecorded} />}
      <Loaded of={load}>{(answer) => <Entries answer={answer} />}</Loaded>
    </div>
  );
}
