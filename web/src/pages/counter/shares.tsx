// Who bears a bill, as a bar and as a table.

import type { ComponentChildren } from 'preact';
import { amount, money } from '../../core';
import { Panel } from '../../ui';
import { type Bill, fundsOf, type Line, Lines } from './bill';
import { words } from './words';

export type Share = Line & { fen?: number };
/** `shares`: of insurers and the patient. */
type Props = { total: number; funds: number; shares: Share[] };

export const unbroken = (fen: number) => money(fen).replace(' ', '\u00A0');

export function Bar({ total, funds, shares, aside }: Props & { aside?: ComponentChildren }) {
  const shown = [{ name: words.funds, part: 'fund', fen: funds }, ...shares].filter(({ fen }) => fen);
  if (total === 0) return null;
  return (
    <Panel title={words.whoBears(unbroken(total))} aside={aside}>
      <div class="counter-bar">
        {shown.map(({ part, fen }) => (
          <i data-part={part} style={{ flexGrow: fen }} />
        ))}
      </div>
      <ul class="counter-legend">
        {shown.map(({ name, part, state, fen = 0 }: Share) => (
          <li style={{ flexGrow: fen }}>
            <span class="counter-key" data-part={part}>
              {name}
            </span>
            <b>{amount(fen)}</b>
            <span class="small soft">
              {((100 * fen) / total).toFixed(1)}%{part === 'open' && <span class="warn optional"> · {state}</span>}
            </span>
          </li>
        ))}
      </ul>
    </Panel>
  );
}

function fundLines(bill: Bill, funds: number, state?: string): Line[] {
  if (!bill.has_payment_split) return [{ name: words.funds, sum: words.notStated, part: 'fund', why: words.addSplit }];
  return [
    { name: words.basicPool, fen: bill.basic_pool_fen },
    { name: words.seriousIllness, fen: bill.serious_illness_fen },
    { name: words.aid, fen: funds - bill.basic_pool_fen - bill.serious_illness_fen },
  ]
    .filter(({ fen }) => fen > 0)
    .map(({ name, fen }, at) => ({ name, sum: amount(fen), part: 'fund', why: at ? '' : words.asBilled, state }));
}

export function PayerTable({ bill, total, funds, shares, isDraft }: Props & { bill: Bill; isDraft?: boolean }) {
  return (
    <Panel>
      <table class="counter-payers">
        <thead>
          <tr>
            <th>{words.payer}</th>
            <th>{words.remark}</th>
            <th>{words.state}</th>
            <th class="num">{words.amount()}</th>
          </tr>
        </thead>
        <Lines of={[...fundLines(bill, funds, isDraft ? undefined : words.settled), ...shares]} />
        <tfoot>
          <tr>
            <td colSpan={3}>{words.total}</td>
            <td class="num strong">{amount(total)}</td>
          </tr>
        </tfoot>
      </table>
    </Panel>
  );
}

export const sumsOf = (bill: Bill) => ({ total: bill.total_fen, funds: fundsOf(bill) });
