// Cancels a repayment that was booked with a wrong amount, or on a wrong claim.

import { api, badInput, type Client, forget, parseAmount, refreshCounts, useKept, useLoad, useWrite } from '../../core';
import { Loaded, TextField, WriteButton, WriteState } from '../../ui';
import { Button } from './claim_list';
import { words as claimWords } from './claim_words';
import { correctionWords as words } from './correction_words';
import { checkedReason } from './model';

type Props = { id: string; decision: number; reopen: () => void };

function Cancellation({ id, decision, reopen }: Props) {
  const kept = `repayment/${id}/${decision}/`;
  const [reason, setReason] = useKept<string | undefined>(`${kept}reason`, undefined);
  const [typed, setTyped] = useKept(`${kept}amount`, '');
  const write = useWrite();
  const cancel = async (client: Client) => {
    const right_amount_fen = parseAmount(typed);
    if (typeof right_amount_fen !== 'number') throw badInput(claimWords.badAmount);
    await client.post('/v1/claims/{id}/cancel-money-back', {
      path: { id },
      body: { decision, right_amount_fen, reason: checkedReason(reason ?? '') },
    });
    forget(kept);
    refreshCounts();
    reopen();
  };
  if (reason === undefined)
    return (
      <div>
        <Button onClick={() => setReason('')}>{words.bookedByMistake}</Button>
      </div>
    );
  return (
    <>
      <p>{words.cancelAdvice}</p>
      <TextField label={words.rightAmount} inputMode="decimal" value={typed} onChange={setTyped} />
      <TextField label={words.whyCancelled} value={reason} onChange={setReason} />
      <div>
        <WriteButton write={write} onClick={() => write.run(cancel)}>
          {words.cancelRepayment}
        </WriteButton>
      </div>
      <WriteState write={write} />
    </>
  );
}

/** Empty for a decision that lowered a bank order. */
export function Repayment(props: Props & { newest: number }) {
  const load = useLoad(() => api.get('/v1/payments', { query: { claim: props.id, amounts: 0 } }), [props.id, props.newest]);
  return (
    <Loaded of={load}>
      {({ payments }) => {
        const booked = payments.find((one) => one.decision === props.decision && one.state === 'returned');
        if (!booked?.reference) return null;
        return (
          <>
            <p class="small">
              {words.reference} {booked.reference} {booked.cancelled_by && <span class="chip">{words.cancelled}</span>}
            </p>
            {!booked.cancelled_by && <Cancellation {...props} />}
          </>
        );
      }}
    </Loaded>
  );
}
