// One product's summary, loss ratios and triangle.

import { amount, type GetAnswer, money, useInAddress } from '../../core';
import { Panel, Table, Tabs } from '../../ui';
import { words } from './words';

type ProductMonth = NonNullable<GetAnswer<'/v1/finance/report'>['report']>['products'][number];

const SUMS = ['paid_in_month_fen', 'paid_fen', 'payable_fen', 'pending_fen', 'overpaid_fen'] as const;
const WHOLE = 1_000_000;
const MONTHS_DRAWN = 12;

const percent = (ppm: number | null) => (ppm === null ? '–' : `${(Math.round(ppm / 100) / 100).toFixed(2)}%`);

export const Summary = ({ product }: { product: ProductMonth }) => (
  <Panel title={words.summary()}>
    <Table
      rows={[{ ...product, institution: '', name: words.all, share_ppm: WHOLE }, ...product.insurers]}
      rowKey={(row) => row.institution}
      empty=""
      columns={[
        { title: words.insurer, cell: (row) => (row.institution ? row.name : <b>{row.name}</b>) },
        { title: words.share, class: 'num', cell: (row) => percent(row.share_ppm) },
        ...SUMS.map((sum) => ({
          title: words[sum],
          class: 'num',
          cell: (row: Record<typeof sum, number>) => amount(row[sum]),
        })),
      ]}
    />
  </Panel>
);

/** A bar for each month's end. The scale reaches 100 % at least, so that a low ratio looks low. */
function RatioBars({ months }: { months: ProductMonth['years'][number]['months'] }) {
  const top = Math.max(WHOLE, ...months.map((one) => one.loss_ratio_ppm ?? 0));
  return (
    <ol class="finance-bars">
      {months.map(({ month, loss_ratio_ppm: ppm }) => (
        <li key={month}>
          <span class="soft">{month}</span>
          <span class="finance-track">
            <i class={(ppm ?? 0) > WHOLE ? 'above' : ''} style={{ width: `${(100 * (ppm ?? 0)) / top}%` }} />
          </span>
          <span class="num">{percent(ppm)}</span>
        </li>
      ))}
    </ol>
  );
}

export const LossRatios = ({ product }: { product: ProductMonth }) => (
  <Panel title={words.lossRatio} padded>
    <div class="finance-years">
      {product.years.map((one) => (
        <div key={one.year}>
          <h3>{words.coverYear(one.year)}</h3>
          {one.earned_fen === null ? (
            <p>{words.noPremium}</p>
          ) : (
            <p>
              <b class="finance-ratio">{percent(one.loss_ratio_ppm)}</b> {words.earned(money(one.earned_fen))}
            </p>
          )}
          <RatioBars months={one.months.slice(-MONTHS_DRAWN)} />
        </div>
      ))}
    </div>
    <p class="small soft">{words.formula}</p>
  </Panel>
);

export function Triangle({ product: { triangle } }: { product: ProductMonth }) {
  const [kind, setKind] = useInAddress('triangle', 'paid', ['paid', 'incurred'] as const);
  const options = [
    ['paid', words.paid],
    ['incurred', words.incurred],
  ] as const;
  return (
    <Panel title={words.triangle()} aside={<Tabs value={kind} onChange={setKind} options={options} />}>
      {triangle[0] ? (
        // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard scrolls it
        <section class="finance-triangle" tabIndex={0} aria-label={words.triangle()}>
          <table>
            <thead>
              <tr>
                <th scope="col">{words.discharge}</th>
                {triangle[0].paid_fen.map((_, later) => (
                  <th scope="col">{words.later(later)}</th>
                ))}
              </tr>
            </thead>
            <tbody>
              {triangle.map((row) => (
                <tr key={row.month}>
                  <th scope="row">{row.month}</th>
                  {row[`${kind}_fen`].map((fen) => (
                    <td>{amount(fen)}</td>
                  ))}
                </tr>
              ))}
            </tbody>
          </table>
        </section>
      ) : (
        <p class="empty">{words.noAmounts}</p>
      )}
    </Panel>
  );
}
