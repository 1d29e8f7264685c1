import { useEffect, useRef, useState } from 'preact/hooks';
import { api, countsChanged, hasRole, inLanguage, useFeed, useLoad, wordFor } from '../../core';
import { claimStateWords, Id, Loaded, Notice, Panel } from '../../ui';
import { Correction, OtherActions, Papers, WaitingActions } from './actions';
import { Bill, Shares } from './bill';
import { Button } from './claim_list';
import { signedWords, words } from './claim_words';
import { Decide, type OnSigned, proposalWork, SignedProposal, useTrial } from './decide';
import { Decisions, Explanations, Verdict } from './decisions';
import { workWords } from './list_words';
import { type Claim, type Look, liabilityMark, nameOf, type Timeline } from './model';
import { Steps } from './steps';

const DOUBTS_SHOWN = 20;

type Facts = { claim: Claim; steps: Timeline['steps'] };
type Signed = Parameters<OnSigned>[0];

function titleOf(claim: Claim, look?: Look, signed?: Signed) {
  if (claim.state !== 'in_review' || look?.state !== 'in_review' || signed) return wordFor(claimStateWords, claim.state);
  const [proposal] = look.proposals;
  const [question] = look.questions;
  if (proposal) return workWords[proposalWork(proposal)];
  const work = look.review_requested ? workWords.review_requested : workWords.decision;
  if (!question || question.what === 'bill') return work;
  return words.titled(
    work,
    question.liability ? words.mayBelong(question.items.length, liabilityMark(look, question.liability)) : words.classMissing,
  );
}

function Heading({ claim, steps, look, signed }: Facts & { look?: Look; signed?: Signed }) {
  // Otherwise Tab would pass all cases of the queue before it reaches the claim.
  const title = useRef<HTMLHeadingElement>(null);
  useEffect(() => title.current?.focus(), [signed]);
  const payouts = [...(look?.decisions ?? []), ...(signed ? [signed.payout] : [])].filter((one) => one.outcome === 'payable');
  const paysNothing = payouts.length > 0 && payouts.every((one) => one.payable_fen === 0);
  return (
    <div>
      <h1 ref={title} tabIndex={-1}>
        {paysNothing && claim.state === 'paid' ? words.nothingPaid : titleOf(claim, look, signed)}
      </h1>
      <p class="soft">
        {look && `${nameOf(look.product)} · `}
        {claim.reporter_name} · {look && `${words.insured} ${look.bill.person} · ${words.stay} ${look.bill.encounter} · `}
        <span class="nowrap">
          {words.claim} <Id of={claim.claim} />
        </span>
      </p>
      <Steps claim={claim} steps={steps} paysNothing={paysNothing} />
    </div>
  );
}

/** The doubts that no question names, and what keeps this adjuster from deciding. */
function Doubts({ look: { doubts, questions, obstacle } }: { look: Look }) {
  const asked = questions.some((one) => one.what !== 'bill') ? ['class_unknown', 'liability_by_person'] : [];
  const others = doubts.filter((one) => !asked.includes(one.code));
  if (obstacle)
    return (
      <Notice tone="warn">
        {obstacle.code === 'not_authorized' ? words.youEnrolled : `${words.cannotDecide} ${obstacle.message}`}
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

function OpenedClaim({ claim, steps, opened, next, reopen }: Facts & { opened: Look; next?: string; reopen: () => void }) {
  const trial = useTrial(opened);
  const { look } = trial;
  const [signed, setSigned] = useState<Signed>();
  const [differs, setDiffers] = useState(false);
  const proposals = differs ? [] : opened.proposals;
  const decided = look.decisions.filter((one) => one.outcome === 'payable');
  const counted = decided.filter((one) => one.lines.length > 0).at(-1);
  const payout = counted ?? signed?.payout ?? proposals[0] ?? look.selected ?? decided.at(-1);
  const shown = { look, payout: payout?.outcome === 'payable' ? payout : undefined };
  const expected = signed?.payout.outcome === 'needs_paper' ? 'waiting_paper' : opened.state;
  const hasChanged = signed?.payout.outcome !== 'payable' && claim.state !== expected;
  return (
    <>
      <Heading claim={claim} steps={steps} look={opened} signed={signed} />
      <div class="desk-columns">
        <div class="stack">
          <Bill {...shown} />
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
          <Decisions look={look} />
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
    const [claim, { steps }] = await Promise.all([
      api.get('/v1/claims/{id}', { path }),
      api.get('/v1/claims/{id}/timeline', { path }),
    ]);
    return { claim, steps };
  }, [round]);
  useFeed((events) => events.some((event) => event.claim === id) && facts.reload());
  useEffect(() => countsChanged.subscribe(facts.reload), [round]);
  const isAdjuster = hasRole('claims_adjuster');
  const look = useLoad(isAdjuster && facts.data?.steps.opened_ms ? () => api.post('/v1/claims/{id}/options', { path }) : null, [
    round,
  ]);
  const reopen = () => setRound(round + 1);
  const withoutBill = ({ claim, steps }: Facts) => (
    <>
      <Heading claim={claim} steps={steps} />
      <Loaded of={look}>{() => null}</Loaded>
      {!isAdjuster && hasRole('compliance', 'auditor') && <Explanations id={id} />}
      {!look.loading && <WaitingActions claim={claim} reopen={reopen} />}
      {!look.loading && <OtherActions claim={claim} />}
    </>
  );
  return (
    <div class="stack desk-claim">
      <Loaded of={facts}>
        {(known) => (look.data ? <OpenedClaim {...known} opened={look.data} next={next} reopen={reopen} /> : withoutBill(known))}
      </Loaded>
    </div>
  );
}
