// Decisions as the regulator opens them from the escrow.

import { amount, dayTime, language, listed, money, type PostAnswer, shortId, signed, wordFor } from '../../core';
import { Linked, NodeText, Notice, Panel, Table } from '../../ui';
import { reasonTexts } from '../../verify/reasons';
import { billFactsText } from '../desk/bill_facts';
import { checkText, claimWords, rulingWords } from './claim_words';

type Escrow = PostAnswer<'/v1/audit/claims/{id}/escrow'>;
type Recomputed = PostAnswer<'/v1/audit/claims/{id}/recompute'>;
type Decision = Escrow['decisions'][number] & Partial<Recomputed['decisions'][number]>;
export type Opened = { decisions: Decision[]; papers: string[]; recorded?: Escrow['recorded']; bill?: Recomputed['bill'] };

/** docs/spec/formats.md, Opened claim. */
export function openedClaimText(opened: Opened, evidence: string): string {
  const decisions = opened.decisions.filter((one) => one.opening).map((one) => ({ number: one.number, ...one.opening }));
  return `${JSON.stringify({ decisions, evidence, format: 'baolian-opened-claim', version: 1 }, null, 1)}\n`;
}

function OneDecision({ decision }: { decision: Decision }) {
  const { number, payable_fen: paid, billed_fen: billed, adjusters, ruling, holds, withheld, checks = [], lines = [] } = decision;
  if (paid === undefined || billed === undefined) return <Notice tone="warn">{claimWords.sealedToPerson(number)}</Notice>;
  const difference = decision.difference_fen;
  const notRun = (decision.not_run ?? []).map(checkText);
  const agrees = notRun.length ? claimWords.holdsInPart(checks.length, listed(notRun)) : claimWords.holds(checks.length);
  const explanation = decision[`explanation_${language.value}`];
  return (
    <Panel
      title={claimWords.paid(number, money(paid), money(billed))}
      aside={
        <Linked
          text={`${dayTime(decision.decided_ms)} · ${adjusters.length ? claimWords.byAdjusters(listed(adjusters.map(shortId))) : claimWords.byProgram}`}
          ids={adjusters}
        />
      }
    >
      {lines.length > 0 && (
        <Table
          rows={lines}
          rowKey={(row) => lines.indexOf(row)}
          empty=""
          columns={[
            { title: claimWords.invoice, cell: (row) => row.invoice || '–' },
            { title: claimWords.liability, cell: (row) => row.liability },
            { title: claimWords.covered, class: 'num', cell: (row) => amount(row.eligible_fen) },
            { title: claimWords.byTiers, class: 'num', cell: (row) => amount(row.by_tiers_fen) },
            { title: claimWords.payout, class: 'num strong', cell: (row) => amount(row.paid_fen) },
          ]}
        />
      )}
      <div class="audit-card">
        {difference !== paid && <p class="strong">{claimWords.replaces(signed(difference ?? 0), decision.bill_version ?? 1)}</p>}
        {Boolean(decision.kept_fen) && <p>{claimWords.kept(money(decision.kept_fen ?? 0))}</p>}
        {decision.payee === 'hospital' && <p>{claimWords.toHospital}</p>}
        {withheld && withheld !== 'none' && <p>{wordFor(rulingWords, withheld)}</p>}
        {ruling && (
          <p>
            <b>{wordFor(rulingWords, ruling.verdict)}</b> {ruling.reason}
          </p>
        )}
        {ruling?.facts && <p>{claimWords.entered(billFactsText(ruling.facts))}</p>}
        {decision.terms?.map((one) => (
          <p>{one[`text_${language.value}`]}</p>
        ))}
        {decision.reasons?.map(({ code }) => (
          <p>{claimWords.because(reasonTexts(code)[language.value])}</p>
        ))}
        <details open={!holds}>
          <summary class={`strong ${holds ? (notRun.length ? 'warn' : 'ok') : 'bad'}`}>
            {holds ? agrees : claimWords.differs}
          </summary>
          {checks.map((check) => (
            <p key={check.what} class={check.holds ? 'soft' : 'bad strong'}>
              <NodeText of={claimWords.check(check.holds, checkText(check.what))} />
            </p>
          ))}
        </details>
        {decision.recomputed_fen !== undefined && <b>{claimWords.recomputed(money(decision.recomputed_fen))}</b>}
        {explanation && <p class="audit-explanation">{explanation}</p>}
      </div>
    </Panel>
  );
}

export function Decisions({ opened: { decisions } }: { opened: Opened }) {
  if (decisions.length === 0) return <Notice>{claimWords.undecided}</Notice>;
  return (
    <>
      {decisions.map((one) => (
        <OneDecision key={one.number} decision={one} />
      ))}
    </>
  );
}
