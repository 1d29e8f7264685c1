// Parts of the screens before and after a report.

import type { ComponentChildren } from 'preact';
import { amount, dayRange, type PostAnswer, wordFor } from '../../core';
import { Head, Panel, Table } from '../../ui';
import { masked, NextPerson } from './visit';
import { problemWords, words } from './words';

export type Bill = PostAnswer<'/v1/stays/{id}/payers'>['bill'];
export type Step = { name: string; note?: string; state?: 'done' | 'open' };

/** docs/fhir-profile.md, Problems. */
const WAITING = ['items_total_mismatch', 'invoice_without_total', 'payment_parts_mismatch'];
const WITH_AMOUNT = ['items_total_mismatch', 'payment_parts_mismatch', 'base_cost_item_added'];

export const fundsOf = (bill: Bill) => bill.basic_pool_fen + bill.serious_illness_fen + bill.aid_fen;

export function faultsOf(bill: Bill) {
  const ofItems = bill.items_without_class.map(({ item, name, amount_fen }) => ({
    where: words.item(item + 1, name),
    what: words.hasNoClass,
    waits: true,
    fen: amount_fen,
  }));
  const ofBill = bill.problems.map((text) => {
    const [code = '', detail] = text.split(' ');
    return {
      where: words.bill,
      what: wordFor(problemWords, code),
      waits: WAITING.includes(code),
      fen: WITH_AMOUNT.includes(code) ? Number(detail) : undefined,
    };
  });
  return [...ofBill, ...ofItems];
}

export function Faults({ bill, isDecided }: { bill: Bill; isDecided?: boolean }) {
  const delay = isDecided ? <b class="ok">{words.cleared}</b> : <b class="warn">{words.mayWait}</b>;
  const faults = faultsOf(bill);
  return (
    <Panel title={words.billCheck} aside={words.itemCount(bill.items)} padded={faults.length === 0}>
      {faults.length === 0 ? (
        <p class="ok">{words.noFaults}</p>
      ) : (
        <Table
          rows={faults}
          rowKey={(row) => faults.indexOf(row)}
          empty=""
          columns={[
            { title: words.where, cell: (row) => <b>{row.where}</b> },
            { title: words.fault, cell: (row) => row.what, class: 'soft' },
            { title: words.effect, cell: (row) => (row.waits ? delay : words.onlyNote) },
            { title: words.amount(), cell: (row) => row.fen !== undefined && amount(row.fen), class: 'num' },
          ]}
        />
      )}
    </Panel>
  );
}

export function BillHead({ title, bill, steps }: { title: ComponentChildren; bill?: Bill; steps: Step[] }) {
  return (
    <>
      <div class="counter-head">
        <Head title={title}>
          <NextPerson />
        </Head>
        {bill && (
          <p class="soft">
            {masked(bill.person)} · {words.stayNumber} <span class="mono">{bill.number}</span> ·{' '}
            <span class="nowrap">{dayRange(bill.admitted, bill.discharged)}</span>
          </p>
        )}
      </div>
      <ol class="counter-steps no-print">
        {steps.map(({ name, note, state }) => (
          <li key={name} data-state={state} aria-current={state === 'open' ? 'step' : undefined}>
            <b>{name}</b>
            <span class="small soft">{note}</span>
          </li>
        ))}
      </ol>
    </>
  );
}
