// What came of a reported stay, and who bears its bill.

import { useContext } from 'preact/hooks';
import {
  amount,
  api,
  day,
  dayTime,
  type GetAnswer,
  hasRole,
  language,
  link,
  listed,
  type PostAnswer,
  pause,
  route,
  timeOfDay,
  useLoad,
  useReloadOn,
  wordFor,
} from '../../core';
import { claimStateWords, Height, Loaded, NodeText, Notice, Panel, PrintButton } from '../../ui';
import { useCurrent } from '../person/current';
import { progressWords } from '../person/words';
import { regionWords } from '../regions/words';
import { AmountDue, BillHead, Faults, faultsOf, fundsOf, NoStay, type Step } from './bill';
import { EnterClasses } from './papers';
import { settleWords } from './settle_words';
import { Settlement } from './settlement';
import { Bar, PayerTable, type Share, sumsOf, unbroken } from './shares';
import { ShownOnce } from './shown_once';
import { Visit } from './visit';
import { outcomeWords, waitWords, words } from './words';

type Progress = GetAnswer<'/v1/stays/{id}'>;
type Details = Awaited<ReturnType<typeof detailsOf>>;
type Answer = PostAnswer<'/v1/stays/{id}/payers'>;
type Claim = Answer['claims'][number] & Partial<Details>;
type Payers = Omit<Answer, 'claims'> & { claims: Claim[] };

const PROGRAM_LOOKS = 8;
const LOOK_EVERY_MS = 200;

const isSettled = ({ state }: { state: string }) => state === 'paid' || state === 'closed';
const isDecided = (claim: { state: string }) => claim.state === 'decided' || isSettled(claim);
const insuredFen = ({ claims }: Payers) => claims.reduce((sum, one) => sum + (one.payable_fen ?? 0), 0);
const ownFen = (stay: Payers) => Math.max(0, stay.bill.total_fen - fundsOf(stay.bill) - insuredFen(stay));

export function waitText(stay: Progress) {
  if (stay.waits_for !== 'consent') return wordFor(waitWords, stay.waits_for);
  if (withdrawnFrom(stay).length > 0) return words.consentForStay;
  return stay.claims.length > 0 ? words.furtherConsent : waitWords.consent;
}
export const withdrawnFrom = ({ withdrawn_from, claims }: Progress) =>
  [...new Set(withdrawn_from)].filter((name) => !claims.some((one) => one.insurer_name === name));

function headline(stay: Payers): string {
  const { claims, outcome } = stay;
  if (stay.reversed) return settleWords.reversed;
  if (stay.sent_to != null) return regionWords.sentTo(stay.sent_to);
  if (claims.length === 0) {
    if (withdrawnFrom(stay).length > 0) return words.withdrawn;
    return outcome === 'invited' ? words.needsConsent : words.noClaimFiled;
  }
  const open = claims.filter((one) => !isDecided(one)).length;
  if (open > 0) return words.undecided(open);
  if (claims.some((one) => one.payable_fen === undefined)) return words.sumInLetter;
  if (insuredFen(stay)) return words.insurersPay(unbroken(insuredFen(stay)));
  if (withdrawnFrom(stay).length > 0) return words.withdrawn;
  return stay.waits_for === 'consent' ? words.needsConsent : words.insurersPayNothing;
}

