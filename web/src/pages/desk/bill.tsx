// The bill, and who bears it.

import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { amount, count, currency, inLanguage, listed, money, stayDays, wordFor } from '../../core';
import { Height, Panel } from '../../ui';
import { billFactsText } from './bill_facts';
import { Button } from './claim_list';
import { bearerWords, classWords, words } from './claim_words';
import { correctionWords, kindWords } from './correction_words';
import { listWords } from './list_words';
import { type Look, liabilityMark, type Payout } from './model';

export const FIRST_ITEMS = 12;
const MORE_ITEMS = 200;

type Props = { look: Look; payout?: Payout };
export type Item = Look['bill']['items'][number] & { index: number };

export const itemsOf = (look: Look): Item[] => look.bill.items.map((item, index) => ({ ...item, index }));
const signedFen = ({ amount_fen: fen, returned }: Item) => fen && (returned ? -fen : fen);
const totalOf = ({ bill }: Look) => (bill.invoices.some((one) => one.total_fen === null) ? null : bill.total_fen);
const stated = (fen: number | null) => (fen === null ? words.notStated : amount(fen));
export const itemAmount = (item: Item) => stated(signedFen(item));

function ItemRow({ look, payout, item }: Props & { item: Item }) {
  const question = look.questions.find((one) => one.items.includes(item.index));
  const isOfItem = (entry: { item: number }) => entry.item === item.index;
  const itemClass = payout?.ruling?.item_classes.find(isOfItem)?.class ?? item.class;
  const liability = () => {
    const isUnsigned = !payout || payout === look.selected;
    if (isUnsigned && question?.liability && item.liability)
      return words.either(liabilityMark(look, item.liability), liabilityMark(look, question.liability));
    if (payout?.ruling?.verdict === 'decline' || payout?.ruling?.refused_items.some(isOfItem)) return words.refused;
    const owner = payout?.item_liabilities[item.index] ?? item.liability;
    if (!payout && (question || (!owner && itemClass === 'unknown'))) return words.unclear;
    if (owner) return liabilityMark(look, owner);
    return itemClass === 'A' || itemClass === 'B' ? words.inCatalogue : words.notCovered;
  };
  return (
    <tr class={question && 'doubt'}>
      <td class="soft">{item.index + 1}</td>
      <td title={item.code}>
        {item.name} {(question || !item.name) && <span class="soft mono">{item.code}</span>}
        {look.bill.invoices.length > 1 && (
          <div class="soft small">
            {words.invoice} {look.bill.invoices[item.invoice]?.number}
          </div>
        )}
      </td>
      <td>{wordFor(classWords, itemClass)}</td>
      <td class="num">{itemAmount(item)}</td>
      <td>{liability()}</td>
    </tr>
  );
}

const SumRow = ({ title, fen, look }: { title: string; fen: number | null; look: string }) => (
  <tr class={look}>
    <td />
    <td colSpan={2}>{title}</td>
    <td class="num">{stated(fen)}</td>
    <td />
  </tr>
);

function Sums({ look }: Props) {
  const { invoices, has_payment_split, basic_insurance_fen } = look.bill;
  const items = itemsOf(look);
  return (
    <tfoot>
      {invoices.map((one, index) => {
        const sum = items.reduce((all, item) => all + (item.invoice === index ? (signedFen(item) ?? 0) : 0), 0);
        return (
          <>
            {(invoices.length > 1 || look.similar_bills.length > 0) && (
              <SumRow title={`${words.invoice} ${one.number}`} fen={one.total_fen} look="soft" />
            )}
            {sum !== one.total_fen && <SumRow title={words.itemsSum} fen={sum} look="warn" />}
          </>
        );
      })}
      <SumRow title={words.total} fen={totalOf(look)} look="strong" />
      <SumRow title={words.basicPaid} fen={has_payment_split ? -basic_insurance_fen : null} look="soft" />
    </tfoot>
  );
}

/** A line breaks between two facts rather than within one. */
export const Dotted = ({ of, class: look }: { of: ComponentChildren[]; class: string }) => (
  <p class={`desk-dotted ${look}`}>
    {of.filter(Boolean).map((one) => (
      <span>{one}</span>
    ))}
  </p>
);

/** What a bill says about itself beyond items and amounts. */
export const contextOf = ({ kind, handed_in, facts = [] }: Pick<Look['bill'], 'kind' | 'handed_in' | 'facts'>) =>
  [
    kindWords[kind as keyof typeof kindWords],
    handed_in && correctionWords.handedIn,
    ...facts.map((one) => billFactsText([one])),
  ].filter(Boolean);

