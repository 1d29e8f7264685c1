import { useEffect, useState } from 'preact/hooks';
import {
  api,
  count,
  download,
  fits,
  go,
  isKind,
  link,
  normalized,
  type PageProps,
  readiness,
  today,
  useKept,
  useLoad,
} from '../../core';
import { type Column, Head, Loaded, Notice, Panel, Select, Table, TextField } from '../../ui';
import { type Answer, csvOf, type Figure, figuresFor, gapsOf, noteOf, numberOf, payoutNote, type Row, textOf } from './figures';
import { words } from './words';

type Query = { from?: string; to?: string; hospital?: string; insurer?: string };
const FIRST_ROWS = 10;
const MONTHS_MAX = 36;
const REFRESH_MS = 30_000;
const COUNTING_MS = 2000;
const byName = new Intl.Collator('zh', { numeric: true });

/** A month without a figure has no column. */
function Trend({ values, texts }: { values: (number | null)[]; texts: string[] }) {
  const most = Math.max(1, ...values.map((value) => value ?? 0));
  if (values.length < 2) return null;
  return (
    <div class="dashboard-trend" role="img" aria-label={texts.join('; ')}>
      {values.map((value, at) =>
        value === null ? <span title={texts[at]} /> : <i title={texts[at]} style={{ height: `${(100 * value) / most}%` }} />,
      )}
    </div>
  );
}

function toneOf(row: Row, figure: Figure) {
  if (numberOf(row, figure) === null) return 'soft';
  return figure === 'overdue' && row.overdue ? 'bad strong' : '';
}

const monthName = ({ name }: Row) => (today().startsWith(name) ? words.soFar(name) : name);

function Tile({ all: { total, months }, figure }: { all: Answer; figure: Figure }) {
  const texts = months.map((row) => `${monthName(row)}: ${textOf(row, figure)}`);
  return (
    <div class="panel dashboard-tile" data-figure={figure}>
      <div>
        <p class="soft">{words[figure]}</p>
        <p class={`dashboard-figure ${toneOf(total, figure)}`}>{textOf(total, figure)}</p>
        <p class="small soft">{noteOf(total, figure)}</p>
      </div>
      <Trend values={months.map((row) => numberOf(row, figure))} texts={texts} />
      {months.length > 1 && <p class="small soft dashboard-recent">{texts.slice(-2).join(' → ')}</p>}
    </div>
  );
}

const columnOf = (figure: Figure): Column<Row> => ({
  title: words[figure],
  class: 'num',
  cell: (row) => (
    <>
      <span class={toneOf(row, figure)}>{textOf(row, figure)}</span>
      {figure === 'payouts' && <p class="small soft">{payoutNote(row)}</p>}
    </>
  ),
});

/** `order` is empty, or a figure after + for ascending or - for descending. Rows without the figure come last. */
function sorted(rows: Row[], order: string) {
  const rank = (row: Row) => {
    if (!order) return [row.overdue, row.refused, row.stays || row.claims || row.insured, true].findIndex(Boolean);
    const value = numberOf(row, order.slice(1) as Figure);
    return value === null ? Number.MAX_SAFE_INTEGER : value * (order.startsWith('-') ? -1 : 1);
  };
  return [...rows].sort((a, b) => rank(a) - rank(b) || byName.compare(a.name, b.name));
}

type InstitutionsProps = { all: Answer; query: Query; kind: 'hospital' | 'insurer'; order: string; search: string };

function Institutions({ all, query, kind, order, search }: InstitutionsProps) {
  const [showsAll, setShowsAll] = useState(false);
  const isHospital = kind === 'hospital';
  const rows = isHospital ? all.hospitals : all.insurers;
  const found = sorted(rows, order).filter((row) => fits(normalized(search), row.name));
  const late = rows.filter((row) => row.overdue).length;
  const shown = showsAll ? found : found.slice(0, Math.max(FIRST_ROWS, late));
  const trend: Column<Row> = {
    title: words.trend,
    cell: ({ claims_by_month: values }) => (
      <Trend values={values} texts={values.map((n, at) => `${all.months[at]?.name}: ${count(n)}`)} />
    ),
  };
  const columns: Column<Row>[] = [
    {
      title: words[kind],
      class: 'dashboard-name',
      cell: (row) => <a href={link('dashboard', { ...query, [kind]: row.institution ?? '' })}>{row.name}</a>,
    },
    ...figuresFor(isHospital || all.hospital_name !== null, !isHospital || all.insurer_name !== null).map(columnOf),
    ...(all.months.length > 1 ? [trend] : []),
  ];
  return (
    <Panel
      title={(isHospital ? words.byHospital : words.byInsurer)(rows.length)}
      aside={!all.counting && words.counts(rows.filter((row) => row.claims).length, late)}
    >
      <Table rows={shown} rowKey={(row) => row.institution ?? ''} empty={words.noMatch} columns={columns} />
      {shown.length < found.length && (
        <div class="list-more">
          <button type="button" class="button small" onClick={() => setShowsAll(true)}>
            {words.showAll(found.length)}
          </button>
        </div>
      )}
    </Panel>
  );
}

