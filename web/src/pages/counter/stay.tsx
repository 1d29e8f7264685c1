// What came of a reported stay, and who bears its bill.

import { useContext, useLayoutEffect, useState } from 'preact/hooks';
import {
  amount,
  api,
  day,
  dayTime,
  type GetAnswer,
  link,
  money,
  type PostAnswer,
  pause,
  route,
  useLoad,
  useReloadOn,
  wordFor,
} from '../../core';
import { claimStateWords, Head, Loaded, Notice, Panel, PrintButton } from '../../ui';
import { useCurrent } from '../person/current';
import { LargeSum } from '../person/parts';
import { progressWords } from '../person/words';
import { BillHead, Faults, faultsOf, fundsOf, type Step } from './bill';
import { EnterClasses } from './papers';
import { NextPerson, Visit } from './visit';
import { outcomeWords, waitWords, words } from './words';

type Progress = GetAnswer<'/v1/stays/{id}'>;
type Payers = PostAnswer<'/v1/stays/{id}/payers'>;
type Share = { name: string; part: string; fen?: number; why?: string; state?: string };

const PROGRAM_LOOKS = 8;
const LOOK_EVERY_MS = 200;

const isPaid = ({ state }: { state: string }) => state === 'paid' || state === 'closed';
const isDecided = (claim: { state: string }) => claim.state === 'decided' || isPaid(claim);
const insuredFen = ({ claims }: Payers) => claims.reduce((sum, one) => sum + (one.payable_fen ?? 0), 0);
const ownFen = (stay: Payers) => Math.max(0, stay.bill.total_fen - fundsOf(stay.bill) - insuredFen(stay));

function headline({ claims, outcome }: Payers, fen: number): string {
  if (claims.length === 0) return outcome === 'invited' ? words.needsConsent : words.noClaimFiled;
  const open = claims.filter((one) => !isDecided(one)).length;
  if (open > 0) return words.undecided(open);
  return claims.some((one) => one.payable_fen === undefined) ? words.sumInLetter : words.insurersPay(money(fen));
}

function stepsOf({ bill, claims, outcome, reported_ms }: Payers): Step[] {
  const counted = (name: string, done: number, isDue: boolean): Step =>
    claims.length
      ? { name, note: words.someOf(done, claims.length), state: done === claims.length ? 'done' : isDue ? 'open' : undefined }
      : { name };
  return [
    { name: words.billCheck, note: words.faultCount(faultsOf(bill).length), state: 'done' },
    { name: words.stepReport, note: dayTime(reported_ms).slice(5), state: 'done' },
    { name: words.stepClaim, note: wordFor(outcomeWords, outcome), state: claims.length ? 'done' : 'open' },
    counted(words.stepDecision, claims.filter(isDecided).length, true),
    counted(words.stepPayment, claims.filter(isPaid).length, claims.every(isDecided)),
  ];
}

function privateShares(stay: Payers): Share[] {
  const insurers = stay.claims.map((one, at) => ({
    name: one.insurer_name,
    part: isDecided(one) ? `insurer-${at % 2}` : 'open',
    fen: one.payable_fen,
    why: isPaid(one) && one.payable_fen ? words.paidToPerson : wordFor(progressWords, one.state),
    state: wordFor(claimStateWords, one.state),
  }));
  return [...insurers, { name: words.patient, part: 'own', fen: ownFen(stay), why: words.theRest }];
}

function Bar({ stay }: { stay: Payers }) {
  const total = stay.bill.total_fen;
  const shares = [{ name: words.funds, part: 'fund', fen: fundsOf(stay.bill) }, ...privateShares(stay)].filter(({ fen }) => fen);
  if (total === 0) return null;
  return (
    <Panel title={words.whoBears(money(total))} aside={<PrintButton />}>
      <div class="counter-bar">
        {shares.map(({ part, fen }) => (
          <i data-part={part} style={{ flexGrow: fen }} />
        ))}
      </div>
      <ul class="counter-legend">
        {shares.map(({ name, part, fen = 0 }) => (
          <li style={{ flexGrow: fen }}>
            <span class="counter-key" data-part={part}>
              {name}
            </span>
            <b>{amount(fen)}</b>
            <span class="small soft">{((100 * fen) / total).toFixed(1)}%</span>
          </li>
        ))}
      </ul>
    </Panel>
  );
}

