// What the chain knows about a product: persons, premium and payouts.

import { useState } from 'preact/hooks';
import { amount, api, badInput, count, currency, type GetAnswer, go, type PageProps, readTextFile, useLoad } from '../../core';
import { Empty, ErrorNote, FileButton, Head, Loaded, Notice, Panel, Select, Table } from '../../ui';
import { allProducts, nameOf, percent, rounded, tenthPercent } from './data';
import { parseCount } from './design';
import { figureWords as words } from './figure_words';
import { words as termWords } from './words';

type Statistics = GetAnswer<'/v1/products/{id}/statistics'>;
type Bar = { name: string; persons: number; note?: string };

function Bars({ rows }: { rows: Bar[] }) {
  const most = Math.max(1, ...rows.map((row) => row.persons));
  if (rows.length === 0) return <Empty>{words.noReport}</Empty>;
  return (
    <div class="bars padded">
      {rows.map(({ name, persons, note }) => (
        <p class="a">
          <span>{name === 'other' ? words.other : name}</span>
          <span class="soft small nowrap">{note}</span>
          <i style={{ width: `${(100 * persons) / most}%` }} />
          <span class="num">{count(persons)}</span>
        </p>
      ))}
    </div>
  );
}

/** Lines of a county and its inhabitants. */
async function readPopulation(file: File) {
  const rows = (await readTextFile(file, 1)).split('\n').flatMap((line) => {
    const [, county = '', inhabitants = ''] = /^(.*?)[,;\t](.*)$/.exec(line.replaceAll('"', '')) ?? [];
    const n = parseCount(inhabitants);
    return n ? [[county.trim(), n] as const] : [];
  });
  if (rows.length === 0) throw badInput(words.noPopulation(file.name));
  return new Map(rows);
}

function Counties({ counties }: Statistics) {
  const [file, setFile] = useState<File | null>(null);
  const population = useLoad(file && (() => readPopulation(file)), [file]);
  const rows = counties.map(({ county, persons }) => {
    const inhabitants = population.data?.get(county);
    return { name: county, persons, note: inhabitants ? words.rate(tenthPercent((1e6 * persons) / inhabitants)) : '' };
  });
  return (
    <Panel title={words.byCounty} aside={<FileButton class="small" label={words.selectPopulation} onFile={setFile} />}>
      <ErrorNote error={population.error} />
      <Bars rows={rows} />
    </Panel>
  );
}

function Days({ days }: Statistics) {
  let sum = 0;
  const totals = days.map(({ day, paid, cancelled }) => {
    sum += paid - cancelled;
    return { day, persons: sum };
  });
  // More columns would be thinner than a pixel.
  const step = Math.ceil(totals.length / 120);
  const shown = totals.filter((_, at) => (totals.length - 1 - at) % step === 0);
  const most = Math.max(1, ...shown.map((one) => one.persons));
  const told = (one?: (typeof totals)[number]) => (one ? `${one.day}: ${count(one.persons)}` : '');
  if (days.length === 0) return null;
  return (
    <Panel title={words.byDay} aside={[...new Set([told(totals[0]), told(totals.at(-1))])].join(' → ')} padded>
      <div class="columns" role="img" aria-label={shown.map(told).join('; ')}>
        {shown.map((one) => (
          <i title={told(one)} style={{ height: `${(100 * one.persons) / most}%` }} />
        ))}
      </div>
    </Panel>
  );
}

