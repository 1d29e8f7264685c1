// A stay at the counter: who pays what, the patient's payment, and the printout.

import { useContext, useEffect, useState } from 'preact/hooks';
import {
  amount,
  api,
  badInput,
  type Client,
  language,
  link,
  listed,
  money,
  parseAmount,
  randomHex,
  useFeed,
  useLoad,
  useWrite,
} from '../../core';
import { Form, Loaded, NodeText, Notice, Panel, printOnly, TextField, WriteButton, WriteState } from '../../ui';
import { journalWords } from '../journal/words';
import { LargeSum } from '../person/parts';
import { HomeNotice, homeLetters, isExported, officeDelay, regionNote } from '../regions/exported';
import { maySend, SendStay } from '../regions/insured_in';
import { regionWords } from '../regions/words';
import { type Bill, BillHead, Faults, faultsOf, NoStay, type Step } from './bill';
import { CoverButton } from './cover';
import { LetterSheet, SettlementFoot, SettlementHeading } from './documents';
import { EnterClasses } from './papers';
import { needsReceipt, Receipt, type RecordReceipt, useReceipt } from './receipt';
import { ReplaceBill } from './reported_bill';
import { Reverse } from './reverse';
import { settleWords } from './settle_words';
import { Bar, PayerTable, unbroken } from './shares';
import { advancesOf, isAgreed, isInReview, type Preview, type Split, splitShares, withPreview } from './split';
import { awaitsTwoPersons, TwoReceipts } from './two_persons';
import { useFocusOnMain, Visit } from './visit';
import { words } from './words';

/** A decision's amounts can reach the node after its event. */
const LOOK_EVERY_MS = 1000;
/** Each look at an exported stay is a message to the office, which the chain records. */
const ASK_OFFICE_EVERY_MS = 10_000;

type Props = { split: Split; bill: Bill };

const missingOf = (split: Split) => split.payers.filter((one) => !isAgreed(one));
const laterAdvice = ({ at_counter, patient_pays_at_most_fen: most }: Split, names: string) =>
  most ? at_counter && settleWords.depositAdvice(amount(most)) : settleWords.laterByBank(names);
const sharesOf = (split: Split) => ({ total: split.total, funds: split.public, shares: splitShares(split) });

function headline(split: Split): string {
  const due = split.due_now_fen;
  if (split.draft_waits) return settleWords.draftWaits;
  if (split.file_refused) return settleWords.checkBill;
  const missing = missingOf(split).length;
  if (awaitsTwoPersons(split) && !missing && !officeDelay(split)) return settleWords.twoPersons;
  if (missing && missingOf(split).every(isInReview) && !officeDelay(split)) return settleWords.inReview(missing);
  if (!split.complete) return officeDelay(split) || (missing ? settleWords.missing(missing) : settleWords.notFinal);
  if (needsReceipt(split)) return settleWords.receiptMissing;
  if (split.at_counter && due >= 0) return settleWords.patientPays(unbroken(due));
  if (split.paid_is_assumed) return settleWords.reportedOnly;
  if (due === 0) return split.consent_missing || split.premium_pending ? settleWords.claimMissing : settleWords.done;
  return due < 0 ? settleWords.patientGets(unbroken(-due)) : settleWords.patientPaysMore(unbroken(due));
}

function stepsOf({ split, bill }: Props, isPrinted: boolean): Step[] {
  const { payers, complete } = split;
  const isPaid = !split.at_counter && !needsReceipt(split) && !split.paid_is_assumed && split.due_now_fen === 0;
  const paid = split.paid_is_assumed ? settleWords.noReceipt : settleWords.paidSoFar(amount(split.paid_fen));
  const next = (isNext: boolean) => (isNext ? 'open' : undefined);
  return [
    { name: words.billCheck, note: split.reversed ? '' : words.faultCount(faultsOf(bill).length), state: 'done' },
    { name: settleWords.settle, note: settleWords.version(split.bill_version), state: 'done' },
    {
      name: settleWords.insurers,
      note: officeDelay(split) ? regionWords.notFinal : settleWords.agreedOf(payers.filter(isAgreed).length, payers.length),
      state: complete ? 'done' : 'open',
    },
    {
      name: settleWords.payment,
      note: split.at_counter || needsReceipt(split) ? '' : paid,
      state: isPaid ? 'done' : next(complete),
    },
    { name: settleWords.printout, note: isPrinted ? settleWords.printed : '', state: isPrinted ? 'done' : next(isPaid) },
  ];
}

