import { useEffect, useRef, useState } from 'preact/hooks';
import { api, countsChanged, hasRole, inLanguage, outdatedVersion, useFeed, useLoad, wordFor } from '../../core';
import { claimStateWords, Id, kindWords, Loaded, NodeText, Notice, Panel } from '../../ui';
import { ClaimFlags } from '../flags/claim_flags';
import { Correction, OtherActions, Papers, WaitingActions } from './actions';
import { Bill, Dotted, Shares } from './bill';
import { Button } from './claim_list';
import { signedWords, words } from './claim_words';
import { KeptMoney, Versions } from './corrections';
import { Decide, type OnSigned, proposalWork, SignedProposal, useTrial } from './decide';
import { Decisions, Explanations, Verdict } from './decisions';
import { maySend } from './letters';
import { signingWords } from './list_words';
import { type Claim, type Look, liabilityMark, nameOf, onNewestBill, otherDoubts, stateOfClaim, type Timeline } from './model';
import { PayoutCases } from './payout_cases';
import { SimilarBills } from './similar_bills';
import { Steps } from './steps';

const DOUBTS_SHOWN = 20;

type Facts = { claim: Claim; timeline: Timeline; letterWaits: boolean };
type Signed = Parameters<OnSigned>[0];

const isSettled = ({ state }: Claim) => state === 'paid' || state === 'closed';

function titleOf(claim: Claim, look?: Look, signed?: Signed) {
  if (claim.state !== 'in_review' || look?.state !== 'in_review' || signed) return stateOfClaim(claim);
  const [proposal] = look.proposals;
  const [question] = look.questions;
  if (proposal) return signingWords[proposalWork(proposal)];
  const work = look.review_requested ? kindWords.review_requested : kindWords.decision;
  const doubts = look.questions.filter((one) => one.what !== 'bill').length + otherDoubts(look).length;
  if (doubts > 1) return words.titled(work, words.doubts(doubts));
  if (!question || question.what === 'bill') return work;
  if (question.what === 'history') return words.titled(work, words.historyUnknown);
  if (!question.items.length) return words.titled(work, words.benefitMayBeDue(liabilityMark(look, question.liability)));
  return words.titled(
    work,
    question.liability ? words.mayBelong(question.items.length, liabilityMark(look, question.liability)) : words.classMissing,
  );
}

function Heading({ claim, timeline, letterWaits, look, signed }: Facts & { look?: Look; signed?: Signed }) {
  // Otherwise Tab would pass all cases of the queue before it reaches the claim.
  const title = useRef<HTMLHeadingElement>(null);
  useEffect(() => title.current?.focus(), [signed]);
  const payouts = [...(look?.decisions ?? []), ...(signed ? [signed.payout] : [])].filter((one) => one.outcome === 'payable');
  const paysNothing = payouts.length > 0 && payouts.reduce((sum, one) => sum + one.difference_fen, 0) === 0;
  // The chain closes a claim without waiting for every letter.
  const state = letterWaits && !claim.unpaid ? claimStateWords.paid : titleOf(claim, look, signed);
  const text = isSettled(claim) && paysNothing && !claim.unpaid ? words.nothingPaid : state;
  const id = (
    <>
      {words.claim} <Id of={claim.claim} />
    </>
  );
  return (
    <div>
      <h1 ref={title} tabIndex={-1}>
        {letterWaits ? words.letterWaits(text) : text}
      </h1>
      <Dotted
        class="soft"
        of={[
          look && nameOf(look.product),
          claim.reporter_name,
          id,
          look && [words.insured, look.patient_name, look.bill.person].filter(Boolean).join(' '),
        ]}
      />
      <Steps claim={claim} timeline={timeline} decisions={look && payouts} paysNothing={paysNothing} />
    </div>
  );
}

/** The doubts that no question names, and what keeps this adjuster from deciding. */
function Doubts({ look }: { look: Look }) {
  const { obstacle } = look;
  const others = otherDoubts(look);
  if (obstacle)
    return (
      <Notice tone="warn">
        {obstacle.code === 'not_authorized' ? (
          words.youEnrolled
        ) : (
          <>
            {words.cannotDecide} <NodeText of={obstacle.message} code={obstacle.code} />
          </>
        )}
      </Notice>
    );
  if (!others.length) return null;
  return (
    <Notice tone="warn">
      {others.slice(0, DOUBTS_SHOWN).map((one) => (
        <p class="desk-sentence">{inLanguage([`${one.text_zh}。`, `${one.text_en}.`])}</p>
      ))}
      {others.length > DOUBTS_SHOWN && '…'}
    </Notice>
  );
}

function SignedNow({ look, signed, next }: { look: Look; signed: Signed; next?: string }) {
  return (
    <Panel title={words.youSigned} padded>
      <Verdict look={look} payout={signed.payout} />
      <Notice tone="ok">{wordFor(signedWords, signed.outcome)}</Notice>
      {next && (
        <div>
          <a class="button main" href={next}>
            {words.nextCase}
          </a>
        </div>
      )}
    </Panel>
  );
}

