// After a correction: what changed in the bill, and money that could not be taken back.

import { useState } from 'preact/hooks';
import {
  amount,
  api,
  badInput,
  type Client,
  dayRange,
  forget,
  type GetAnswer,
  money,
  normalized,
  parseAmount,
  refreshCounts,
  signed,
  useKept,
  useLoad,
  useWrite,
  wordFor,
} from '../../core';
import { Loaded, Notice, Panel, Select, TextField, WriteButton, WriteState } from '../../ui';
import { contextOf } from './bill';
import { Button } from './claim_list';
import { words as claimWords, classWords } from './claim_words';
import { changeWords, correctionWords as words } from './correction_words';
import type { Claim } from './model';
import { PaymentOutcome } from './payment_outcome';

const ROWS_SHOWN = 20;

type Compared = GetAnswer<'/v1/claims/{id}/versions'>;
type Fen = number | null | undefined;

/** Without `counts`, a missing amount is unknown and not zero. */
function Row({
  name,
  note,
  before,
  after,
  counts = true,
  look,
}: {
  name: string;
  note?: string;
  before: Fen;
  after: Fen;
  counts?: boolean;
  look?: string;
}) {
  const change = counts || (before != null && after != null) ? (after ?? 0) - (before ?? 0) : 0;
  return (
    <tr class={look}>
      <td>
        {name} {note && <span class="soft small">{note}</span>}
      </td>
      <td class="num">{before == null ? '–' : amount(before)}</td>
      <td class="num">{after == null ? '–' : amount(after)}</td>
      <td class="num strong">{change !== 0 && signed(change)}</td>
    </tr>
  );
}

function itemNote({ change, before, after }: Compared['items'][number]) {
  if (!before || !after || before.class === after.class) return wordFor(changeWords, change);
  return `${claimWords.itemClass} ${wordFor(classWords, before.class)} → ${wordFor(classWords, after.class)}`;
}

function Changes({ of }: { of: Compared }) {
  const [showsAll, setShowsAll] = useState(false);
  const { before, after, items } = of;
  const [daysBefore, daysAfter] = [before, after].map((one) => dayRange(one.admitted, one.discharged));
  const [factsBefore, factsAfter] = [before, after].map((one) => contextOf(one).join(' · ') || words.nothingStated);
  const others = [
    ...(factsBefore === factsAfter ? [] : [`${factsBefore} → ${factsAfter}`]),
    ...(daysBefore === daysAfter ? [] : [`${daysBefore} → ${daysAfter}`]),
    ...of.diagnoses.map((one) => `${words.diagnosis} ${one.code} · ${wordFor(changeWords, one.change)}`),
  ];
  return (
    <>
      <table class="desk-changes">
        <thead>
          <tr>
            <th>{claimWords.item}</th>
            <th class="num">{words.version(of.from)}</th>
            <th class="num">{words.version(of.to)}</th>
            <th class="num">{words.difference}</th>
          </tr>
        </thead>
        <tbody>
          {items.slice(0, showsAll ? undefined : ROWS_SHOWN).map((one) => (
            <Row
              name={one.name || one.code}
              note={itemNote(one)}
              before={one.before?.amount_fen}
              after={one.after?.amount_fen}
              look="changed"
            />
          ))}
          {of.invoices
            .filter(({ change }) => change === 'added' || change === 'removed')
            .map((one) => (
              <Row
                name={`${claimWords.invoice} ${one.number}`}
                note={wordFor(changeWords, one.change)}
                before={one.before_fen}
                after={one.after_fen}
                look="soft"
              />
            ))}
        </tbody>
        <tfoot>
          <Row name={claimWords.total} before={before.total_fen} after={after.total_fen} />
          <Row name={claimWords.basicPaid} before={before.public_fen} after={after.public_fen} look="soft" />
          <Row name={words.payout} before={of.payout_before_fen} after={of.payout_after_fen} counts={false} look="strong" />
        </tfoot>
      </table>
      {!showsAll && items.length > ROWS_SHOWN && (
        <div class="padded">
          <Button class="plain small" onClick={() => setShowsAll(true)}>
            {claimWords.moreItems(items.length - ROWS_SHOWN)}
          </Button>
        </div>
      )}
      {others.length > 0 && (
        <Notice>
          {others.map((text) => (
            <p>{text}</p>
          ))}
        </Notice>
      )}
    </>
  );
}

