// The payout curve of a liability, for one product or for two designs.

import { currency, listed, money } from '../../core';
import { Empty, Panel } from '../../ui';
import { conditionWords, factsIn, rangesText, ratiosText, whenText } from './condition_words';
import { extended, lastCrossing, type Point, payoutAt } from './curve_lines';
import { type Group, nameOf, plain, type Terms } from './data';
import { type Design, fenOf, LETTERS } from './design';
import { words } from './words';

const STEPS = [0, 1, 2, 3, 4, 5];
/** Of the chart's height: two labels that are nearer would overlap. */
const LABEL_ROOM = 0.08;

/** `look` is its class in the CSS; `letter` is empty for a single product. */
type Line = { points: Point[]; look: string; letter: string; legend: string; isMain: boolean };

function gridStep(highest: number) {
  const power = 10 ** Math.max(0, Math.floor(Math.log10(highest / 5)));
  return ([1, 2, 5].find((factor) => factor * power * 5 >= highest) ?? 10) * power;
}

/** "R1" if the name begins with such a mark. */
export const markOf = (name: string) => /^[A-Z]{1,2}\d+(?= )/.exec(name)?.[0] ?? '';

export function LiabilityName({ of }: { of: string }) {
  const rest = of.slice(markOf(of).length).trim();
  return (
    <span>
      <span class="soft">{markOf(of)}</span> {rest.charAt(0).toUpperCase() + rest.slice(1)}
    </span>
  );
}

function Grid({ right, top, scope }: { right: number; top: number; scope: Group['scope'] }) {
  const step = gridStep(top);
  const y = (fen: number) => `${100 - (100 * fen) / top}%`;
  return (
    <>
      {STEPS.filter((at) => at * step <= top).map((at) => (
        <g>
          <line class={at ? 'rule' : 'axis'} x2="100%" y1={y(at * step)} y2={y(at * step)} />
          <text text-anchor="end" dx="-10" y={y(at * step)} dy="4">
            {plain(at * step)}
          </text>
        </g>
      ))}
      {STEPS.map((at) => (
        <text class={!at || at % 2 ? '' : 'only-wide'} text-anchor="middle" x={`${at * 20}%`} y="100%" dy="20">
          {plain(Math.round((right * at) / 5))}
        </text>
      ))}
      <text text-anchor="middle" x="50%" y="100%" dy="42">
        {{ claim: words.claimExpense, policy_year: words.yearExpense, family: words.familyExpense }[scope](currency())}
      </text>
      <text dx="-64" dy="-32">
        {words.payoutIn(currency())}
      </text>
    </>
  );
}

function Chart({ lines, scope, crossing }: { lines: Line[]; scope: Group['scope']; crossing?: number }) {
  const right = lines[0]?.points.at(-1)?.expense_fen || 1;
  const top = (Math.max(...lines.map(({ points }) => payoutAt(points, right))) || right) * 1.05;
  const x = (fen: number) => (100 * fen) / right;
  const y = (fen: number) => 100 - (100 * fen) / top;
  const path = ({ points }: Line) => points.map((point) => `${x(point.expense_fen)},${y(point.payout_fen)}`).join(' ');
  const main = lines.filter((line) => line.isMain);
  const told = ({ points, legend }: Line) =>
    `${legend}: ${listed(points.map((point) => words.paysFor(plain(point.expense_fen), plain(point.payout_fen))))}`;
  // The labels of one expense stand above each other where their points are near.
  const labels = (at: number) => {
    const expense = Math.round((right * at) / 5);
    const paid = main.map((line) => ({ ...line, fen: payoutAt(line.points, expense) })).sort((a, b) => a.fen - b.fen);
    const highest = paid.at(-1)?.fen ?? 0;
    const isNear = highest - (paid[0]?.fen ?? 0) < 2 * LABEL_ROOM * top;
    return (
      <g>
        <line class="guide" x1={`${at * 20}%`} x2={`${at * 20}%`} y1={`${y(highest)}%`} y2="100%" />
        {paid.map(({ look, letter, fen }, index) => (
          <g class={look}>
            <circle cx={`${at * 20}%`} cy={`${y(fen)}%`} r="3.5" />
            <text
              class={at % 2 ? 'value' : 'value only-wide'}
              text-anchor="end"
              x={`${at * 20}%`}
              dx="4"
              y={`${y(isNear ? highest : fen)}%`}
              dy={isNear ? -11 - 16 * index : -11}
            >
              {`${letter} ${plain(fen)}`.trim()}
            </text>
          </g>
        ))}
      </g>
    );
  };
  return (
    <svg role="img" aria-label={lines.map(told).join('; ')}>
      <Grid right={right} top={top} scope={scope} />
      <svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">
        {main.length === 1 && main.map((line) => <polygon points={`${path(line)} 100,100`} />)}
        {lines.map((line) => (
          <polyline class={line.look} points={path(line)} />
        ))}
      </svg>
      {crossing !== undefined && (
        <circle class="crossing" cx={`${x(crossing)}%`} cy={`${y(payoutAt(main[0]?.points ?? [], crossing))}%`} r="3.5" />
      )}
      {STEPS.slice(1).map(labels)}
    </svg>
  );
}

export const groupOf = (file: Design, liability: number) =>
  file.groups.find(({ id }) => id === file.liabilities[liability - 1]?.group);