/** What the amount due is made of. */
function Sums({ split }: { split: Split }) {
  if (needsReceipt(split) || split.share_is_unknown || split.two_persons) return null;
  const { advances, ownFen } = advancesOf(split);
  const byBank = split.payers.reduce((sum, one) => sum + one.by_bank_fen, 0);
  const rows: [name: string, fen: number | null | undefined, part?: string][] = [
    [settleWords.ownShare, ownFen, 'own'],
    ...split.payers.map((one, at): [string, number | null, string] => [
      settleWords.advanceFor(one.insurer_name),
      advances[at] || null,
      'open',
    ]),
    [settleWords.comesByBank, byBank || null],
    [settleWords.paidEarlier, split.paid_back_fen && split.paid_fen + split.paid_back_fen],
    [settleWords.paidBack, split.paid_back_fen],
    [settleWords.paidBefore, split.paid_is_assumed || (split.at_counter && !split.paid_fen) ? null : split.paid_fen],
    [settleWords.paysMore, split.patient_pays_more_fen],
    [settleWords.getsBack, split.patient_gets_back_fen || null],
    [
      settleWords.certain,
      split.patient_gets_back_fen && split.certain_fen !== split.patient_gets_back_fen ? split.certain_fen : null,
    ],
  ];
  return (
    <dl class="counter-sums">
      {rows.map(
        ([name, fen, part]) =>
          typeof fen === 'number' && (
            <>
              <dt class={part && 'counter-key'} data-part={part}>
                {name}
              </dt>
              <dd>{amount(fen)}</dd>
            </>
          ),
      )}
    </dl>
  );
}

const dueTitle = ({ at_counter, due_now_fen: due }: Split) =>
  due < 0 ? settleWords.getsNow : at_counter || due ? settleWords.paysNow : settleWords.nothingDue;

/** The request names the amount on the button. If a payout arrives meanwhile, the rest is then shown as due. */
function TakePayment({ split, record }: { split: Split; record: RecordReceipt }) {
  const [entered, setTyped] = useState<string>();
  // No amount is offered while the share can rise.
  const typed = entered ?? (split.at_counter && split.patient_pays_at_most_fen ? '' : undefined);
  const write = useWrite();
  const isRefund = split.due_now_fen < 0;
  const fen = typed === undefined ? Math.abs(split.due_now_fen) : parseAmount(typed);
  const leave = async (client: Client) => {
    if (fen === null) throw badInput(settleWords.badAmount);
    const paid_fen = split.paid_fen + (isRefund ? -fen : fen);
    if (isRefund && paid_fen < 0 && fen > -split.due_now_fen) throw badInput(settleWords.aboveReceived);
    await record(client, paid_fen);
  };
  const leaves = split.at_counter && !split.interim && split.kind === 'inpatient_discharge';
  const label = isRefund ? settleWords.paidOut : leaves ? settleWords.letGo : settleWords.taken;
  return (
    <Form onSubmit={() => write.run(leave)}>
      {typed !== undefined && (
        <TextField label={settleWords.actualAmount} inputMode="decimal" value={typed} onChange={setTyped} focus />
      )}
      <WriteState write={write} />
      <WriteButton write={write} disabled={write.state === 'done'}>
        {label(fen === null ? '…' : money(fen))}
      </WriteButton>
      {typed === undefined && (
        <button type="button" class="button plain small" onClick={() => setTyped('')}>
          {settleWords.otherAmount}
        </button>
      )}
    </Form>
  );
}

/** All letters that wait, or else the newest. An insurer that is away does not hold up the printout. */
async function lettersOf(client: Client, { claim, insurer_name }: Split['payers'][number]) {
  const letters: string[] = [];
  try {
    for (let more = 1; more > 0;) {
      // Each request needs an id of its own: a repeated one gets the same letter.
      const body = { language: language.value, request_id: randomHex(16) };
      const answer = await client.post('/v1/claims/{id}/letter', { path: { id: claim }, body });
      letters.push(answer.letter);
      more = answer.more;
    }
    return { letters };
  } catch {
    return { letters, gap: settleWords.letterMissing(insurer_name) };
  }
}