function PayerTable({ stay }: { stay: Payers }) {
  const funds: Share[] = [
    { name: words.basicPool, fen: stay.bill.basic_pool_fen },
    { name: words.seriousIllness, fen: stay.bill.serious_illness_fen },
    { name: words.aid, fen: stay.bill.aid_fen },
  ].map((one) => ({ ...one, part: 'fund', why: words.asBilled, state: words.settled }));
  return (
    <Panel>
      <table class="counter-payers">
        <thead>
          <tr>
            <th>{words.payer}</th>
            <th>{words.remark}</th>
            <th>{words.state}</th>
            <th class="num">{words.amount()}</th>
          </tr>
        </thead>
        <tbody>
          {[...funds.filter(({ fen }) => fen), ...privateShares(stay)].map(({ name, part, fen, why, state }) => (
            <tr data-part={part}>
              <td>
                <b class="counter-key">{name}</b>
              </td>
              <td class="soft">{why}</td>
              <td class={`strong ${part === 'open' ? 'warn' : 'ok'}`}>{state}</td>
              <td class="num">{fen === undefined ? words.notKnown : amount(fen)}</td>
            </tr>
          ))}
        </tbody>
        <tfoot>
          <tr>
            <td colSpan={3}>{words.total}</td>
            <td class="num strong">{amount(stay.bill.total_fen)}</td>
          </tr>
        </tfoot>
      </table>
    </Panel>
  );
}

function Result({ stay, remark }: { stay: Payers; remark?: string }) {
  const { bill, claims } = stay;
  const { serve } = useContext(Visit);
  const isFinal = claims.every((one) => isDecided(one) && one.payable_fen !== undefined) && stay.waits_for !== 'consent';
  const waiting = claims.filter(({ state }) => state === 'waiting_paper').map(({ claim }) => claim);
  return (
    <>
      <BillHead title={headline(stay, insuredFen(stay))} bill={bill} steps={stepsOf(stay)} />
      {stay.corrected_too_late && <Notice tone="warn">{words.wasCorrectedLate}</Notice>}
      {stay.waits_for !== 'nothing' && (
        <Notice>{words.filedLater(wordFor(waitWords, stay.waits_for), day(stay.lapses_ms))}</Notice>
      )}
      {remark && <Notice>{remark}</Notice>}
      <Bar stay={stay} />
      <div class="counter-columns">
        <div class="stack">
          <PayerTable stay={stay} />
          {waiting.length > 0 && bill.items_without_class.length > 0 && (
            <EnterClasses items={bill.items_without_class} claims={waiting} />
          )}
          <Faults bill={bill} isDecided={isFinal && claims.length > 0} />
        </div>
        <Panel title={words.afterFunds} padded>
          <div>
            <LargeSum fen={Math.max(0, bill.total_fen - fundsOf(bill))} />
            <dl class="counter-sums">
              <dt class="counter-key" data-part="insurer-0">
                {words.backFromInsurers}
              </dt>
              <dd>{amount(insuredFen(stay))}</dd>
              <dt class="counter-key" data-part="own">
                {isFinal ? words.patientBears : words.patientBearsAtMost}
              </dt>
              <dd class="strong">{amount(ownFen(stay))}</dd>
            </dl>
          </div>
          <p class="small soft">
            {words.noSettlement} {!isFinal && words.updatesItself}
          </p>
          <button type="button" class="button main" onClick={() => serve(bill.person)}>
            {words.serve}
          </button>
          <p class="small soft">{words.recordedIn(stay.access_height)}</p>
        </Panel>
      </div>
    </>
  );
}

/** States are free to ask for. Amounts are an access, so they are read again only after a new decision. */
function Opened({ progress, remark }: { progress: Progress; remark?: string }) {
  const decided = progress.claims.filter(isDecided).map(({ claim }) => claim);
  const payers = useCurrent(() => api.post('/v1/stays/{id}/payers', { path: { id: progress.id } }), decided.join(), [
    progress.reported_ms,
  ]);
  const claims = progress.claims.map((one) => ({ ...payers.data?.claims.find(({ claim }) => claim === one.claim), ...one }));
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

/** A stay in the address is shown once. Back, a reload or unlocking would show its bill to the next person and record an access. */
export function StayOnce({ id }: { id: string }) {
  const [wasShown] = useState(history.state === 'shown');
  useLayoutEffect(() => (wasShown ? location.replace(link(route.value.page)) : history.replaceState('shown', '')), []);
  return wasShown ? null : <Stay id={id} />;
}

/** `id`: of the stay, its bill or one of its claims. */
export function Stay({ id, remark }: { id: string; remark?: string }) {
  const progress = useLoad(() => afterPrograms(id), [id]);
  useReloadOn(['stay.', 'claim.'], progress.reload);
  return (
    <>
      {progress.error && !progress.data && (
        <Head title={words.stays}>
          <NextPerson />
        </Head>
      )}
      <Loaded of={progress}>{(found) => <Opened remark={remark} progress={found} />}</Loaded>
    </>
  );
}
