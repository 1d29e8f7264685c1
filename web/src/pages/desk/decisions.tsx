// What was decided.

import { useState } from 'preact/hooks';
import { amount, api, count, dayTime, inLanguage, money, signed, useLoad, wordFor } from '../../core';
import { Facts, Height, Loaded, NodeText, Notice, Panel } from '../../ui';
import { ClaimFlags } from '../flags/claim_flags';
import { billFactsText } from './bill_facts';
import { Button } from './claim_list';
import { choiceWords, words } from './claim_words';
import { causeWords, correctionWords } from './correction_words';
import { listWords, paymentWords } from './list_words';
import { type Look, liabilityName, type Payout, replaces } from './model';
import { Lines } from './questions';
import { Repayment } from './repayments';

/** Where the money of a decision goes. */
function Movement({ payout }: { payout: Payout }) {
  const isDifference = replaces(payout);
  const { payable_fen: paid, granted_fen: granted = paid, year_overpayment_fen: ofYear = 0, cause = 'bill' } = payout;
  const elsewhere = paid - granted - payout.kept_fen;
  return (
    <Facts
      rows={[
        [correctionWords.billVersion, payout.bill_version > 1 && payout.bill_version],
        [correctionWords.cause, cause !== 'bill' && wordFor(causeWords, cause)],
        [correctionWords.granted, granted !== paid && amount(granted)],
        [correctionWords.setOff, granted > paid && amount(granted - paid)],
        [correctionWords.paid, granted !== paid && amount(paid)],
        [correctionWords.setOffElsewhere, elsewhere > 0 && amount(elsewhere)],
        [correctionWords.change, isDifference && <b>{signed(payout.difference_fen)}</b>],
        [correctionWords.kept, payout.kept_fen > 0 && <b class="warn">{amount(payout.kept_fen)}</b>],
        [correctionWords.yearOverpaid, ofYear > 0 && amount(ofYear)],
        [
          isDifference ? correctionWords.differenceWith : correctionWords.payee,
          payout.difference_fen !== 0 && cause !== 'repayment_cancelled' && correctionWords[payout.payee],
        ],
      ]}
    />
  );
}

export function Verdict({ look, payout }: { look: Look; payout: Payout & { number?: number } }) {
  const { ruling } = payout;
  const itemName = (item: number) =>
    payout.bill_version === look.bill.bill_version ? look.bill.items[item]?.name : correctionWords.itemNumber(item + 1);
  const isEarlier = (one: Look['decisions'][number]) =>
    one.bill_version === payout.bill_version && one.number < (payout.number ?? Infinity);
  const confirms = ruling?.verdict === 'decline' && look.decisions.some((one) => one.lines.length > 0 && isEarlier(one));
  let title = payout.outcome === 'payable' ? choiceWords.accept : words.askPaper;
  if (ruling?.verdict === 'decline') title = confirms ? words.confirm : words.decline;
  return (
    <>
      <div class="desk-verdict">
        <b>{title}</b>
        <span class="desk-lines">
          <Lines look={look} lines={payout.lines} />
          {ruling?.facts && <span class="small">{words.factsEntered(billFactsText(ruling.facts))}</span>}
          {payout.terms?.map((one) => (
            <span class="soft small">{inLanguage([one.text_zh, one.text_en])}</span>
          ))}
          {ruling?.expenses.map((one) => (
            <span class="small">{words.expenseEntered(liabilityName(look, one.liability), money(one.amount_fen))}</span>
          ))}
          {ruling?.item_classes.map((one) => (
            <span class="small">
              {itemName(one.item)} · {wordFor(choiceWords, one.class)}
            </span>
          ))}
          {ruling?.refused_items.map((one) => (
            <span class="small">
              {itemName(one.item)} · {[...new Set([words.refused, one.reason])].join(' · ')}
            </span>
          ))}
        </span>
        {payout.outcome === 'payable' && (!confirms || replaces(payout)) && (
          <span class="desk-sum">{money(payout.payable_fen)}</span>
        )}
      </div>
      {payout.outcome === 'payable' && <Movement payout={payout} />}
      {ruling && (
        <dl>
          <dt class="small soft">{words.reasonGiven}</dt>
          <dd class="desk-letter">{ruling.reason}</dd>
        </dl>
      )}
    </>
  );
}

const decidedBy = ({ decided_ms, adjusters }: { decided_ms: number; adjusters: string[] }) =>
  `${dayTime(decided_ms)} · ${adjusters.length ? words.byAdjusters(adjusters.length) : words.byProgram}`;

type Numbered = { number: number; outcome: string };

/** The chain also numbers requests for papers and for an adjuster. The letters count only decisions on the payout. */
function titleOf({ number, outcome }: Numbered, all: Numbered[]) {
  if (outcome !== 'payable') return outcome === 'needs_paper' ? words.paperAsked : words.leftToPerson;
  return words.decisionNumber(all.filter((one) => one.outcome === 'payable' && one.number <= number).length);
}

export function Decisions({ id, look, reopen }: { id: string; look: Look; reopen: () => void }) {
  const decisions = look.decisions.filter((one) => one.outcome !== 'needs_person').reverse();
  const isReplaced = ({ number, outcome }: Numbered) =>
    outcome === 'payable' && decisions.some((one) => one.number > number && one.outcome === 'payable' && replaces(one));
  const title = (one: Numbered) => (
    <>
      {titleOf(one, decisions)}
      {isReplaced(one) && [' ', <span class="chip">{correctionWords.replaced}</span>]}
    </>
  );
  return (
    <>
      {decisions.map((one, index) => (
        <Panel key={one.number} title={title(one)} aside={decidedBy(one)} padded>
          <Verdict look={look} payout={one} />
          {one.payment && (
            <p class="small">
              {wordFor(paymentWords, one.payment.state)} {one.payment.reference || <NodeText of={one.payment.reason} />}
            </p>
          )}
          {one.payee === 'person' && one.difference_fen < 0 && (
            <Repayment id={id} decision={one.number} newest={look.decisions.length} reopen={reopen} />
          )}
          <details open={index === 0 && look.state !== 'in_review'}>
            <summary class="soft">{words.explanation}</summary>
            <p class="desk-letter">{inLanguage([one.explanation_zh, one.explanation_en])}</p>
          </details>
        </Panel>
      ))}
    </>
  );
}

/** For compliance officers and auditors, who may not read the bill. */
export function Explanations({ id }: { id: string }) {
  const [isAsked, setAsked] = useState(false);
  const load = useLoad(isAsked ? () => api.get('/v1/claims/{id}/explanation', { path: { id } }) : null, []);
  if (!isAsked)
    return (
      <div>
        <Button class="main" onClick={() => setAsked(true)}>
          {words.showDecisions}
        </Button>
      </div>
    );
  return (
    <Loaded of={load}>
      {({ decisions, access_height, outcome, flags }) => (
        <>
          {outcome === 'denied' && <Notice tone="bad">{words.accessRefused}</Notice>}
          <ClaimFlags flags={flags ?? []} onChange={load.reload} />
          {decisions.map((one) => (
            <Panel key={one.number} title={titleOf(one, decisions)} aside={decidedBy(one)} padded>
              <p class="desk-letter">{inLanguage([one.explanation_zh ?? '', one.explanation_en ?? ''])}</p>
            </Panel>
          ))}
          <p class="small soft">
            {access_height ? <Height of={access_height}>{listWords.accessAt(count(access_height))}</Height> : words.noDecision}
          </p>
        </>
      )}
    </Loaded>
  );
}