function stepsOf(stay: Payers): Step[] {
  const { bill, claims, outcome, reported_ms } = stay;
  const stepTime = (ms: number) => (day(ms) === day(reported_ms) ? timeOfDay(ms) : dayTime(ms).slice(5));
  const lastTime = (step: 'filed_ms' | 'decided_ms' | 'paid_ms') => {
    const times = claims.map((one) => one[step] ?? 0);
    return times.length > 0 && times.every(Boolean) ? stepTime(Math.max(...times)) : undefined;
  };
  const counted = (name: string, done: number, isDue: boolean, time?: string): Step => {
    if (claims.length === 0) return { name };
    if (done === claims.length) return { name, note: time ?? words.someOf(done, done), state: 'done' };
    return { name, note: words.someOf(done, claims.length), state: isDue ? 'open' : undefined };
  };
  const unfiled =
    withdrawnFrom(stay).length > 0 && claims.length === 0 ? claimStateWords.withdrawn : wordFor(outcomeWords, outcome);
  return [
    { name: words.billCheck, note: words.faultCount(faultsOf(bill).length), state: 'done' },
    { name: words.stepReport, note: `${day(reported_ms).slice(5)} ${timeOfDay(reported_ms)}`, state: 'done' },
    { name: words.stepClaim, note: lastTime('filed_ms') ?? unfiled, state: claims.length ? 'done' : 'open' },
    counted(words.stepDecision, claims.filter(isDecided).length, true, lastTime('decided_ms')),
    counted(words.stepPayment, claims.filter(isSettled).length, claims.every(isDecided), lastTime('paid_ms')),
  ];
}

function insurersShare(claim: Claim, at: number): Share {
  const { insurer_name: name, payable_fen: fen, state } = claim;
  const isPaid = isSettled(claim) && Boolean(fen);
  const paysNothing = isDecided(claim) && fen === 0;
  const progress = paysNothing ? words.reasonInLetter : wordFor(progressWords, state);
  return {
    name,
    fen,
    part: isDecided(claim) ? `insurer-${at % 2}` : 'open',
    why: [claim.product?.[language.value], progress].filter(Boolean).join('\n'),
    state: paysNothing ? words.noPayout : isPaid ? words.paid : wordFor(claimStateWords, state),
    tone: isPaid ? 'ok' : isDecided(claim) ? 'soft' : 'warn',
    sum: fen !== undefined ? amount(fen) : isDecided(claim) ? words.seeLetter : words.notKnown,
  };
}

function privateShares(stay: Payers): Share[] {
  const fen = ownFen(stay);
  const sum = stay.bill.has_payment_split && stay.sent_to == null ? amount(fen) : words.notKnown;
  return [...stay.claims.map(insurersShare), { name: words.patient, part: 'own', fen, sum, why: words.theRest }];
}

function Result({ stay, remark }: { stay: Payers; remark?: string }) {
  const { bill, claims } = stay;
  const { serve } = useContext(Visit);
  const isFinal =
    stay.sent_to == null &&
    claims.every((one) => isDecided(one) && one.payable_fen !== undefined) &&
    !['consent', 'insurer'].includes(stay.waits_for);
  const withdrawn = withdrawnFrom(stay);
  const waiting = claims.filter(({ state }) => state === 'waiting_paper').map(({ claim }) => claim);
  return (
    <>
      <BillHead title={headline(stay)} bill={bill} steps={stepsOf(stay).slice(0, stay.sent_to == null ? undefined : 2)} />
      {stay.corrected_too_late && <Notice tone="warn">{words.wasCorrectedLate}</Notice>}
      {withdrawn.length > 0 && <Notice tone="warn">{words.withdrawnFrom(listed(withdrawn))}</Notice>}
      {stay.waits_for !== 'nothing' && (withdrawn.length === 0 || stay.outcome === 'invited') && (
        <Notice>{words.filedLater(waitText(stay), day(stay.lapses_ms))}</Notice>
      )}
      {remark && (
        <Notice>
          <NodeText of={remark} />
        </Notice>
      )}
      <div class="counter-columns">
        {bill.has_payment_split && stay.sent_to == null && (
          <Bar {...sumsOf(bill)} shares={privateShares(stay)} aside={<PrintButton />} />
        )}
        <div class="stack">
          <PayerTable bill={bill} {...sumsOf(bill)} shares={privateShares(stay)} />
          {waiting.length > 0 && bill.items_without_class.length > 0 && (
            <EnterClasses items={bill.items_without_class} claims={waiting} />
          )}
          <Faults bill={bill} isDecided={isFinal && claims.length > 0} />
        </div>
        <Panel title={words.openAmount} padded>
          <div>
            <AmountDue bill={bill} />
            <dl class="counter-sums">
              <dt class="counter-key" data-part="insurer-0">
                {words.insurersShare}
              </dt>
              <dd>{isFinal || insuredFen(stay) ? amount(insuredFen(stay)) : words.notKnown}</dd>
              <dt class="counter-key" data-part="own">
                {isFinal ? words.patientBears : words.patientBearsAtMost}
              </dt>
              <dd>{bill.has_payment_split ? amount(ownFen(stay)) : words.notKnown}</dd>
            </dl>
          </div>
          <p class="small soft">
            {words.askDataOfficer} {!isFinal && words.updatesItself}
          </p>
          <button type="button" class="button main" onClick={() => serve(bill.person)}>
            {words.serve}
          </button>
          <p class="small soft">
            <Height of={stay.access_height}>{words.recordedIn(stay.access_height)}</Height>
          </p>
        </Panel>
      </div>
    </>
  );
}