export const stayText = (bill: Look['bill']) => `${words.stay} ${bill.encounter} · ${stayDays(bill)}`;

export const ItemsHeading = ({ hasLiability = false }) => (
  <thead>
    <tr>
      <th>#</th>
      <th>{words.item}</th>
      <th>{words.itemClass}</th>
      <th class="num">{listWords.amountIn(currency())}</th>
      {hasLiability && <th>{words.liability}</th>}
    </tr>
  </thead>
);

/** The last row, while items are `left`. `onMore` gets the number of items to add. */
export const MoreItems = ({ left, span, onMore }: { left: number; span: number; onMore: (more: number) => void }) =>
  left > 0 && (
    <tr>
      <td />
      <td colSpan={span}>
        <Button class="plain small" onClick={() => onMore(MORE_ITEMS)}>
          {words.moreItems(left)}
        </Button>
      </td>
    </tr>
  );

export function Bill({ look, payout }: Props) {
  const { bill } = look;
  const [most, setMost] = useState(FIRST_ITEMS);
  const diagnoses = listed([...new Set(bill.diagnoses.map((code, i) => `${code} ${bill.diagnosis_names[i] ?? ''}`.trim()))]);
  const doubted = new Set(look.questions.flatMap((one) => one.items.slice(0, most)));
  const shown = itemsOf(look).filter(({ index }) => index < most || doubted.has(index));
  return (
    <Panel title={words.bill} aside={stayText(bill)}>
      <Dotted
        class="soft small"
        of={[
          bill.bill_version > 1 && correctionWords.version(bill.bill_version),
          ...contextOf(bill),
          bill.interim && correctionWords.interim,
          bill.department,
          diagnoses && `${words.diagnoses} ${diagnoses}`,
          bill.registration && correctionWords.registration(bill.registration.number),
          bill.prescription && correctionWords.prescription(bill.prescription.number),
        ]}
      />
      <table class="desk-bill">
        <ItemsHeading hasLiability />
        <tbody>
          {shown.map((item) => (
            <ItemRow key={item.index} look={look} payout={payout} item={item} />
          ))}
          <MoreItems left={bill.items.length - shown.length} span={4} onMore={(more) => setMost(most + more)} />
        </tbody>
        <Sums look={look} />
      </table>
    </Panel>
  );
}

export function Shares({ look, payout }: Props) {
  const counted = look.product.liabilities.filter((one) => payout?.lines.some((line) => line.liability === one.liability));
  return (
    <Panel
      title={totalOf(look) === null ? words.whoBearsBill : words.whoBears(money(look.bill.total_fen))}
      aside={payout && payout === look.selected && words.asSelected}
      padded
    >
      {payout ? (
        <>
          <div class="desk-bar" aria-hidden="true">
            {payout.shares.map((one) => (
              <i key={one.bearer} data-bearer={one.bearer} style={{ flexGrow: `${one.amount_fen}` }} />
            ))}
          </div>
          <ul class="desk-shares">
            {payout.shares.map((one) => (
              <li key={one.bearer} class={one.bearer === 'insurer' ? 'strong' : ''}>
                <i data-bearer={one.bearer} />
                <span class="grow">{wordFor(bearerWords, one.bearer)}</span>
                {amount(one.amount_fen)}
              </li>
            ))}
          </ul>
          {payout.terms?.map((one) => (
            <p class="small">{inLanguage([one.text_zh, one.text_en])}</p>
          ))}
          <dl class="desk-facts">
            <div>
              <dt>{words.paidBefore}</dt>
              <dd>{amount(payout.paid_before_fen)}</dd>
            </div>
            {counted
              .filter((one) => !one.is_benefit)
              .map((one) => (
                <div key={one.liability}>
                  <dt>{words.deductibleOf(liabilityMark(look, one.liability))}</dt>
                  <dd>
                    {amount(payout.lines.find((line) => line.liability === one.liability)?.deductible_fen ?? one.deductible_fen)}
                  </dd>
                </div>
              ))}
          </dl>
        </>
      ) : (
        <p class="soft">{words.selectFirst}</p>
      )}
      <p class="small soft">
        <Height of={look.access_height}>{words.accessNote(count(look.access_height))}</Height>
      </p>
    </Panel>
  );
}