function OpenedClaim({ facts, opened, next, reopen }: { facts: Facts; opened: Look; next?: string; reopen: () => void }) {
  const { claim } = facts;
  const trial = useTrial(opened);
  const { look } = trial;
  const [signed, setSigned] = useState<Signed>();
  const [differs, setDiffers] = useState(false);
  const proposals = differs ? [] : opened.proposals;
  const decided = onNewestBill(look);
  const counted = decided.filter((one) => one.lines.length > 0).at(-1);
  const pending = signed?.payout ?? proposals[0] ?? look.selected;
  const payout = (pending?.ruling?.verdict === 'accept' ? pending : counted) ?? pending ?? decided.at(-1);
  const keptFen = (opened.state !== 'in_review' && decided.at(-1)?.kept_fen) || 0;
  const version = opened.bill.bill_version;
  const shown = { look, payout: payout?.outcome === 'payable' ? payout : undefined };
  const expected = signed?.payout.outcome === 'needs_paper' ? 'waiting_paper' : opened.state;
  const hasChanged = claim.bill_version > version || (signed?.payout.outcome !== 'payable' && claim.state !== expected);
  return (
    <>
      <Heading {...facts} look={opened} signed={signed} />
      <div class="desk-columns">
        <div class="stack">
          {version > 1 && <Versions id={claim.claim} newest={version} isOpen />}
          <Bill {...shown} />
          <SimilarBills look={opened} />
          <Shares {...shown} />
        </div>
        <div class="stack">
          {hasChanged && (
            <Notice tone="warn">
              {words.changed}{' '}
              <Button class="small" onClick={reopen}>
                {words.openAgain}
              </Button>
            </Notice>
          )}
          {look.correction && <Correction look={look} />}
          {keptFen > 0 && (
            <KeptMoney claim={claim} fen={keptFen} hasYearCase={decided.at(-1)?.granted_fen !== undefined} reopen={reopen} />
          )}
          <PayoutCases claim={claim.claim} />
          {!signed && <ClaimFlags flags={opened.flags} onChange={reopen} />}
          {!signed && <Doubts look={look} />}
          {look.papers.length > 0 && <Papers look={look} />}
          {signed ? (
            <SignedNow look={look} signed={signed} next={next} />
          ) : (
            <>
              {proposals.map((one) => (
                <SignedProposal
                  key={one.content_hash}
                  trial={trial}
                  proposal={one}
                  onSigned={setSigned}
                  onDiffer={() => setDiffers(true)}
                />
              ))}
              {!proposals.length && look.verdicts.length > 0 && <Decide trial={trial} onSigned={setSigned} />}
              {differs && (
                <div>
                  <Button class="small" onClick={() => setDiffers(false)}>
                    {words.backToSigned}
                  </Button>
                </div>
              )}
            </>
          )}
          <WaitingActions claim={claim} reopen={reopen} />
          <OtherActions claim={claim} policyNote={look.policy_note} />
          <Decisions id={claim.claim} look={look} reopen={reopen} />
        </div>
      </div>
    </>
  );
}

/** The steps follow the chain. The bill is opened once, and again only at a click, because each look is recorded. */
export function ClaimPage({ id, next }: { id: string; next?: string }) {
  const path = { id };
  const [round, setRound] = useState(0);
  const facts = useLoad(async () => {
    const [claim, timeline] = await Promise.all([
      api.get('/v1/claims/{id}', { path }),
      api.get('/v1/claims/{id}/timeline', { path }),
    ]);
    // No letter is sent in upgrade mode, but the claim is still shown.
    const mayAsk = isSettled(claim) && maySend() && !outdatedVersion.value;
    const letters = mayAsk ? (await api.get('/v1/mailings', { query: { claim: id } })).letters : [];
    return { claim, timeline, letterWaits: letters.some((one) => one.about === 'decision' && !one.printed_ms) };
  }, [round]);
  useFeed((events) => events.some((event) => event.claim === id) && facts.reload());
  useEffect(() => countsChanged.subscribe(facts.reload), [round]);
  const isAdjuster = hasRole('claims_adjuster');
  const look = useLoad(
    isAdjuster && facts.data?.timeline.steps.opened_ms ? () => api.post('/v1/claims/{id}/options', { path }) : null,
    [round],
  );
  const onlyReads = isAdjuster ? look.error?.code === 'upgrade_required' : hasRole('compliance', 'auditor');
  const reopen = () => setRound(round + 1);
  const withoutBill = (known: Facts) => (
    <>
      <Heading {...known} />
      <Loaded of={look}>{() => null}</Loaded>
      {!look.loading && hasRole('claims_adjuster', 'compliance') && <PayoutCases claim={id} />}
      {onlyReads && <Explanations id={id} />}
      {onlyReads && known.claim.bill_version > 1 && <Versions id={id} newest={known.claim.bill_version} />}
      {!look.loading && <WaitingActions claim={known.claim} reopen={reopen} />}
      {!look.loading && <OtherActions claim={known.claim} />}
    </>
  );
  return (
    <div class="stack desk-claim">
      <Loaded of={facts}>
        {(known) =>
          look.data ? <OpenedClaim facts={known} opened={look.data} next={next} reopen={reopen} /> : withoutBill(known)
        }
      </Loaded>
    </div>
  );
}
