// How often the doctors of each hospital stated an emergency, and their accesses. A hospital sees only its own.

import { useState } from 'preact/hooks';
import { api, count, DAY_MS, day, type GetAnswer, shortId, startOfDay, today, useInAddress, useLoad } from '../../core';
import { Empty, Head, Id, Loaded, Notice, Panel, Select, Table } from '../../ui';
import { monthOptions } from '../accounts/confirm';
import { AccessAnswer } from '../audit/access_answer';
import { emergenciesBy } from '../audit/employee_accesses';
import { periodOf } from '../audit/parts';
import { words } from './words';

type Hospital = GetAnswer<'/v1/audit/emergencies'>['hospitals'][number];
/** Without `doctor`, all of the hospital's. */
type Chosen = { of: Hospital; doctor?: string };

function periodOfMonth(month: string) {
  const from = `${month}-01`;
  const next = `${day(startOfDay(from) + 31 * DAY_MS).slice(0, 7)}-01`;
  return periodOf({ from, to: day(startOfDay(next) - 1) });
}

async function askNode(month: string, { of, doctor }: Chosen) {
  const ask = (employee: string) => emergenciesBy({ employee, institution: of.hospital, ...periodOfMonth(month) });
  const [first = '', ...others] = doctor ? [doctor] : of.members.map((one) => one.member);
  const all = await ask(first);
  for (const other of others) {
    const { accesses, lacksPages } = await ask(other);
    all.accesses = all.accesses.concat(accesses);
    all.lacksPages ||= lacksPages;
  }
  return all;
}

function Listed({ month, chosen, onBack }: { month: string; chosen: Chosen; onBack: () => void }) {
  const load = useLoad(() => askNode(month, chosen), [month, chosen]);
  const about = [chosen.of.hospital_name, chosen.doctor && shortId(chosen.doctor)].filter(Boolean).join(' ');
  return (
    <div class="stack">
      <p class="no-print">
        <button type="button" class="button small" onClick={onBack}>
          {words.backToCounts}
        </button>
      </p>
      {!load.data && <Head title={words.counts} note={about} />}
      <Loaded of={load}>
        {(answer) => (
          <AccessAnswer title={words.listed(answer.accesses.length)} about={about} answer={answer} says={words.provesAll} />
        )}
      </Loaded>
    </div>
  );
}

export function EmergencyCounts() {
  const months = monthOptions();
  const [month, setMonth] = useInAddress(
    'month',
    today().slice(0, 7),
    months.map(([one]) => one),
  );
  const [chosen, setChosen] = useState<Chosen & { month: string }>();
  const counts = useLoad(() => api.get('/v1/audit/emergencies', { query: { month } }), [month, chosen]);
  if (chosen?.month === month) return <Listed month={month} chosen={chosen} onBack={() => setChosen(undefined)} />;
  const listButton = (of: Hospital, doctor?: string) => (
    <button type="button" class="button small" onClick={() => setChosen({ of, doctor, month })}>
      {doctor ? words.list : words.listAll(of.accesses)}
    </button>
  );
  return (
    <div class="stack">
      <Head title={words.counts} note={words.listIsRecorded}>
        <Select label={words.month} value={month} onChange={setMonth} options={months} />
      </Head>
      {counts.data?.complete === false && <Notice tone="warn">{words.lacksBlocks}</Notice>}
      {counts.data?.hospitals.length === 0 && <Empty>{words.noAccesses}</Empty>}
      <Loaded of={counts}>
        {({ hospitals }) =>
          hospitals.map((one) => (
            <Panel key={one.hospital} title={one.hospital_name} aside={listButton(one)}>
              <Table
                rows={one.members}
                rowKey={(row) => row.member}
                empty={words.noAccesses}
                columns={[
                  { title: words.doctor, cell: (row) => <Id of={row.member} /> },
                  { title: words.accesses, class: 'num strong', cell: (row) => count(row.accesses) },
                  { title: words.records, class: 'num', cell: (row) => count(row.records) },
                  { title: '', class: 'num', cell: (row) => listButton(one, row.member) },
                ]}
              />
            </Panel>
          ))
        }
      </Loaded>
    </div>
  );
}
