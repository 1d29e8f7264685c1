// Payouts that differ from the terms. No decision can correct them, so an adjuster settles them and closes the case.

import { useState } from 'preact/hooks';
import {
  api,
  type Client,
  defineWords,
  type GetAnswer,
  hasRole,
  money,
  refreshCounts,
  useLoad,
  useWrite,
  wordFor,
} from '../../core';
import { Id, Loaded, Panel, TextArea, WriteButton, WriteState } from '../../ui';
import { correctionWords } from './correction_words';
import { workWords } from './list_words';
import { checkedReason } from './model';
import { Recompute } from './overpayments';

type Case = GetAnswer<'/v1/cases'>['cases'][number];

const adviceWords = defineWords({
  overpayment: [
    '本保单年度的实付金额超过应赔金额。本年度以后的赔款会自动抵扣，也可请被保险人退回；结清后本待办自动结束。如不再催收，可直接办结，以后的赔款仍会抵扣。',
    'This policy year has paid more than it grants. Later bills of the year set that off, or the person returns it; the case then ends by itself. Close it if you will not ask for the money. Later bills still set it off.',
  ],
  year_differs: [
    '按本保单年度现有的全部账单重新计算，应赔金额与已赔金额不符。多付的部分会由以后的账单抵扣。结案即视为差额已线下结清，并计入已赔金额。追回多付款之前，请告知顺序在后的保险公司。',
    'The terms give another sum for the current bills of this policy year. Later bills set off an excess. The difference of a closed case counts as settled outside the network. Tell later payers before you collect an excess.',
  ],
  decided_late: [
    '赔付顺序在后的保险公司已先行核定，未扣除本公司应赔的部分。请与该公司线下结算。',
    'A later payer decided first and did not deduct our share. Settle with that insurer outside the network.',
  ],
  earlier_payer_late: [
    '赔付顺序在前的保险公司晚于本公司核定，本公司可能已代其赔付。请向该公司核实其应赔金额。',
    'An earlier payer decided after us, so we may have paid its share. Ask that insurer for the amount.',
  ],
  earlier_payer_kept: [
    '此人的另一份账单更正后有多付款未退回。赔付顺序在前的保险公司可能已用多付款抵扣本账单，本公司因此可能重复赔付。请向该公司核实其应赔金额。',
    'An overpayment remained after another bill of this person was corrected. An earlier payer may have set its part off against this bill, so we may have paid its share. Ask that insurer for the amount.',
  ],
  paid_without_cover: [
    '核定之后保障期间被缩短，这笔赔款涉及已不在保障期内的日期。请核实是否追回。',
    'Cover was shortened after the decision, and this payout rests on days that are no longer covered. Decide whether to ask for it.',
  ],
  cover_ends_in_stay: [
    '入院时仍在保障期内，出院前保障已终止，按条款未予赔付或少赔。如需通融赔付，请线下办理。',
    'The stay began under cover, and the cover ended before the discharge. The terms pay less or nothing. Any further payment is made outside the network.',
  ],
  gap_closed: [
    '补办投保后保障已连续，本案的等待期或既往症认定可能不再成立。请通知被保险人申请复核。',
    'A later enrolment made the cover unbroken, so the waiting period or the pre-existing disease may no longer apply. Tell the person to ask for a review.',
  ],
  second_policy: [
    '原保单提前终止后，同一年度内再次投保，两张保单都有理赔，免赔额和限额各算了一次。请合并核算，差额线下结清。',
    'This policy began in the year of one that ended early, and both have claims. Deductibles and limits were counted for each. Compute them together, and settle the difference outside the network.',
  ],
  paid_duplicate: [
    '账单更正后与该被保险人的另一份账单重复或时间重叠。请与医院核对；如确属重复，请医院冲红。',
    'Since its correction this bill repeats or overlaps another one of the person. Ask the hospital; if it is a copy, the hospital reverses it.',
  ],
  possible_death: [
    '有保险公司登记了身故或提前终止了保障，或医院节点无法排除该情形，被保险人可能已身故。经核实属实的，请先终止本公司保单。',
    'An insurer has recorded a death or ended its cover early, or the hospital cannot rule that out. Check whether the person has died. If so, end your policy first.',
  ],
  duplicate_gone: [
    '本案曾因账单重复被拒赔，而另一份账单现已冲红或更正。请通知被保险人申请复核。',
    'This claim was declined as a duplicate, and the other bill has since been reversed or corrected. Tell the person to ask for a review.',
  ],
  own_stay: [
    '本机构既是就诊医院又是保险人，无人会签，无法在链上理赔。请线下办理。',
    'This institution is both the hospital and the insurer, so nobody can countersign a decision. Settle the stay outside the network.',
  ],
});