/** `newest`: the version of the bill that the page shows. Without `isOpen` it waits for a click, because it records an access. */
export function Versions({ id, newest, isOpen }: { id: string; newest: number; isOpen?: boolean }) {
  const [isAsked, setAsked] = useState(isOpen);
  const [from, setFrom] = useState('');
  const query = { from: Number(from) || undefined };
  const load = useLoad(isAsked ? () => api.get('/v1/claims/{id}/versions', { path: { id }, query }) : null, [from]);
  if (!isAsked)
    return (
      <div>
        <Button onClick={() => setAsked(true)}>{words.showChanges}</Button>
      </div>
    );
  const earlier = Array.from({ length: newest - 1 }, (_, at) => [String(at + 1), words.version(at + 1)] as const);
  return (
    <Panel title={words.whatChanged}>
      {earlier.length > 1 && (
        <div class="padded">
          <Select label={words.compareWith} value={from || String(load.data?.from)} onChange={setFrom} options={earlier} />
        </div>
      )}
      <Loaded of={load}>{(found) => <Changes of={found} />}</Loaded>
    </Panel>
  );
}

type KeptProps = { claim: Claim; fen: number; hasYearCase: boolean; reopen: () => void };

export function KeptMoney({ claim: { claim: id }, fen, hasYearCase, reopen }: KeptProps) {
  const advice = hasYearCase ? words.overpaidAdvice : words.keptAdvice;
  const kept = `money-back/${id}/`;
  const [typed, setTyped] = useKept(`${kept}amount`, '');
  const [reference, setReference] = useKept(`${kept}reference`, '');
  const booking = useWrite();
  const orders = useLoad(() => api.get('/v1/payments', { query: { claim: id, amounts: 0 } }), [id]);
  const isHeld = orders.data?.payments.some((one) => one.held === 'money_kept') ?? false;
  const unanswered = orders.data?.payments.find((one) => one.may_be_paid);
  const lower = async (client: Client) => {
    await client.post('/v1/claims/{id}/lower-payment', { path: { id }, body: {} });
    refreshCounts();
    reopen();
  };
  const book = async (client: Client) => {
    const amount_fen = parseAmount(typed);
    if (!amount_fen) throw badInput(claimWords.badAmount);
    if (amount_fen > fen) throw badInput(words.aboveKept(money(fen)));
    if (!normalized(reference)) throw badInput(words.referenceMissing);
    await client.post('/v1/claims/{id}/money-back', {
      path: { id },
      body: { amount_fen, reference: normalized(reference) },
    });
    forget(kept);
    refreshCounts();
    reopen();
  };
  const sum = <span class="desk-sum warn">{money(fen)}</span>;
  if (unanswered)
    return (
      <Panel title={words.overpaid} aside={sum} padded>
        <PaymentOutcome order={unanswered} onDone={orders.reload} />
      </Panel>
    );
  return (
    <Panel title={words.overpaid} aside={sum} padded>
      <p>{isHeld ? words.heldAdvice : advice}</p>
      {!isHeld && (
        <div class="fields">
          <TextField label={words.returned} inputMode="decimal" value={typed} onChange={setTyped} />
          <TextField label={words.reference} value={reference} onChange={setReference} />
        </div>
      )}
      <div class="row desk-buttons">
        <WriteButton write={booking} onClick={() => booking.run(isHeld ? lower : book)}>
          {isHeld ? words.lowerPayment : words.book}
        </WriteButton>
      </div>
      <WriteState write={booking} />
    </Panel>
  );
}
