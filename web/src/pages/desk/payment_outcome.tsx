// What staff know about an order and the node does not: it was paid by hand, was not paid, or came back.

import { useState } from 'preact/hooks';
import { api, badInput, type Client, type GetAnswer, hasRole, refreshCounts, useKept, useLoad, useWrite } from '../../core';
import { Dialog, Facts, factWords, Id, Loaded, TextField, WriteButton, WriteState } from '../../ui';
import { Button } from './claim_list';
import { listWords } from './list_words';

export type Payment = GetAnswer<'/v1/payments'>['payments'][number];
type Props = { order: Payment; onDone: () => void };

const isOpen = ({ state }: Payment) => state === 'ordered' || state === 'refused';

export function PaymentOutcome({ order, onDone }: Props) {
  const [typed, setTyped] = useKept(`payment/${order.claim}/${order.decision}/reference`, '');
  const write = useWrite();
  const record = (unpaid: boolean) => async (client: Client) => {
    const reference = unpaid ? '' : typed.trim();
    if (!unpaid && !reference) throw badInput(listWords.referenceMissing);
    await client.post('/v1/payments/outcome', { body: { claim: order.claim, decision: order.decision, reference, unpaid } });
    setTyped('');
    refreshCounts();
    onDone();
  };
  return (
    <div class="stack">
      <p>{order.may_be_paid ? listWords.mayBePaid : listWords.mayBePaidOutside}</p>
      {hasRole('claims_adjuster') && (
        <>
          <TextField label={listWords.reference} value={typed} onChange={setTyped} />
          <div class="row desk-buttons">
            <WriteButton write={write} class="" onClick={() => write.run(record(false))}>
              {listWords.recordPaid}
            </WriteButton>
            {(order.may_be_paid || order.may_be_paid_outside) && (
              <WriteButton write={write} class="" onClick={() => write.run(record(true))}>
                {listWords.recordUnpaid}
              </WriteButton>
            )}
          </div>
          <WriteState write={write} />
        </>
      )}
    </div>
  );
}

function CameBack({ order: { claim, decision, reference }, onDone }: Props) {
  const [reason, setReason] = useKept(`payment/${claim}/${decision}/reason`, '');
  const write = useWrite();
  const record = async (client: Client) => {
    await client.post('/v1/payments/outcome', { body: { claim, decision, reference, returned: true, reason: reason.trim() } });
    setReason('');
    refreshCounts();
    onDone();
  };
  return (
    <>
      <p>{listWords.cameBackAdvice}</p>
      <TextField label={listWords.whyBack} value={reason} onChange={setReason} />
      <WriteState write={write} />
      <WriteButton write={write} onClick={() => write.run(record)}>
        {listWords.recordCameBack}
      </WriteButton>
    </>
  );
}

/** For a row of a list of payments. */
export function OutcomeButton({ order, onDone }: Props) {
  const [isShown, setShown] = useState(false);
  const isPaid = order.state === 'paid' || order.state === 'posted';
  if (!hasRole('claims_adjuster') || !(isPaid || isOpen(order))) return null;
  const [label, Form] = isPaid ? [listWords.cameBack, CameBack] : [listWords.paidByHand, PaymentOutcome];
  const done = () => {
    setShown(false);
    onDone();
  };
  return (
    <>
      <Button class="plain small" onClick={() => setShown(true)}>
        {label}
      </Button>
      {isShown && (
        <Dialog title={label} onClose={() => setShown(false)}>
          <Facts
            rows={[
              [listWords.claim, <Id of={order.claim} plain />],
              [factWords.decision, order.decision],
              [listWords.reference, order.reference],
            ]}
          />
          <Form order={order} onDone={done} />
        </Dialog>
      )}
    </>
  );
}

/** For the task of an order. */
export function OutcomeOfOrder({ claim, decision, onDone }: { claim: string; decision: number; onDone: () => void }) {
  const load = useLoad(() => api.get('/v1/payments', { query: { claim, amounts: 0 } }), [claim]);
  return (
    <Loaded of={load}>
      {({ payments }) =>
        payments
          .filter((one) => one.decision === decision && isOpen(one))
          .map((one) => <PaymentOutcome order={one} onDone={onDone} />)
      }
    </Loaded>
  );
}