const words = defineWords({
  paid: (sum: string) => [`已赔 ${sum}`, `Paid: ${sum}`],
  byTerms: (sum: string) => [`按条款应赔 ${sum}`, `By the terms: ${sum}`],
  tooMuch: (sum: string) => [`多付 ${sum}`, `${sum} too much`],
  tooLittle: (sum: string) => [`少付 ${sum}`, `${sum} too little`],
  stay: ['住院记录', 'Stay'],
  policy: ['保单', 'Policy'],
  result: ['处理结果', 'What came of it'],
  payInFull: ['照常付款并办结', 'Pay in full and close'],
  closed: ['已办结。', 'The case is closed.'],
});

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

function adviceFor(one: Case & { held_by?: string }) {
  if (one.held_by) return wordFor(holdWords, one.held_by);
  return one.recompute ? correctionWords.recomputeAdvice : wordFor(adviceWords, one.case);
}

const isOfPayout = (one: Case) => one.case in adviceWords;

function difference({ paid_fen: paid, by_terms_fen: due }: Case) {
  if (paid === undefined || due === undefined || paid === due) return undefined;
  return paid > due ? words.tooMuch(money(paid - due)) : words.tooLittle(money(due - paid));
}

export function PayoutCase({ of }: { of: Case }) {
  const [reason, setReason] = useState('');
  const write = useWrite();
  const close = async (client: Client, order?: { pay_in_full: true }) => {
    const body = { reason: checkedReason(reason), case: of.case, ...order };
    await client.post('/v1/claims/{id}/close-case', { path: { id: of.claim || of.stay }, body });
    refreshCounts();
  };
  const sum = difference(of);
  return (
    <Panel title={wordFor(workWords, of.case)} aside={sum && <span class="desk-sum warn">{sum}</span>} padded>
      <p>{adviceFor(of)}</p>
      {of.recompute && <Recompute policy={of.policy} />}
      {of.paid_fen !== undefined && (
        <p>
          {words.paid(money(of.paid_fen))}
          {of.by_terms_fen !== undefined && ` · ${words.byTerms(money(of.by_terms_fen))}`}
        </p>
      )}
      {!of.claim && (
        <p>
          {words.stay} <Id of={of.stay} /> · {words.policy} <Id of={of.policy} />
        </p>
      )}
      {hasRole('claims_adjuster') && write.state !== 'done' && (
        <>
          <TextArea label={words.result} rows={2} value={reason} onChange={setReason} />
          <div>
            <WriteButton write={write} class="" onClick={() => write.run((client) => close(client))}>
              {correctionWords.closeCase}
            </WriteButton>
            {write.error?.message.includes('--pay-in-full') && (
              <WriteButton write={write} class="" onClick={() => write.run((client) => close(client, { pay_in_full: true }))}>
                {words.payInFull}
              </WriteButton>
            )}
          </div>
        </>
      )}
      <WriteState write={write} done={words.closed} />
    </Panel>
  );
}

/** Asks for the amounts only if the claim has such a case, because that is recorded. */
export function PayoutCases({ claim }: { claim: string }) {
  const ask = async (amounts?: 1) => (await api.get('/v1/cases', { query: { claim, amounts } })).cases.filter(isOfPayout);
  const cases = useLoad(async () => ((await ask()).length > 0 ? ask(1) : []), [claim]);
  if (cases.loading) return null;
  return <Loaded of={cases}>{(all) => all.map((one) => <PayoutCase key={one.case} of={one} />)}</Loaded>;
}
