// What one employee accessed, and which consents the employee attested.

import { useState } from 'preact/hooks';
import { useKept, useLoad } from '../../core';
import { Head, Loaded, Select, TextField } from '../../ui';
import { AccessAnswer } from './access_answer';
import { Acts } from './ask_acted';
import { accessedBy, attestedBy, type EmployeePage } from './employee_accesses';
import { employeeWords } from './employee_words';
import { accessSummary } from './findings';
import { ALL_DAYS, AskButton, DayFields, type Days, periodOf, periodText, Question, type WithTabs } from './parts';
import { StaffTable } from './staff';
import { words } from './words';

type Asked = { employee: string; institution?: string; list: string; days: Days };

async function askNode({ employee, institution, list, days }: Asked) {
  const body = { employee, institution, ...periodOf(days) };
  return list === 'attested' ? { attested: await attestedBy(body) } : { accessed: await accessedBy(body) };
}

const nameOf = ({ employee }: EmployeePage) =>
  `${employee.institution_name} ${employee.member_name ?? ''} ${employee.code.slice(0, 8)}`;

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
      {accessed && (
        <AccessAnswer
          title={accessSummary(accessed)}
          about={nameOf(accessed)}
          answer={accessed}
          says={employeeWords.provesLists}
        />
      )}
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
  const [form, setForm] = useKept<Asked>(`audit/employee/${id}`, { employee: id, list: 'accesses', days: ALL_DAYS });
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
