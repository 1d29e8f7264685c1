// The page Flags: what waits for a person, the month's report, and the rules.

import { useState } from 'preact/hooks';
import {
  api,
  day,
  dayTime,
  type GetAnswer,
  go,
  hasRole,
  isKind,
  link,
  refreshCounts,
  useInAddress,
  usePages,
  useReloadOn,
  useWrite,
} from '../../core';
import { type Column, Head, Id, Panel, Table, Tabs, WriteButton, WriteState } from '../../ui';
import { ActChip, type Chosen, CloseButtons, FlagDialog, type Result } from './flag_dialog';
import { Report } from './report';
import { Rules, type RulesInForce } from './rules';
import { ruleName, staffName, stateWords, words } from './words';

type Row = GetAnswer<'/v1/risk/flags'>['flags'][number];
type Shown = 'waiting' | Result;

function About({ row }: { row: Row }) {
  if (row.claim)
    return (
      <>
        {words.claim} <Id of={row.claim} /> <span class="soft">· {row.hospital_name}</span>
      </>
    );
  return (
    <>
      {staffName(row.member_name, row.member)}{' '}
      <span class="soft">· {row.topic === 'staff' ? `${row.day} · ${ruleName(row.rule)}` : row.day}</span>
    </>
  );
}

function stateOf(row: Row) {
  if (row.overdue) return <b class="bad">{words.overdue(day(row.due_ms))}</b>;
  if (row.state === 'open') return words.dueOn(day(row.due_ms));
  return row.awaits_correction
    ? words.awaitsCorrection
    : `${stateWords[row.state]} · ${staffName(row.closed_by_name, row.closed_by)}`;
}

function Actions({ row, choose }: { row: Row; choose: (chosen: Chosen) => void }) {
  if (row.state !== 'open' || !hasRole(row.claim ? 'claims_adjuster' : 'compliance'))
    return (
      <button type="button" class="button small" onClick={() => choose(row)}>
        {words.details}
      </button>
    );
  if (row.act === 'mark') return <CloseButtons flag={row.flag} choose={choose} />;
  return (
    <a class="button small" href={link(`todo/${row.claim}`)}>
      {words.openClaim}
    </a>
  );
}

export function Flags() {
  const [state, setState] = useInAddress<Shown>('state', 'waiting', ['waiting', 'confirmed', 'unfounded']);
  const [rules, setRules] = useState<RulesInForce>();
  const [chosen, setChosen] = useState<Chosen>();
  const [round, setRound] = useState(0);
  const [ran, setRan] = useState({ opened: 0, has_visits: true });
  const write = useWrite();
  const rows = usePages(
    async (page) => {
      const answer = await api.get('/v1/risk/flags', { query: { state, ...page } });
      setRules(answer.rules);
      return { rows: answer.flags, next: answer.next };
    },
    [state],
  );
  useReloadOn(['claim.'], rows.reload);
  const reload = () => {
    rows.reload();
    setRound((before) => before + 1);
  };
  const run = () =>
    write.run(async (client) => {
      setRan(await client.post('/v1/risk/run', {}));
      refreshCounts();
      reload();
    });
  const leave = (isClosed: boolean) => {
    setChosen(undefined);
    if (isClosed) reload();
  };
  const columns: Column<Row>[] = [
    { title: words.kind, cell: (row) => <ActChip {...row} /> },
    { title: words.about, cell: (row) => <About row={row} /> },
    { title: words.opened, cell: (row) => dayTime(row.opened_ms) },
    { title: words.state, cell: stateOf },
    { title: '', cell: (row) => <Actions row={row} choose={setChosen} /> },
  ];
  return (
    <div class="stack">
      <Head title={words.title} note={isKind('insurer') && words.note}>
        <Tabs<Shown>
          value={state}
          onChange={setState}
          options={[
            ['waiting', words.waiting],
            ['confirmed', stateWords.confirmed],
            ['unfounded', stateWords.unfounded],
          ]}
        />
        {hasRole('compliance') && (
          <WriteButton write={write} class="" onClick={run}>
            {words.run}
          </WriteButton>
        )}
      </Head>
      <WriteState
        write={write}
        done={`${words.ran(ran.opened)} ${!ran.has_visits && isKind('hospital') ? words.noVisits : ''}`}
      />
      <Panel>
        <div class="scrolls flags-list">
          <Table
            rows={rows}
            rowKey={(row) => row.flag}
            columns={columns}
            empty={state === 'waiting' ? words.noneWaits : words.none}
            onOpen={(row) => (row.claim ? go(`todo/${row.claim}`) : setChosen(row))}
          />
        </div>
      </Panel>
      {hasRole('compliance') && <Report round={round} />}
      {rules && <Rules inForce={rules} onPublished={setRules} />}
      {chosen && <FlagDialog chosen={chosen} onLeave={leave} />}
    </div>
  );
}
