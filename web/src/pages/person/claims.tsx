import { useState } from 'preact/hooks';
import {
  amount,
  day,
  dayTime,
  download,
  type GetAnswer,
  language,
  link,
  type PostAnswer,
  shortId,
  timeOfDay,
  useLoad,
  wordFor,
} from '../../core';
import { claimStateWords, Empty, Loaded, Notice, Tabs } from '../../ui';
import { unbroken } from '../counter/shares';
import { productOf } from '../counter/split';
import { useCurrent } from './current';
import { my } from './own_key';
import { canReview, canWithdraw, LargeSum, LetterText } from './parts';
import { RequestButton } from './request';
import { lineWords, progressWords, stepWords, words } from './words';

type Claim = GetAnswer<'/v1/my/claims'>['claims'][number];
type Letter = PostAnswer<'/v1/my/claims/{id}/letter'>;

const toneOf = ({ state }: Claim) => (state === 'waiting_paper' ? 'warn' : 'soft');

const stayOf = ({ reporter_name, filed_ms }: Claim) => (filed_ms ? `${reporter_name} · ${dayTime(filed_ms)}` : '');

function Computation({ letter: { billed_fen, payable_fen, granted_fen, kept_fen = 0, lines } }: { letter: Letter }) {
  if (billed_fen === undefined || payable_fen === undefined) return null;
  return (
    <section class="my-card">
      <h2>{words.computation}</h2>
      <dl>
        <div class="my-line">
          <dt>{words.bill}</dt>
          <dd>{amount(billed_fen)}</dd>
        </div>
        {lines.map(({ what, amount_fen }) => (
          <div key={what} class="my-line">
            <dt>{wordFor(lineWords, what)}</dt>
            <dd>− {amount(amount_fen)}</dd>
          </div>
        ))}
        {granted_fen !== undefined && granted_fen !== payable_fen && (
          <>
            <div class="my-line my-total">
              <dt>{words.granted}</dt>
              <dd>{amount(granted_fen)}</dd>
            </div>
            <div class="my-line">
              <dt>{granted_fen > payable_fen ? words.setOff : words.paidAbove}</dt>
              <dd>
                {granted_fen > payable_fen ? '−' : '+'} {amount(Math.abs(granted_fen - payable_fen))}
              </dd>
            </div>
          </>
        )}
        <div class="my-line my-total">
          <dt>{words.payout}</dt>
          <dd>{amount(payable_fen)}</dd>
        </div>
      </dl>
      {kept_fen > 0 && <Notice tone="warn">{words.overpaid(amount(kept_fen))}</Notice>}
    </section>
  );
}

function Steps({ claim, isPaid }: { claim: Claim; isPaid: boolean }) {
  const received = claim.steps.find(({ operation }) => operation === 'records.receive');
  const steps = claim.steps
    .filter((step) => step === received || step.operation !== 'records.receive')
    .filter(({ operation }) => operation in stepWords);
  // The sum is that of all decisions. Of several settlements, any may be one of nothing.
  const isPayment = isPaid && steps.filter(({ operation }) => operation === 'claims.pay').length === 1;
  if (steps.length === 0) return null;
  const text = (operation: string, at: number) => {
    if (at === 0 && claim.reporter_name) return words.filedBy(claim.reporter_name);
    const next = steps[at + 1]?.operation ?? claim.state;
    if (operation === 'claims.decide' && ['claims.supplement', 'waiting_paper'].includes(next)) return words.askedForPaper;
    if (operation === 'claims.decide' && next === 'in_review') return words.toAdjuster;
    return operation === 'claims.pay' && isPayment ? words.payment : wordFor(stepWords, operation);
  };
  return (
    <section class="my-card">
      <h2>{words.whatHappened}</h2>
      <ol class="my-way">
        {steps.map(({ operation, time_ms }, at) => (
          <li class="my-line">
            <span>{text(operation, at)}</span>
            <time class="soft">{day(time_ms) === day(claim.filed_ms ?? 0) ? timeOfDay(time_ms) : day(time_ms)}</time>
          </li>
        ))}
      </ol>
    </section>
  );
}

/** The newest letter, or the one that the person selects. Number 0 leaves the choice to the insurer: its request for papers. */
function useLetter({ claim: id, decisions, state, steps, letter, letter_here }: Claim) {
  const numbers = state === 'waiting_paper' ? [...decisions, 0] : decisions;
  const [chosen, choose] = useState('');
  const decision = numbers.find((one) => String(one) === chosen) ?? numbers.at(-1);
  const body = { language: language.value, decision: decision || undefined };
  const assessments = steps.filter(({ operation }) => operation === 'claims.decide').length;
  // The insurer records one access an hour for a letter, so the other language adds no entry.
  const ask = () => my.post('/v1/my/claims/{id}/letter', { path: { id }, body });
  const isHere = letter !== 'none' && letter_here;
  const load = useLoad(isHere ? ask : null, [id, assessments, decision, language.value]);
  const options = numbers.map((one, at) => [String(one), words.nthLetter(at + 1)] as const);
  return { load, tabs: isHere && numbers.length > 1 && <Tabs value={String(decision)} onChange={choose} options={options} /> };
}