/** Times and the product's name, which record no access. A claim does not say which version of the product it is under. */
async function detailsOf({ claim: id }: { claim: string }) {
  const [{ filed_ms, product }, { steps }] = await Promise.all([
    api.get('/v1/claims/{id}', { path: { id } }),
    api.get('/v1/claims/{id}/timeline', { path: { id } }),
  ]);
  const { versions } = (await api.get('/v1/products/{id}', { path: { id: product } })).published;
  const name = versions[0]?.name;
  return { claim: id, filed_ms, ...steps, product: versions.every((one) => one.name?.zh === name?.zh) ? name : null };
}

/** States are free to ask for. Amounts are an access, so they are read again only after a new decision. */
function Opened({ progress, remark }: { progress: Progress; remark?: string }) {
  const decided = progress.claims.filter(isDecided).map(({ claim }) => claim);
  const payers = useCurrent(() => api.post('/v1/stays/{id}/payers', { path: { id: progress.id } }), decided.join(), [
    progress.reported_ms,
  ]);
  const details = useCurrent(() => Promise.all(progress.claims.map(detailsOf)), JSON.stringify(progress.claims));
  const claims = progress.claims.map((one) => {
    const isIt = ({ claim }: { claim: string }) => claim === one.claim;
    return { ...details.data?.find(isIt), ...payers.data?.claims.find(isIt), ...one };
  });
  return <Loaded of={payers}>{(stay) => <Result remark={remark} stay={{ ...stay, ...progress, claims }} />}</Loaded>;
}

/** Programs decide within a second. Waiting for them saves a second entry in the patient's list of accesses. */
async function afterPrograms(id: string): Promise<Progress> {
  for (let look = 1; ; ++look) {
    const stay = await api.get('/v1/stays/{id}', { path: { id } });
    if (look === PROGRAM_LOOKS || !stay.claims.some(({ state }) => ['filed', 'opened', 'decided'].includes(state))) return stay;
    await pause(LOOK_EVERY_MS);
  }
}

/** The page without its stay, but with the list's tab. */
export const listAddress = () => link(route.value.page, { state: route.value.query.get('state') ?? '' });

export const StayOnce = ({ id }: { id: string }) => (
  <ShownOnce list={listAddress()}>
    <Stay id={id} />
  </ShownOnce>
);

function Reported({ id, remark }: { id: string; remark?: string }) {
  const progress = useLoad(() => afterPrograms(id), [id]);
  useReloadOn(['stay.', 'claim.'], progress.reload);
  return (
    <>
      {progress.error && !progress.data && <NoStay />}
      <Loaded of={progress}>{(found) => <Opened remark={remark} progress={found} />}</Loaded>
    </>
  );
}

export const maySettle = () => hasRole('data_officer');

/** `id`: of the stay, its bill or one of its claims. */
export const Stay = (props: { id: string; remark?: string }) =>
  maySettle() ? <Settlement {...props} /> : <Reported {...props} />;
