// The tasks of a claim that no decision ends.

import { api, defineWords, hasRole, useLoad, wordFor } from '../../core';
import { Loaded, TaskOfId } from '../../ui';
import { type Case, WITH_OWN_FORM } from './cases';
import { correctionWords } from './correction_words';
import { Recompute } from './overpayments';

const holdWords = defineWords({
  settled_outside: [
    '本年度有差额已线下结清，重新核定可能重复收付，自动核定已暂停。核实后重新核定本年度即可恢复。',
    'A difference of this year was settled outside the network, and could be paid or collected twice. Automatic decisions have stopped until you recompute the year.',
  ],
  paid_outside: [
    '有线下已付款项尚未登记。请在暂停的付款上登记流水号，无法登记的须线下收回，然后将两项金额填 0 重新核定。',
    'Money that you paid outside is not booked. Record its reference on the held order, or get it back if there is no order. Then recompute with both amounts 0.',
  ],
  collected_outside: [
    '有线下已收款项尚未登记。请在多付的理赔上登记退款，无法登记的须线下退还，然后将两项金额填 0 重新核定。',
    'Money that you collected outside is not booked. Book it on the overpaid claim, and return any rest. Then recompute with both amounts 0.',
  ],
  new_policy_year: [
    '再次投保时约定免赔额和限额重新计算，重新核定会将两张保单合并累计，自动核定已暂停。核实后重新核定本年度即可恢复。',
    'A second policy began with new deductibles and limits, but new decisions count both as one year. Automatic decisions have stopped until you recompute the year.',
  ],
  destroyed_bill_underpaid: [
    '有一笔账单已销毁的理赔存在少赔，自动核定已暂停。重新核定不会补付差额：请先复核该案；医院也已销毁账单的，请线下补付。之后再重新核定本年度。',
    'A claim whose bill is destroyed is underpaid, and no recomputation pays it. Have it reviewed, or pay outside the network if its hospital has no bill either. Then recompute the year to resume automatic decisions.',
  ],
  bill_destroyed: [
    '有一笔理赔的账单已销毁，其核定金额与本年度重算结果不符，差额可能在其他理赔中抵扣，自动核定已暂停。核实后重新核定本年度即可恢复。',
    'The year gives another grant to a claim whose bill is destroyed, and other claims could set off the difference. Automatic decisions have stopped until you recompute the year.',
  ],
  sums_carried_over: [
    '后一张保单录有期初累计，重新核定只计入超出原保单当前累计的部分，自动核定已暂停。核实后重新核定本年度即可恢复。',
    'A second policy has opening balances, which count only above the current sums of the first. Automatic decisions have stopped until you recompute the year.',
  ],
});

function adviceFor({ held_by, recompute }: Case) {
  if (held_by) return wordFor(holdWords, held_by);
  return recompute ? correctionWords.recomputeAdvice : undefined;
}

const PayoutCase = ({ of }: { of: Case }) => (
  <TaskOfId id={of.task} advice={adviceFor(of)} needsNote onlyShows={!hasRole('claims_adjuster')}>
    {() => of.recompute && <Recompute policy={of.policy} />}
  </TaskOfId>
);

export function PayoutCases({ claim }: { claim: string }) {
  const cases = useLoad(async () => (await api.get('/v1/cases', { query: { claim } })).cases, [claim]);
  if (cases.loading) return null;
  return (
    <Loaded of={cases}>
      {(all) => all.filter((one) => !WITH_OWN_FORM.includes(one.case)).map((one) => <PayoutCase key={one.task} of={one} />)}
    </Loaded>
  );
}