function OneClaim({ claim, onChange }: { claim: Claim; onChange: () => void }) {
  const id = claim.claim;
  const hasLetter = claim.letter !== 'none';
  // Loading such a letter records its delivery, so the person must see it.
  const [isOwed] = useState(claim.letter === 'waits');
  const { load, tabs } = useLetter(claim);
  const letter = load.data;
  const isHeld =
    load.error?.status === 403 && (claim.in_doubt || claim.steps.some(({ operation }) => operation === 'claims.amend_discharge'));
  const isPaid = ['paid', 'closed'].includes(claim.state) && Boolean(letter?.payable_fen);
  const lastOf = (...operations: string[]) =>
    claim.steps.filter(({ operation }) => operations.includes(operation)).at(-1)?.operation;
  // No payment follows a payout to the hospital.
  const paid = lastOf('claims.decide', 'claims.pay') === 'claims.decide' ? words.paidToHospital : words.paid;
  const isCorrected = ['filed', 'opened'].includes(claim.state) && lastOf('claims.amend');
  const whyNothing = letter?.set_off_fen ? words.allSetOff : words.noPayout;
  const progress = letter?.payable_fen === 0 && canReview(claim) ? whyNothing : wordFor(progressWords, claim.state);
  return (
    <>
      {tabs}
      <div>
        <h1 class="my-quiet">
          {claim.insurer_name}
          {claim.filed_ms && ` · ${day(claim.filed_ms)}`}
        </h1>
        <p class="soft">{productOf(claim)}</p>
        {letter?.payable_fen !== undefined && <LargeSum fen={letter.payable_fen} />}
        <p class={`strong ${isPaid ? 'ok' : toneOf(claim)}`}>{isPaid ? paid : progress}</p>
      </div>
      {(isHeld || (claim.in_doubt && !letter)) && <Notice tone="warn">{words.inDoubt}</Notice>}
      {isCorrected && <Notice>{words.corrected}</Notice>}
      {hasLetter && !claim.letter_here && <Notice>{words.letterElsewhere}</Notice>}
      {!isHeld && <Loaded of={load}>{(found) => <Computation letter={found} />}</Loaded>}
      {Boolean(letter?.more) && <Notice>{words.unreadLetter}</Notice>}
      <Steps claim={claim} isPaid={isPaid} />
      {letter && (
        <details class="my-letter" open={!letter.payable_fen || Boolean(letter.kept_fen) || isOwed || claim.reviews > 0}>
          <summary class="button main">{words.letter}</summary>
          <div class="my-card">
            <LetterText text={letter.letter} />
            <button
              type="button"
              class="button"
              onClick={() => download(`${shortId(id)}-${letter.decision}.txt`, `\uFEFF${letter.letter}`, 'text/plain')}
            >
              {words.saveLetter}
            </button>
          </div>
        </details>
      )}
      {canReview(claim) && (
        <RequestButton
          request="review"
          ids={[id]}
          question={words.reviewQuestion}
          about={[productOf(claim), stayOf(claim)].filter(Boolean).join(' · ')}
          effect={words.reviewEffect}
          onDone={onChange}
        />
      )}
      {canWithdraw(claim) && (
        <RequestButton
          request="withdraw"
          ids={[id]}
          question={words.withdrawQuestion}
          about={[productOf(claim), stayOf(claim)].filter(Boolean).join(' · ')}
          effect={words.withdrawEffect}
          onDone={onChange}
        />
      )}
    </>
  );
}

const stageOf = ({ claim, decisions, steps }: Claim) => `${claim} ${decisions} ${steps.length}`;

/** The list does not wait for the insurers. They record each question, so only a change of a claim repeats it. */
function usePayouts(claims: Claim[]) {
  const stages = claims.filter(canReview).map(stageOf).join();
  const { data } = useLoad(stages ? () => my.get('/v1/my/claims', { query: { amounts: 1 } }) : null, [stages]);
  return (claim: Claim) => {
    const fen = data?.claims.find((one) => stageOf(one) === stageOf(claim))?.payable_fen;
    return (
      fen !== undefined && (
        <p class="strong">
          {words.payout} {unbroken(fen)}
        </p>
      )
    );
  };
}

export function Claims({ revision, id }: { revision: number; id?: string }) {
  const load = useCurrent(() => my.get('/v1/my/claims'), revision);
  const open = load.data?.claims.find(({ claim }) => claim === id);
  const payoutOf = usePayouts(open ? [] : (load.data?.claims ?? []));
  if (open) return <OneClaim key={id} claim={open} onChange={load.reload} />;
  return (
    <>
      <h1>{words.aboutClaims}</h1>
      {load.data?.all_hospitals === false && <p class="soft small">{words.onlyThisHospital}</p>}
      <Loaded of={load}>
        {({ claims }) =>
          claims.length === 0 ? (
            <Empty>{words.noClaims}</Empty>
          ) : (
            <div class="my-list">
              {claims.map((one) => (
                <a key={one.claim} data-row href={link(`my/claims/${one.claim}`)}>
                  <div class="my-line">
                    <b>{one.insurer_name}</b>
                    <span class={`strong ${toneOf(one)}`}>{wordFor(claimStateWords, one.state)} ›</span>
                  </div>
                  <p>{productOf(one)}</p>
                  {payoutOf(one)}
                  <p class="soft small">{stayOf(one) || words.inDoubt}</p>
                </a>
              ))}
            </div>
          )
        }
      </Loaded>
    </>
  );
}