function Printout({ split, bill, letters, gaps }: Props & { letters: string[]; gaps: string[] }) {
  const later = missingOf(split).map((one) => one.insurer_name);
  return (
    <div class="counter">
      <div class="sheet stack">
        <div>
          <SettlementHeading split={split} bill={bill} />
          {split.reversed && <p class="strong">{settleWords.reversed}</p>}
          {split.region && <p class="strong">{regionWords.home(split.region.name)}</p>}
          {regionNote(split) && <p class="counter-sentence">{regionNote(split)}</p>}
        </div>
        <PayerTable bill={bill} {...sharesOf(split)} />
        <Sums split={split} />
        {split.due_now_fen !== 0 && !needsReceipt(split) && !split.two_persons && (
          <b>{`${dueTitle(split)} ${money(Math.abs(split.due_now_fen))}`}</b>
        )}
        {later.length > 0 && split.patient_gets_back_fen === null && <p>{laterAdvice(split, listed(later))}</p>}
        {gaps.map((gap) => (
          <p>{gap}</p>
        ))}
        <SettlementFoot />
      </div>
      {letters.map((text) => (
        <LetterSheet text={text} />
      ))}
    </div>
  );
}

function Print({ split, bill, isNext, onPrinted }: Props & { isNext: boolean; onPrinted: () => void }) {
  const write = useWrite();
  const [gaps, setGaps] = useState<string[]>([]);
  const print = async (client: Client) => {
    const written = split.payers.filter(({ state }) => state === 'agreed' || state === 'needs_paper');
    const found = await (isExported(split)
      ? homeLetters(client, split)
      : Promise.all(written.map((one) => lettersOf(client, one))));
    const lacking = found.flatMap((one) => one.gap ?? []);
    setGaps(lacking);
    onPrinted();
    printOnly(<Printout split={split} bill={bill} letters={found.flatMap((one) => one.letters)} gaps={lacking} />);
  };
  return (
    <>
      <WriteButton write={write} class={isNext ? 'main' : ''} onClick={() => write.run(print)}>
        {settleWords.print}
      </WriteButton>
      <WriteState write={write} />
      {gaps.map((gap) => (
        <Notice tone="warn">{gap}</Notice>
      ))}
      <p class="small soft">{settleWords.printAdvice}</p>
    </>
  );
}

function Waiting({ split }: { split: Split }) {
  const { ownFen } = advancesOf(split);
  if (split.draft_waits) return <Notice tone="warn">{settleWords.draftWaitsAdvice}</Notice>;
  if (split.file_refused || (split.may_be_older && missingOf(split).length === 0))
    return <Notice tone="warn">{settleWords.checkBillAdvice}</Notice>;
  if (split.complete) return null;
  const names = listed(missingOf(split).map((one) => one.insurer_name));
  return (
    <>
      {split.at_counter && !officeDelay(split) && (names || split.patient_pays_at_most_fen) && (
        <p class="small soft">{laterAdvice(split, names)}</p>
      )}
      {Boolean(split.patient_gets_back_fen) && <p class="small soft">{settleWords.onlyCertain}</p>}
      <div class="counter-wait">
        {split.at_counter && ownFen < split.patient_pays_fen && (
          <p class="row strong">
            <span class="grow">{settleWords.orWait}</span>
            {amount(ownFen)}
          </p>
        )}
        <p class="small soft">{words.updatesItself}</p>
      </div>
    </>
  );
}

const MissingConsent = ({ split, bill }: Props) => (
  <Notice tone="warn">
    {split.at_counter ? settleWords.consentMissing : settleWords.lacksConsent}{' '}
    {isExported(split) ? (
      <p>{regionWords.consentAtHome}</p>
    ) : (
      <CoverButton person={{ value: bill.person }} name={bill.patient_name} />
    )}
  </Notice>
);

/** Its key is the version, so that a dialog never names a bill that has changed behind it. */
const BillActions = (props: { split: Split; onDone: () => void }) => (
  <div class="row">
    <a class="button small" href={link('journal', { stay: props.split.stay })}>
      {journalWords.title}
    </a>
    <ReplaceBill {...props} />
    {!props.split.reversed && <Reverse {...props} />}
  </div>
);

