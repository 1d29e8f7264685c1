// What one employee accessed, and which consents the employee attested.

import { useState } from 'preact/hooks';
import { api, type PostAnswer, useLoad } from '../../core';
import { Head, Loaded, Select, TextField } from '../../ui';
import { AccessAnswer } from './access_answer';
import { Acts } from './ask_acted';
import { employeeWords } from './employee_words';
import { accessSummary } from './findings';
import {
  ALL_DAYS,
  AskButton,
  DayFields,
  type Days,
  explained,
  periodOf,
  periodText,
  Question,
  readPages,
  type WithTabs,
} from './parts';
import { ofEmployee, StaffTable } from './staff';
import { words } from './words';

type Asked = { employee: string; institution?: string; list: string; days: Days };
type Page = Omit<PostAnswer<'/v1/audit/attested'>, 'acts'>;

async function allPages<One extends Page>(ask: (after?: number) => Promise<One>) {
  const { first, pages, isCut } = await ofEmployee(readPages<number, One>(ask)).catch(
    explained('not_authorized', employeeWords.askEmployer),
  );
  const gaps = new Map(pages.flatMap((page) => page.left_out).map((gap) => [JSON.stringify(gap), gap]));
  return {
    pages,
    whole: {
      ...first,
      left_out: [...gaps.values()],
      lacksPages: isCut,
      unattributed: pages.reduce((sum, page) => sum + page.unattributed, 0),
    },
  };
}

async function askNode({ employee, institution, list, days }: Asked) {
  const body = { employee, institution, ...periodOf(days) };
  if (list === 'attested') {
    const { whole, pages } = await allPages((after) => api.post('/v1/audit/attested', { body: { ...body, after } }));
    return { attested: { ...whole, acts: pages.flatMap((page) => page.acts).reverse() } };
  }
  const { whole, pages } = await allPages((after) => api.post('/v1/audit/employee', { body: { ...body, after } }));
  return {
    accessed: {
      ...whole,
      recorded: { height: whole.access_height },
      accesses: pages.flatMap((page) => page.accesses),
      reported: pages.flatMap((page) => page.reported),
      entries: pages
        .flatMap((page) => page.entries)
        .map((entry, place) => ({ ...entry, place }))
        .reverse(),
    },
  };
}

const nameOf = ({ employee }: Page) => `${employee.institution_name} ${employee.member_name ?? ''} ${employee.code.slice(0, 8)}`;

function Answer({ of: { attested, accessed } }: { of: Awaited<ReturnType<typeof askNode>> }) {
  return (
    <>
      {attested && (
        <Head
          title={employeeWords.consents(attested.acts.length, attested.acts.filter((act) => act.revoked_ms).length)}
          note={`${nameOf(attested)} · ${periodText(attested)}`}
        />
      )}
      {attested && <Acts answer={attested} />}
      {accessed && <AccessAnswer title={accessSummary(accessed)} about={nameOf(accessed)} answer={accessed} />}
      {accessed && <p class="soft small">{employeeWords.provesLists}</p>}
      {accessed && accessed.entries.length > 0 && (
        <>
          <h2>{employeeWords.staffLog}</h2>
          <StaffTable rows={accessed.entries} empty={words.noEntry} />
        </>
      )}
    </>
  );
}

/** A link fills in the form. It does not ask, because each question is recorded. */
export function AskEmployee({ tabs, id, employer }: WithTabs & { id: string; employer?: string }) {
  const [form, setForm] = useState<Asked>({ employee: id, list: 'accesses', days: ALL_DAYS });
  const [asked, setAsked] = useState<Asked>();
  const load = useLoad(asked ? () => askNode(asked) : null, [asked]);
  const employee = form.employee.trim();
  const lists: [string, string][] = [
    ['accesses', employeeWords.accesses],
    ['attested', employeeWords.attested],
  ];
  return (
    <>
      <Question
        tabs={tabs}
        onAsk={() => load.loading || setAsked({ ...form, employee, institution: employee === id ? employer : undefined })}
      >
        <TextField
          required
          label={employeeWords.employee}
          value={form.employee}
          onChange={(text) => setForm({ ...form, employee: text })}
        />
        <Select label={words.list} options={lists} value={form.list} onChange={(list) => setForm({ ...form, list })} />
        <DayFields value={form.days} onChange={(days) => setForm({ ...form, days })} />
        <AskButton />
      </Question>
      {!load.data && <Head title={employeeWords.question} note={words.willBeRecorded} />}
      <Loaded of={load}>{(answer) => <Answer of={answer} />}</Loaded>
    </>
  );
}
