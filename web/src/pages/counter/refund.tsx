// The refund that goes with a correction, and the reversal of a whole bill.

import { useState } from 'preact/hooks';
import { badInput, Problem, parseAmount } from '../../core';
import { Checkbox, TextField } from '../../ui';
import { ReportedBill } from './reported_bill';
import { settleWords } from './settle_words';
import type { Split } from './split';
import { FormAction } from './visit';

/** The field for a refund. It asks for a confirmation if the node refuses the request in `send`. */
export function useRefund() {
  const [typed, setTyped] = useState('');
  const [refused, setRefused] = useState<string>();
  // A confirmation holds only for the amount that the node has refused.
  const [confirmed, setConfirmed] = useState<string>();
  const isGiven = confirmed === typed;
  async function send<T>(request: (fen: number | undefined, isConfirmed: boolean) => Promise<T>) {
    const fen = typed.trim() ? parseAmount(typed) : undefined;
    if (fen === null) throw badInput(settleWords.badAmount);
    try {
      return await request(fen, isGiven);
    } catch (error) {
      if (error instanceof Problem && error.code === 'refund_differs') setRefused(typed);
      throw error;
    }
  }
  const field = (
    <>
      <TextField label={settleWords.refund} hint={settleWords.refundHint} inputMode="decimal" value={typed} onChange={setTyped} />
      {refused === typed && (
        <Checkbox label={settleWords.partialRefund} value={isGiven} onChange={(is) => setConfirmed(is ? typed : undefined)} />
      )}
    </>
  );
  return { send, field };
}

export function Reverse({ split, onDone }: { split: Split; onDone: () => void }) {
  const { stay: id, number, bill_version } = split;
  const refund = useRefund();
  const [wrong_person, setWrongPerson] = useState(false);
  return (
    <FormAction
      label={settleWords.reverse}
      confirm={settleWords.confirmReverse(number)}
      needsNoForm
      act={async (client) => {
        await refund.send((refund_fen, confirm_refund) =>
          client.post('/v1/stays/{id}/reverse', {
            path: { id },
            body: { refund_fen, wrong_person, confirm_refund, bill_version },
          }),
        );
        onDone();
      }}
    >
      <p>{settleWords.reverseEffect}</p>
      <ReportedBill split={split} />
      {refund.field}
      <Checkbox label={settleWords.wrongPerson} value={wrong_person} onChange={setWrongPerson} />
    </FormAction>
  );
}