function Settled({ split, bill, remark, reload }: Props & { remark?: string; reload: () => void }) {
  const { serve } = useContext(Visit);
  const [isPrinted, setPrinted] = useState(false);
  const { record, hasChanged } = useReceipt(split, reload);
  const isUnknown = needsReceipt(split) || split.share_is_unknown || split.two_persons;
  const showsDue = !isUnknown && !split.paid_is_assumed && !(officeDelay(split) && split.due_now_fen === 0);
  const isDue = !isUnknown && (split.at_counter || split.due_now_fen !== 0);
  const waiting = split.payers.filter(({ state }) => state === 'needs_paper').map(({ claim }) => claim);
  const actions = <BillActions key={split.bill_version} split={split} onDone={reload} />;
  // While an insurer is missing, Enter must not let the patient go.
  useFocusOnMain((split.complete || !isDue) && `${isDue}`);
  return (
    <>
      <BillHead
        title={split.reversed ? settleWords.ofReversed(headline(split)) : headline(split)}
        bill={bill}
        steps={stepsOf({ split, bill }, isPrinted)}
      />
      <HomeNotice split={split} reload={reload} />
      {remark && (
        <Notice>
          <p class="counter-sentence">
            <NodeText of={remark} />
          </p>
        </Notice>
      )}
      {split.reversed && <Notice tone="warn">{settleWords.reversed}</Notice>}
      {split.interim && <Notice>{settleWords.interim}</Notice>}
      {split.equal_ranks && <Notice tone="warn">{settleWords.equalRanks}</Notice>}
      {split.premium_pending && <Notice tone="warn">{settleWords.lacksPremium}</Notice>}
      {split.consent_missing && <MissingConsent split={split} bill={bill} />}
      {split.total === 0 && actions}
      <div class="counter-columns">
        <Bar {...sharesOf(split)} aside={actions} />
        <div class="stack">
          <PayerTable bill={bill} {...sharesOf(split)} />
          {waiting.length > 0 && !isExported(split) && bill.items_without_class.length > 0 && (
            <EnterClasses items={bill.items_without_class} claims={waiting} />
          )}
          {!split.reversed && <Faults bill={bill} isDecided={split.complete && split.payers.length > 0} />}
        </div>
        <Panel title={showsDue ? dueTitle(split) : settleWords.payment} padded>
          <div>
            {showsDue && <LargeSum fen={Math.abs(split.due_now_fen)} />}
            <Sums split={split} />
          </div>
          {hasChanged && <Notice tone="warn">{settleWords.receiptChanged}</Notice>}
          {isDue && <TakePayment key={`${split.receipt_tag} ${split.paid_fen}`} split={split} record={record} />}
          {split.two_persons && <TwoReceipts key={split.receipt_tag} split={split} record={record} />}
          {!split.two_persons && (!split.at_counter || needsReceipt(split)) && (
            <Receipt key={`${split.receipt_tag} ${needsReceipt(split)}`} split={split} record={record} />
          )}
          <Waiting split={split} />
          {!split.at_counter && (
            <Print split={split} bill={bill} isNext={!isDue && !isUnknown} onPrinted={() => setPrinted(true)} />
          )}
          {maySend(split) && <SendStay split={split} onDone={reload} />}
          <button type="button" class="button" onClick={() => serve(bill.person)}>
            {words.serve}
          </button>
        </Panel>
      </div>
    </>
  );
}

/** One recorded access serves for the bill and all looks at its split. `bill`: the file that the clerk has just sent. */
export function Settlement({ id, bill: sent, preview, remark }: { id: string; bill?: Bill; preview?: Preview; remark?: string }) {
  const path = { id };
  const [bills] = useState(new Map<number, Bill>());
  const load = useLoad(async () => {
    const read = async () => (await api.post('/v1/stays/{id}/payers', { path })).bill;
    const first = bills.size === 0 ? (sent ?? (await read())) : undefined;
    const split = (await api.get('/v1/stays/{id}', { path })) as Split;
    const bill = bills.get(split.bill_version) ?? first ?? (await read());
    bills.set(split.bill_version, bill);
    // A file that repeats the bill can spell the name otherwise.
    return { split: withPreview(split, preview), bill: { ...bill, patient_name: split.patient_name ?? '', report: undefined } };
  }, [id]);
  const asksOffice = load.data && isExported(load.data.split);
  useFeed((events) => !asksOffice && events.some(({ stay }) => stay === load.data?.split.stay) && load.reload());
  const isWaiting = load.data && (!load.data.split.complete || load.data.split.consent_missing);
  useEffect(() => {
    const timer = isWaiting ? setInterval(load.reload, asksOffice ? ASK_OFFICE_EVERY_MS : LOOK_EVERY_MS) : undefined;
    return () => clearInterval(timer);
  }, [isWaiting, asksOffice]);
  // A receipt from another window causes no event.
  useEffect(() => {
    addEventListener('focus', load.reload);
    return () => removeEventListener('focus', load.reload);
  }, [id]);
  return (
    <>
      {load.error && !load.data && <NoStay />}
      <Loaded of={load}>{(found) => <Settled {...found} remark={remark} reload={load.reload} />}</Loaded>
    </>
  );
}