function Period({ all: { from, to }, query }: { all: Answer; query: Query }) {
  const [year = 0, month = 0] = today().split('-').map(Number);
  const recent = Array.from({ length: MONTHS_MAX }, (_, back) =>
    new Date(Date.UTC(year, month - 1 - back)).toISOString().slice(0, 7),
  );
  const options = [...new Set([...recent, to, from])].map((one) => [one, one] as const);
  const choose = (first: string, last: string) => go('dashboard', { ...query, from: first, to: last });
  return (
    <>
      <Select label={words.from} value={from} options={options} onChange={(one) => choose(one, one > to ? one : to)} />
      <Select label={words.to} value={to} options={options} onChange={(one) => choose(one < from ? one : from, one)} />
    </>
  );
}

function Figures({ all, query }: { all: Answer; query: Query }) {
  const [order, setOrder] = useKept('dashboard/order', '');
  const [search, setSearch] = useKept('dashboard/search', '');
  const figures = figuresFor(all.hospital_name !== null, all.insurer_name !== null);
  const orders = figures.flatMap((one): [string, string][] => [
    [`-${one}`, words.highest(words[one])],
    [`+${one}`, words.lowest(words[one])],
  ]);
  const months: Column<Row>[] = [
    {
      title: words.month,
      class: 'nowrap',
      cell: (row) => <a href={link('dashboard', { ...query, from: row.name, to: row.name })}>{monthName(row)}</a>,
    },
    ...figures.map(columnOf),
  ];
  const shared = { all, query, order, search };
  return (
    <>
      {gapsOf(all).map((gap) => (
        <Notice key={gap} tone="warn">
          {gap}
        </Notice>
      ))}
      <div class="dashboard-tiles">
        {figures.map((figure) => (
          <Tile key={figure} all={all} figure={figure} />
        ))}
      </div>
      <div class="dashboard-filters">
        <Period all={all} query={query} />
        <Select<string> label={words.order} value={order} onChange={setOrder} options={[['', words.attention], ...orders]} />
        <TextField label={words.search} value={search} onChange={setSearch} />
      </div>
      {all.insurer_name === null && <Institutions kind="insurer" {...shared} />}
      {all.hospital_name === null && <Institutions kind="hospital" {...shared} />}
      <Panel title={words.byMonth}>
        <Table rows={[...all.months].reverse()} rowKey={(row) => row.name} empty={words.unknown} columns={months} />
      </Panel>
      <p class="small soft">{words.about}</p>
    </>
  );
}

export function Dashboard({ route }: PageProps) {
  const inputs = ['from', 'to', 'hospital', 'insurer'].map((name) => route.query.get(name) ?? undefined);
  const [from, to, hospital, insurer] = inputs;
  const query = { from, to, hospital, insurer };
  const load = useLoad(() => api.get('/v1/dashboard', { query }), inputs);
  const all = load.data;
  const isCounting = Boolean(all?.counting || all?.counted_until_ms || all?.insured_until_ms);
  useEffect(() => {
    const refresh = () => !document.hidden && readiness.value !== 'offline' && load.reload();
    const timer = setInterval(refresh, isCounting ? COUNTING_MS : REFRESH_MS);
    return () => clearInterval(timer);
  }, [isCounting, ...inputs]);
  const scope = all ? [all.hospital_name, all.insurer_name, all.from === all.to ? all.to : `${all.from} – ${all.to}`] : [];
  return (
    <div class="dashboard stack">
      <Head title={isKind('medical_insurance', 'regulator') ? words.city : words.own} note={scope.filter(Boolean).join(' · ')}>
        {inputs.some(Boolean) && (
          <a class="button" href={link('dashboard')}>
            {words.reset}
          </a>
        )}
        {all && (
          <button
            type="button"
            class="button"
            onClick={() => download(`dashboard-${all.from}-${all.to}.csv`, csvOf(all), 'text/csv')}
          >
            {words.save}
          </button>
        )}
      </Head>
      <Loaded of={load}>{(answer) => <Figures all={answer} query={query} />}</Loaded>
    </div>
  );
}