function Months({ months }: Statistics) {
  const most = Math.max(1, ...months.map((row) => row.amount_fen ?? 0));
  const insurers = [...new Map(months.flatMap((row) => row.parts).map((part) => [part.institution, part])).values()];
  const sumOf = ({ amount_fen: fen, opened_with: last }: Statistics['months'][number]) =>
    fen == null ? <span class="soft">{last ? words.openedWith(last) : words.notOpened}</span> : <b>{amount(fen)}</b>;
  return (
    <Panel title={words.byMonth} aside={currency()}>
      <Table
        rows={months}
        rowKey={(row) => row.month}
        empty={words.noPayouts}
        columns={[
          { title: words.month, class: 'nowrap', cell: (row) => row.month },
          { title: words.claims, class: 'num', cell: (row) => count(row.payouts) },
          { title: words.paid, class: 'num', cell: sumOf },
          ...insurers.map(({ institution, name }) => ({
            title: name,
            class: 'num',
            cell: ({ parts }: Statistics['months'][number]) =>
              parts
                .filter((part) => part.institution === institution)
                .map((part) => [amount(part.amount_fen), <span class="soft small"> {percent(part.share)}</span>]),
          })),
          {
            title: '',
            class: insurers.length ? '' : 'day-bar',
            cell: ({ amount_fen: fen }) =>
              !insurers.length &&
              fen != null &&
              fen > 0 && (
                <div class="share" style={{ width: `${(100 * fen) / most}%` }}>
                  <i />
                </div>
              ),
          },
        ]}
      />
    </Panel>
  );
}

function OfProduct(all: Statistics) {
  const figure = (title: string, text: string) => (
    <div>
      <p class="small soft">{title}</p>
      <p class="figure">{text}</p>
    </div>
  );
  const isPublished = all.months.some((row) => row.amount_fen != null);
  const classes = all.classes.map(({ name, id, version, persons }) => ({
    name: name ? nameOf(name) : String(id),
    note: termWords.versionNumber(version),
    persons,
  }));
  return (
    <>
      <div class="panel totals">
        {figure(termWords.persons, count(all.persons))}
        {figure(termWords.premiumIn(currency()), all.premium_fen == null ? '–' : rounded(all.premium_fen))}
        {figure(termWords.payoutIn(currency()), isPublished ? rounded(all.paid_fen) : words.notOpened)}
        {figure(words.payoutRatio, !isPublished || all.payout_ratio == null ? '–' : tenthPercent(all.payout_ratio))}
      </div>
      {isPublished && all.months.some((row) => !row.opened_with) && <p class="small soft">{words.onlyPublished}</p>}
      {all.persons_not_reported_since && <Notice tone="warn">{words.notReported(all.persons_not_reported_since)}</Notice>}
      {all.payouts_not_opened_since && (
        <Notice tone={all.payouts_wait ? 'accent' : 'warn'}>
          {(all.payouts_wait ? words.payoutsWait : words.payoutsLate)(all.payouts_not_opened_since)}
        </Notice>
      )}
      <div class="policies">
        <Counties {...all} />
        <Panel title={words.byAge} aside={all.not_reported > 0 && words.without(all.not_reported)}>
          <Bars rows={all.age_bands.map(({ age_band, persons }) => ({ name: age_band, persons }))} />
        </Panel>
        <Days {...all} />
        {classes.length > 0 && (
          <Panel title={words.byClass}>
            <Bars rows={classes} />
          </Panel>
        )}
      </div>
      <Months {...all} />
      <p class="small soft">{words.about}</p>
    </>
  );
}

export function Figures({ route }: PageProps) {
  const products = useLoad(allProducts, []);
  const id = route.parts[0] ?? products.data?.[0]?.product;
  const statistics = useLoad(id ? () => api.get('/v1/products/{id}/statistics', { path: { id } }) : null, [id]);
  return (
    <div class="products stack">
      <Head title={termWords.figures} note={statistics.data?.insurer_name} />
      <Loaded of={products}>
        {(all) =>
          all.length ? (
            <Select
              label={termWords.product}
              value={id ?? ''}
              onChange={(chosen) => go(`figures/${chosen}`)}
              options={all.map((one) => [one.product, `${nameOf(one.versions[0]?.name)} · ${one.publisher_name}`])}
            />
          ) : (
            <Panel>
              <Empty>{words.noProducts}</Empty>
            </Panel>
          )
        }
      </Loaded>
      <Loaded of={statistics}>{(all) => <OfProduct {...all} />}</Loaded>
    </div>
  );
}
