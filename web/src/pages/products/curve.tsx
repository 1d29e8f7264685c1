// The payout curve of a liability. All its points come from the node's engine.

import { currency, listed } from '../../core';
import { Panel } from '../../ui';
import { type Group, nameOf, percent, plain, type Terms } from './data';
import { words } from './words';

const STEPS = [0, 1, 2, 3, 4, 5];

type Point = Terms['curves'][number]['points'][number];

function gridStep(highest: number) {
  const power = 10 ** Math.max(0, Math.floor(Math.log10(highest / 5)));
  return ([1, 2, 5].find((factor) => factor * power * 5 >= highest) ?? 10) * power;
}

const tiersText = (group?: Group) =>
  group ? words.tiers(plain(group.amount), listed(group.tiers.map((tier) => percent(tier.ratio)))) : words.paidInFull;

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

function Chart({ points, isByClaim }: { points: Point[]; isByClaim: boolean }) {
  const right = points.at(-1)?.expense_fen || 1;
  const top = (points.at(-1)?.payout_fen || right) * 1.05;
  const step = gridStep(top);
  const x = (fen: number) => `${(100 * fen) / right}%`;
  const y = (fen: number) => `${100 - (100 * fen) / top}%`;
  const line = points.map((point) => `${(100 * point.expense_fen) / right},${100 - (100 * point.payout_fen) / top}`).join(' ');
  const ticks = STEPS.map((at) => Math.round((right * at) / 5));
  const narrow = (fen: number) => (!fen || ticks.indexOf(fen) % 2 ? '' : 'only-wide');
  // A label that a grid line would cross stands above that line.
  const labelAt = (fen: number) => {
    const rule = Math.ceil(fen / step) * step;
    const gap = (rule - fen) / top;
    return rule <= top && gap > 0.03 && gap < 0.12 ? { y: y(rule), dy: -5 } : { y: y(fen), dy: -11 };
  };
  const told = points.map((point) => words.paysFor(plain(point.expense_fen), plain(point.payout_fen)));
  return (
    <svg role="img" aria-label={told.join('; ')}>
      {STEPS.filter((at) => at * step <= top).map((at) => (
        <g>
          <line class={at ? 'rule' : 'axis'} x2="100%" y1={y(at * step)} y2={y(at * step)} />
          <text text-anchor="end" dx="-10" y={y(at * step)} dy="4">
            {plain(at * step)}
          </text>
        </g>
      ))}
      {ticks.map((fen) => (
        <text class={narrow(fen)} text-anchor="middle" x={x(fen)} y="100%" dy="20">
          {plain(fen)}
        </text>
      ))}
      <text text-anchor="middle" x="50%" y="100%" dy="42">
        {(isByClaim ? words.claimExpense : words.yearExpense)(currency())}
      </text>
      <text dx="-64" dy="-20">
        {words.payoutIn(currency())}
      </text>
      <svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">
        <polygon points={`${line} 100,100`} />
        <polyline points={line} />
      </svg>
      {points.slice(1).map(({ expense_fen: expense, payout_fen: payout }, at) => (
        <g>
          <title>{told[at + 1]}</title>
          <line class="guide" x1={x(expense)} x2={x(expense)} y1={y(payout)} y2="100%" />
          <circle cx={x(expense)} cy={y(payout)} r="3.5" />
          {ticks.includes(expense) && (
            <text class={`value ${narrow(expense)}`} text-anchor="end" x={x(expense)} dx="4" {...labelAt(payout)}>
              {plain(payout)}
            </text>
          )}
        </g>
      ))}
    </svg>
  );
}

export function Curve({ terms, liability }: { terms: Terms; liability: number }) {
  const chosen = terms.values.liabilities.find(({ id }) => id === liability);
  const group = terms.values.groups.find(({ id }) => id === chosen?.group);
  const points = terms.curves.find((curve) => curve.liability === liability)?.points ?? [];
  return (
    <Panel
      title={words.curve}
      aside={
        <span class="legend">
          <LiabilityName of={nameOf(chosen?.name)} />
        </span>
      }
    >
      <div class="curve">
        <Chart points={points} isByClaim={group?.scope === 'claim'} />
      </div>
      {chosen && (
        <p class="footnote">
          <b>{tiersText(group)}</b>
          {words.covers(words[chosen.base])}
          {chosen.covered.length > 0 && words.onlyCodes(rangesText(chosen.covered))}
          {chosen.not_covered.length > 0 && words.exceptCodes(rangesText(chosen.not_covered))}
          {chosen.decider === 'person' ? words.personDecides : words.engineDecides}
        </p>
      )}
    </Panel>
  );
}

export const rangesText = (ranges: Terms['values']['excluded_diagnoses']) =>
  listed(ranges.map(({ first, last }) => (first === last ? first : `${first}–${last}`)));
