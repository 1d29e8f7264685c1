// Parts of the screens before and after a report.

import type { ComponentChildren } from 'preact';
import { amount, inLanguage, type PostAnswer, stayDays, wordFor } from '../../core';
import { Head, Notice, Panel } from '../../ui';
import { LargeSum } from '../person/parts';
import { settleWords } from './settle_words';
import { masked, NextPerson } from './visit';
import { problemWords, words } from './words';

/** `report`: of a selected file, how it relates to the reported bill. */
export type Bill = PostAnswer<'/v1/stays/{id}/payers'>['bill'] & { report?: string };
type Fault = PostAnswer<'/v1/counter/preview'>['faults'][number];
export type Step = { name: string; note?: string; state?: 'done' | 'open' };

/** docs/spec/bills.md, Problems. */
const WAITING = ['items_total_mismatch', 'invoice_without_total', 'payment_parts_mismatch'];
/** The faults of a preview that the check of a file names too. */
const NAMED = [...WAITING, 'class_unknown', 'payment_split_missing'];
const PAID_TWICE = [
  'second_stay',
  'invoices_overlap',
  'invoice_of_other_person',
  'number_of_other_person',
  'given_to_other_person',
];
const OUTDATED = ['earlier_version', 'order_unknown', 'invoice_reversed', 'interim_after_final', 'from_backup', 'bill_missing'];
const WITH_AMOUNT = ['items_total_mismatch', 'payment_parts_mismatch', 'base_cost_item_added'];

export const isRepeated = (bill?: Bill) => bill?.report === 'repeated';
export const numberTitle = (bill: Bill) => (bill.kind === 'outpatient' ? words.visitNumber : words.stayNumber);
export const fundsOf = (bill: Bill) => bill.basic_pool_fen + bill.serious_illness_fen + bill.aid_fen;

/** What the patient pays the hospital. */
export const AmountDue = ({ bill }: { bill: Bill }) =>
  bill.has_payment_split ? (
    <LargeSum fen={Math.max(0, bill.total_fen - fundsOf(bill))} />
  ) : (
    <Notice tone="warn">{words.dueUnknown}</Notice>
  );

export type Line = { name: string; why?: string; state?: string; tone?: string; sum?: string; part?: string };

/** Tables of these lines have the same columns, so that they align. */
export const Lines = ({ of }: { of: Line[] }) => (
  <tbody>
    {of.map(({ name, why, state, tone = 'ok', sum, part }) => (
      <tr data-part={part}>
        <td>
          <b class={part && 'counter-key'}>{name}</b>
        </td>
        <td class="soft">{why}</td>
        <td class={`strong ${tone}`}>{state}</td>
        <td class="num">{sum}</td>
      </tr>
    ))}
  </tbody>
);

type Finding = { where: string; what: string; waits: boolean; fen?: number; harm?: string };

/** `found`: by a preview, which also knows the products. */
export function faultsOf(bill: Bill, isDecided = false, found: Fault[] = []): Finding[] {
  const ofItems = bill.items_without_class.map(({ item, name, amount_fen }) => ({
    where: words.item(item + 1, name),
    what: `${words.hasNoClass}\n${isDecided ? words.classNotNeeded : words.classMayBeAsked}`,
    waits: true,
    fen: amount_fen,
  }));
  // Without a split, its own line below says the same.
  const problems = bill.problems.filter((text) => bill.has_payment_split || !text.startsWith('payment_parts_mismatch'));
  const ofBill = problems.map((text) => {
    const [code = '', detail] = text.split(' ');
    return {
      where: words.bill,
      what: wordFor(problemWords, code),
      waits: WAITING.includes(code),
      fen: WITH_AMOUNT.includes(code) ? Number(detail) : undefined,
    };
  });
  const ofSplit = bill.has_payment_split ? [] : [{ where: words.funds, what: words.hasNoSplit, waits: true, fen: undefined }];
  const further = found
    .filter(({ code }) => !NAMED.includes(code))
    .map((one) => ({
      where: words.bill,
      what: inLanguage([one.text_zh, one.text]),
      waits: true,
      harm: PAID_TWICE.includes(one.code) ? words.mayPayTwice : OUTDATED.includes(one.code) ? words.mayBeOutdated : undefined,
    }));
  return [...ofSplit, ...ofBill, ...ofItems, ...further];
}

export function Faults({ bill, isDecided, found }: { bill: Bill; isDecided?: boolean; found?: Fault[] }) {
  const delay = isDecided ? { state: words.cleared } : { state: words.mayWait, tone: 'warn' };
  const faults = faultsOf(bill, isDecided, found).map(({ where, what, waits, fen, harm }) => ({
    name: where,
    why: what,
    sum: fen === undefined ? '' : amount(fen),
    ...(waits ? delay : { state: words.onlyNote, tone: 'soft' }),
    ...(harm && { state: harm, tone: 'bad' }),
  }));
  return (
    <Panel title={words.billCheck} aside={words.checkSummary(bill.items, faults.length)} padded={faults.length === 0}>
      {faults.length === 0 ? (
        <p class="ok">{words.noFaults}</p>
      ) : (
        <table class="counter-payers">
          <Lines of={faults} />
        </table>
      )}
    </Panel>
  );
}

/** What the hospital's risk rules found. */
export const Warnings = ({ of }: { of: Fault[] }) =>
  of.length === 0 ? null : (
    <div class="no-print">
      <Panel title={words.riskWarnings} aside={words.warningsNote} padded>
        {of.map((one) => (
          <p class="warn">{inLanguage([one.text_zh, one.text])}</p>
        ))}
      </Panel>
    </div>
  );

export const BillNames = ({ bill }: { bill: Bill }) => (
  <p class="soft">
    {bill.patient_name && (
      <>
        <b>{bill.patient_name}</b>
        {' · '}
      </>
    )}
    {masked(bill.person)} ·{' '}
    <span class="nowrap">
      {numberTitle(bill)} <span class="mono">{bill.number}</span>
    </span>{' '}
    · <span class="nowrap">{stayDays(bill)}</span>
  </p>
);

export function BillHead({ title, bill, steps }: { title: ComponentChildren; bill?: Bill; steps: Step[] }) {
  return (
    <>
      <div class="counter-head">
        <Head title={isRepeated(bill) ? settleWords.repeated : title}>
          <NextPerson />
        </Head>
        {bill && <BillNames bill={bill} />}
      </div>
      {!isRepeated(bill) && (
        <ol class="counter-steps no-print">
          {steps.map(({ name, note, state }) => (
            <li key={name} data-state={state} aria-current={state === 'open' ? 'step' : undefined}>
              <b>{name}</b>
              <span class="small soft">{note}</span>
            </li>
          ))}
        </ol>
      )}
    </>
  );
}

export const NoStay = () => (
  <Head title={words.stays}>
    <NextPerson />
  </Head>
);
