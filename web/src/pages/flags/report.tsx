// The flags of a month as figures and bars, or as the tables behind them.

import type { ComponentChildren } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { amount, api, count, type GetAnswer, isKind, listed, money, today, useLoad } from '../../core';
import { type Column, Empty, Loaded, Notice, Panel, Table, Tabs, TextField } from '../../ui';
import { ruleName, staffName, stateWords, words } from './words';

type Answer = GetAnswer<'/v1/risk/report'>;
type Counts = Answer['total'];
type Row = Counts & { key: string; name: string; not_checked?: number };
type Group = { title: string; column: string; rows: Row[] };
type Part = 'confirmed' | 'unfounded' | 'open' | 'saved_fen';
type View = 'charts' | 'tables';

const STATES = ['confirmed', 'unfounded', 'open'] as const;
const BARS_MAX = 8;

const shareOf = ({ confirmed_percent }: Counts) => (confirmed_percent === null ? '–' : `${confirmed_percent}%`);
const ruleRows = (report: Answer): Row[] => report.by_rule.map((one) => ({ ...one, key: one.rule, name: ruleName(one.rule) }));

function groupsOf(report: Answer): Group[] {
  const members = report.by_member.map((one) => ({ ...one, key: one.member ?? '', name: staffName(one.name, one.member) }));
  return [
    { title: words.byRule, column: words.rule, rows: ruleRows(report) },
    { title: words.byHospital, column: words.hospital, rows: report.by_hospital.map((one) => ({ ...one, key: one.hospital })) },
    { title: words.byMember, column: words.closedBy, rows: members },
  ].filter((group) => group.rows.length > 0);
}

function Bar({ of, parts, whole }: { of: Counts; parts: readonly Part[]; whole: number }) {
  const label = listed(parts.map((part) => (part === 'saved_fen' ? money(of[part]) : `${stateWords[part]} ${count(of[part])}`)));
  return (
    <span class="flags-bar" role="img" aria-label={label} title={label}>
      {parts.map((part) => of[part] > 0 && <i key={part} data-part={part} style={{ width: `${(100 * of[part]) / whole}%` }} />)}
    </span>
  );
}

const Legend = () => (
  <span class="flags-legend">
    {STATES.map((state) => (
      <span key={state}>
        <i data-part={state} /> {stateWords[state]}
      </span>
    ))}
  </span>
);

function Chart({ title, rows, by }: { title: string; rows: Row[]; by: 'flags' | 'saved_fen' }) {
  const sorted = rows.filter((row) => row[by] > 0).sort((a, b) => b[by] - a[by]);
  const [largest] = sorted;
  if (!largest) return null;
  return (
    <Panel title={title} aside={by === 'flags' ? <Legend /> : words.savedTwice} padded>
      <div class="flags-bars">
        {sorted.slice(0, BARS_MAX).map((row) => (
          <div key={row.key}>
            <span>{row.name}</span>
            <Bar of={row} parts={by === 'flags' ? STATES : [by]} whole={largest[by]} />
            <b class="num">{by === 'flags' ? count(row[by]) : amount(row[by])}</b>
          </div>
        ))}
      </div>
      {sorted.length > BARS_MAX && <p class="small soft">{words.moreRows(sorted.length - BARS_MAX)}</p>}
    </Panel>
  );
}

function CountTable({ title, column, rows }: Group) {
  const figure = (name: string, cell: (row: Row) => string): Column<Row> => ({ title: name, class: 'num', cell });
  const columns: Column<Row>[] = [
    { title: column, cell: (row) => row.name },
    figure(words.flags, (row) => count(row.flags)),
    ...STATES.map((state) => figure(stateWords[state], (row) => count(row[state]))),
    figure(words.share, shareOf),
  ];
  if (isKind('insurer'))
    columns.push(
      figure(words.stops, (row) => count(row.stops)),
      figure(words.saved, (row) => amount(row.saved_fen)),
    );
  if (rows.some((row) => row.not_checked)) columns.push(figure(words.notChecked, (row) => count(row.not_checked ?? 0)));
  return (
    <Panel title={title}>
      <Table rows={rows} rowKey={(row) => row.key} columns={columns} empty="" />
    </Panel>
  );
}

const Figure = ({ name, value, note, children }: { name: string; value: string; note: string; children?: ComponentChildren }) => (
  <div class="panel padded">
    <span class="soft">{name}</span>
    <b>{value}</b>
    {children}
    <span class="small soft">{note}</span>
  </div>
);

function Figures({ total, bills, not_checked, duplicates }: Answer) {
  const closed = total.confirmed + total.unfounded;
  return (
    <div class="flags-figures">
      <Figure name={words.flags} value={count(total.flags)} note={words.ofThem(total.stops, total.open)}>
        <Bar of={total} parts={STATES} whole={total.flags} />
      </Figure>
      <Figure name={words.share} value={shareOf(total)} note={words.ofClosed(total.confirmed, closed)}>
        <Bar of={total} parts={['confirmed', 'unfounded']} whole={closed} />
      </Figure>
      {isKind('insurer') && <Figure name={words.saved} value={money(total.saved_fen)} note={words.savedNote} />}
      {isKind('insurer') && <Figure name={words.bills} value={count(bills)} note={words.billsNote(not_checked, duplicates)} />}
    </div>
  );
}

/** A higher `round` reads the report again. */
export function Report({ round }: { round: number }) {
  const [month, setMonth] = useState(today().slice(0, 7));
  const [view, setView] = useState<View>('charts');
  const load = useLoad(/^2\d{3}-\d\d$/.test(month) ? () => api.get('/v1/risk/report', { query: { month } }) : null, [month]);
  useEffect(() => void (round && load.reload()), [round]);
  return (
    <>
      <div class="row flags-month">
        <h2 class="grow">{words.report}</h2>
        <TextField label={words.month} type="month" value={month} onChange={setMonth} />
        <Tabs<View>
          value={view}
          onChange={setView}
          options={[
            ['charts', words.charts],
            ['tables', words.tables],
          ]}
        />
      </div>
      <Loaded of={load}>
        {(report) => (
          <>
            {report.days_without_blocks[0] && (
              <Notice tone="warn">{words.lacksBlocks(listed(report.days_without_blocks))}</Notice>
            )}
            <Figures {...report} />
            {report.total.flags === 0 && <Empty>{words.quietMonth}</Empty>}
            {view === 'tables' ? (
              groupsOf(report).map((group) => <CountTable key={group.title} {...group} />)
            ) : (
              <div class="flags-charts">
                {groupsOf(report).map((group) => (
                  <Chart key={group.title} {...group} by="flags" />
                ))}
                <Chart title={words.savedByRule} rows={ruleRows(report)} by="saved_fen" />
              </div>
            )}
          </>
        )}
      </Loaded>
    </>
  );
}
