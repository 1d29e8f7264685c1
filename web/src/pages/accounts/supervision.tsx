// For bureau and regulator: how insurers answer at counters, and accounts that are not settled.

import { useState } from 'preact/hooks';
import { api, count, day, hasRole, isKind, today, useInAddress, useLoad, useReloadOn } from '../../core';
import { Dialog, ErrorNote, Head, Loaded, Notice, Panel, Select, Table } from '../../ui';
import { gapWords } from '../audit/access_words';
import { readPages, useInstitutions } from '../audit/parts';
import { Button } from '../desk/claim_list';
import { duration } from '../live/stays';
import { Confirm, monthOptions, months } from './confirm';
import { words } from './words';

type Named = { payer: string; receiver: string; month: string };

function ForReceiver({ named: first, onDone }: { named: Named; onDone: () => void }) {
  const [named, setNamed] = useState(first);
  const institutions = useInstitutions();
  const parties = institutions.data?.filter(({ kinds }) =>
    kinds.some((kind) => ['insurer', 'hospital', 'pharmacy'].includes(kind)),
  );
  const options = [['', words.choose] as const, ...(parties ?? []).map((one) => [one.institution, one.name] as const)];
  const field = (name: keyof Named) => ({
    label: words[name],
    value: named[name],
    onChange: (value: string) => setNamed({ ...named, [name]: value }),
  });
  return (
    <Confirm {...named} onDone={onDone}>
      <p>{words.officerAdvice}</p>
      <ErrorNote error={institutions.error} retry={institutions.reload} />
      <div class="fields">
        <Select {...field('payer')} options={options} />
        <Select {...field('receiver')} options={options} />
        <Select {...field('month')} options={monthOptions().slice(1)} />
      </div>
    </Confirm>
  );
}

async function overdueAccounts() {
  const { pages, isCut } = await readPages((after?: number) => api.get('/v1/audit/overdue', { query: { after } }));
  return { isCut, rows: pages.flatMap((page) => page.deadlines).filter((one) => one.month && one.open) };
}

function OverdueAccounts() {
  const overdue = useLoad(overdueAccounts, []);
  useReloadOn(['account.'], overdue.reload);
  const [named, setNamed] = useState<Named>();
  const [isDone, setDone] = useState(false);
  const isOfficer = isKind('regulator') && hasRole('compliance');
  const begin = ({ insurer = '', reporter = '', month = monthOptions()[1]?.[0] ?? '' }) => {
    setDone(false);
    setNamed({ payer: insurer, receiver: reporter, month });
  };
  const done = () => {
    setNamed(undefined);
    setDone(true);
    overdue.reload();
  };
  const button = isOfficer && (
    <Button class="small" onClick={() => begin({})}>
      {words.forReceiver}
    </Button>
  );
  return (
    <Panel title={words.overdue} aside={button}>
      {isDone && <Notice tone="ok">{words.confirmed}</Notice>}
      {overdue.data?.isCut && <Notice tone="warn">{`${gapWords.title}: ${gapWords.tooLong}`}</Notice>}
      <Loaded of={overdue}>
        {({ rows }) => (
          <Table
            rows={rows}
            rowKey={(row) => row.index}
            empty={words.noOverdue}
            onOpen={isOfficer ? begin : undefined}
            columns={[
              { title: words.month, cell: (row) => row.month },
              { title: words.insurer, cell: (row) => row.insurer_name },
              { title: words.hospital, cell: (row) => row.reporter_name },
              { title: words.dueBy, cell: (row) => day(row.due_ms - 1) },
            ]}
          />
        )}
      </Loaded>
      {named && (
        <Dialog title={words.forReceiver} onClose={() => setNamed(undefined)}>
          <ForReceiver named={named} onDone={done} />
        </Dialog>
      )}
    </Panel>
  );
}

export function Supervision() {
  const [month, setMonth] = useInAddress<string>('month', today().slice(0, 7), months());
  const times = useLoad(() => api.get('/v1/audit/counter', { query: { month } }), [month]);
  return (
    <div class="stack">
      <Head title={words.audit}>
        <Select label={words.month} value={month} onChange={setMonth} options={monthOptions()} />
      </Head>
      <Panel>
        {times.data?.complete === false && <Notice tone="warn">{words.incomplete}</Notice>}
        <Loaded of={times}>
          {({ insurers }) => (
            <Table
              rows={insurers}
              rowKey={(row) => row.insurer}
              empty={words.noClaims}
              columns={[
                { title: words.insurer, cell: (row) => <b>{row.insurer_name}</b> },
                { title: words.settlements, class: 'num', cell: (row) => count(row.settlements) },
                { title: words.atCounter, class: 'num', cell: (row) => count(row.at_counter) },
                {
                  title: words.share,
                  class: 'num strong',
                  cell: (row) => (row.settlements ? `${Math.floor((100 * row.at_counter) / row.settlements)}%` : '–'),
                },
                { title: words.undecided, class: 'num', cell: (row) => count(row.undecided) },
                { title: words.median, class: 'num', cell: (row) => (row.median_ms === null ? '–' : duration(row.median_ms)) },
                {
                  title: words.toPerson,
                  class: 'num',
                  cell: (row) => (row.settlements ? `${Math.floor((100 * row.to_person) / row.settlements)}%` : '–'),
                },
              ]}
            />
          )}
        </Loaded>
      </Panel>
      <p class="small soft">{words.fromBlocks}</p>
      <OverdueAccounts />
    </div>
  );
}
