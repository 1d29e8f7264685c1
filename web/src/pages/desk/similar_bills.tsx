// The person's other bills that this one may repeat or overlap.

import { Fragment } from 'preact';
import { useState } from 'preact/hooks';
import { amount, defineWords, listed, plural, wordFor } from '../../core';
import { claimStateWords, Id, NodeText, Notice, Panel } from '../../ui';
import { Dotted, FIRST_ITEMS, ItemsHeading, itemAmount, MoreItems, stayText } from './bill';
import { classWords, words } from './claim_words';
import type { Look } from './model';

type Similar = Look['similar_bills'][number];

const similarWords = defineWords({
  otherBill: ['疑似重复的另一份账单', 'The other bill'],
  commonDays: (n: number) => [`重叠 ${n} 天`, `${plural(n, 'day')} in common`],
  notOpened: ['无法调阅另一份账单：', 'The other bill cannot be opened:'],
});

const signWords = defineWords({
  overlap: ['就诊时间重叠', 'the stays overlap'],
  invoice_number: ['票据号码相同', 'the same invoice number'],
  items_and_time: ['同一时间，费用明细相同', 'the same items at the same time'],
  items_and_number: ['住院号和费用明细相同', 'the same items and stay number'],
  total_and_day: ['同日且金额相同', 'an equal total on a common day'],
});

function OtherBill({ other, bill }: { other: Similar; bill: Look['bill'] }) {
  const [most, setMost] = useState(FIRST_ITEMS);
  const claim = other.claim && (
    <>
      {words.claim} <Id of={other.claim} />
    </>
  );
  return (
    <Panel title={similarWords.otherBill} aside={stayText(bill)}>
      <Dotted
        class="soft small"
        of={[
          other.reporter_name,
          claim,
          other.state && wordFor(claimStateWords, other.state),
          bill.diagnoses.length > 0 && `${words.diagnoses} ${listed(bill.diagnoses)}`,
          ...(other.signs ?? []).map((sign) => wordFor(signWords, sign)),
          similarWords.commonDays(other.common_days ?? 0),
        ]}
      />
      <table class="desk-bill">
        <ItemsHeading />
        <tbody>
          {bill.items.slice(0, most).map((item, index) => (
            <tr>
              <td class="soft">{index + 1}</td>
              <td title={item.code}>{item.name || item.code}</td>
              <td>{wordFor(classWords, item.class)}</td>
              <td class="num">{itemAmount({ ...item, index })}</td>
            </tr>
          ))}
          <MoreItems left={bill.items.length - most} span={3} onMore={(more) => setMost(most + more)} />
        </tbody>
        <tfoot>
          {bill.invoices.map((one) => (
            <tr class="strong">
              <td />
              <td colSpan={2}>{`${words.invoice} ${one.number}`}</td>
              <td class="num">{one.total_fen === null ? words.notStated : amount(one.total_fen)}</td>
            </tr>
          ))}
        </tfoot>
      </table>
    </Panel>
  );
}

/** Needs the first answer of a look: the later ones do not open the other bills again. */
export const SimilarBills = ({ look }: { look: Look }) => (
  <>
    {look.similar_bills.map((other) => (
      <Fragment key={other.claim}>
        {other.bill && <OtherBill other={other} bill={other.bill} />}
        {other.obstacle && (
          <Notice tone="warn">
            {similarWords.notOpened} <NodeText of={other.obstacle.message} code={other.obstacle.code} />
          </Notice>
        )}
      </Fragment>
    ))}
  </>
);
