// What the patient has paid in all: a receipt that is missing or wrong.

import { useEffect, useRef, useState } from 'preact/hooks';
import { badInput, type Client, parseAmount, useWrite } from '../../core';
import { Form, TextField, WriteButton, WriteState } from '../../ui';
import { settleWords } from './settle_words';
import type { Split } from './split';

/** Nothing is due until a clerk has typed the amount. */
export const needsReceipt = (split: Split) =>
  split.receipt_missing || split.refund_unconfirmed || (split.share_is_unknown && split.paid_is_assumed);

export type RecordReceipt = (
  client: Client,
  fen: number,
  part?: { wrong_person_paid_fen?: number; wrong_person_paid_out_fen?: number },
) => Promise<void>;

/** Each write names the receipt on the screen. `hasChanged` outlives the forms, which a new receipt replaces. */
export function useReceipt(split: Split, reload: () => void) {
  const { stay: id, receipt_tag } = split;
  const [hasChanged, setChanged] = useState(false);
  const known = useRef<{ tag?: string; sentFen?: number }>({ tag: receipt_tag });
  useEffect(() => {
    if (known.current.tag !== receipt_tag && known.current.sentFen !== split.paid_fen) setChanged(true);
    known.current = { tag: receipt_tag };
  }, [receipt_tag]);
  const record: RecordReceipt = async (client, fen, part) => {
    const body = { ...(fen < 0 ? { paid_out_fen: -fen } : { paid_fen: fen }), receipt_tag, ...part };
    known.current.sentFen = fen;
    setChanged(false);
    try {
      await client.post('/v1/stays/{id}/leave', { path: { id }, body });
    } catch (error) {
      known.current.sentFen = undefined;
      if (known.current.tag !== receipt_tag) setChanged(true);
      throw error;
    } finally {
      // The patient has left also if the node cannot show the split.
      reload();
    }
  };
  return { record, hasChanged };
}

export function Receipt({ split, record }: { split: Split; record: RecordReceipt }) {
  const isNeeded = needsReceipt(split);
  const [typed, setTyped] = useState(isNeeded ? '' : undefined);
  const write = useWrite();
  const send = async (client: Client) => {
    const paid_fen = parseAmount(typed ?? '');
    if (paid_fen === null) throw badInput(settleWords.badAmount);
    await record(client, paid_fen);
    setTyped(undefined);
  };
  if (typed === undefined)
    return (
      <button type="button" class="button plain small" onClick={() => setTyped('')}>
        {split.paid_is_assumed ? settleWords.recordReceipt : settleWords.correctReceipt}
      </button>
    );
  return (
    <Form onSubmit={() => write.run(send)}>
      {isNeeded && <p>{split.refund_unconfirmed ? settleWords.refundAdvice : settleWords.receiptAdvice}</p>}
      <TextField label={settleWords.paidInAll} inputMode="decimal" value={typed} onChange={setTyped} focus />
      <WriteState write={write} />
      <WriteButton write={write}>{settleWords.recordReceipt}</WriteButton>
    </Form>
  );
}