/** The curves of one product for a class: the usual one, and that of pre-existing diseases. */
function linesOf(terms: Terms, liability: number, premiumClass: number, letter: string) {
  const file: Design = JSON.parse(terms.file);
  const group = groupOf(file, liability);
  const ofClass = terms.classes.find(({ id }) => id === premiumClass);
  const own = file.classes?.find(({ id }) => id === premiumClass);
  const ofCase = group?.cases?.find(({ when }) => factsIn(when).length === 1 && when?.class?.includes(premiumClass));
  const deductible =
    ofCase?.deductible ?? own?.deductibles?.find((one) => one.group === group?.id)?.amount ?? group?.tiers?.[0]?.above;
  const ratios = ofCase?.ratios ?? group?.tiers?.map((tier) => tier.ratio);
  const tiers = ratios ? words.tiers(plain(fenOf(deductible) ?? 0), ratiosText(ratios)) : words.paidInFull;
  const look = letter === 'B' ? 'b' : 'a';
  const line = (curves: Terms['curves'] = [], legend: string, isMain: boolean) =>
    curves
      .filter((curve) => curve.liability === liability)
      .map(({ points, limit_fen: limit }) => ({
        points,
        limit,
        letter,
        isMain,
        look: isMain ? look : `${look} thin`,
        legend: words.legend(letter, legend),
      }));
  return [...line(ofClass?.curves, tiers, true), ...line(ofClass?.pre_existing_curves, words.preExisting, false)];
}

function Covers({ terms, liability }: { terms: Terms; liability: number }) {
  const chosen = terms.values.liabilities.find(({ id }) => id === liability);
  if (!chosen) return null;
  const isBenefit = terms.benefits.some((one) => one.liability === liability);
  const file: Design = JSON.parse(terms.file);
  const when = file.liabilities[liability - 1]?.when;
  const isPartial = groupOf(file, liability)?.cases || file.sublimits?.some((one) => one.liabilities.includes(liability));
  return (
    <>
      <LiabilityName of={nameOf(chosen.name)} />
      {!isBenefit && words.covers(words[chosen.base])}
      {chosen.covered.length > 0 && words.onlyCodes(rangesText(chosen.covered))}
      {chosen.not_covered.length > 0 && words.exceptCodes(rangesText(chosen.not_covered))}
      {when && conditionWords.onlyIf(whenText(file, when))}
      {chosen.decider === 'person' ? words.personDecides : words.engineDecides}
      {isPartial && <span class="soft"> {conditionWords.aboutCurve}</span>}
    </>
  );
}

/** The number that a liability of the first design has in the other, where it may be moved or renamed; 0 if that lacks it. */
function counterpart({ values: { liabilities: own } }: Terms, liability: number, { values: { liabilities: others } }: Terms) {
  const named = (all: typeof own, one?: (typeof own)[number]) =>
    all.filter(({ name }) => name.zh === one?.name.zh && name.en === one?.name.en);
  const same = named(others, own[liability - 1]).map(({ id }) => id);
  if (same.length) return same.includes(liability) ? liability : (same[0] ?? 0);
  return named(own, others[liability - 1]).length ? 0 : liability;
}

/** `liability` is a number of the design `shown`. */
type CurveProps = { designs: Terms[]; shown?: number; liability: number; premiumClass: number };

export function Curve({ designs, shown = 0, liability, premiumClass }: CurveProps) {
  const first = designs[shown] ?? designs[0];
  const numberIn = (terms: Terms) => counterpart(first ?? terms, liability, terms);
  const letterOf = (at: number) => (designs.length > 1 ? (LETTERS[at] ?? '') : '');
  const found = designs.flatMap((terms, at) => linesOf(terms, numberIn(terms), premiumClass, letterOf(at)));
  const right = Math.max(...found.map(({ points }) => points.at(-1)?.expense_fen ?? 0));
  const lines = found.map((line) => ({ ...line, points: extended(line.points, right, line.limit) }));
  const [a, b] = lines.filter((line) => line.isMain);
  const crossing = a && b && lastCrossing(a.points, b.points);
  const group = first?.values.groups.find(({ id }) => id === first.values.liabilities[liability - 1]?.group);
  const benefits = designs.flatMap((terms, at) =>
    terms.benefits
      .filter((one) => one.liability === numberIn(terms))
      .map((one) => words.legend(letterOf(at), words.benefitText(money(one.amount_fen), one.per === 'day', one.days_of_stay))),
  );
  return (
    <Panel
      title={words.curve}
      aside={
        <span class="legends">
          {lines.map(({ look, legend }) => (
            <span class={`legend ${look}`}>{legend}</span>
          ))}
        </span>
      }
    >
      {a ? (
        <div class="curve">
          <Chart lines={lines} scope={group?.scope ?? 'policy_year'} crossing={crossing?.expense} />
        </div>
      ) : (
        <div class="grow">
          <Empty>{benefits.join(' ') || words.notInClass}</Empty>
        </div>
      )}
      <p class="footnote">
        {crossing && <b>{words.paysMore(plain(crossing.expense), letterOf(crossing.higher))}</b>}
        {first && <Covers terms={first} liability={liability} />}
      </p>
    </Panel>
  );
}
