// A stay that named the wrong person, and has money of the real patient and of that person.

import { useState } from 'preact/hooks';
import { amount, badInput, type Client, parseAmount, useWrite } from '../../core';
import { Form, TextField, WriteButton, WriteState } from '../../ui';
import type { RecordReceipt } from './receipt';
import { settleWords } from './settle_words';
import type { Split } from './split';

export const awaitsTwoPersons = (split: Split) =>
  split.two_persons &&
  (split.due_now_fen !== 0 || !split.complete || (split.wrong_person_paid_fen ?? split.paid_fen) !== split.paid_fen);

function signedAmount(typed: string): number {
  const digits = typed.replace(/^\s*[-−－]/, '');
  const fen = parseAmount(digits);
  if (fen === null) throw badInput(settleWords.badAmount);
  return digits === typed ? fen : -fen;
}

export function TwoReceipts({ split, record }: { split: Split; record: RecordReceipt }) {
  const known = split.wrong_person_paid_fen;
  const [patient, setPatient] = useState(known === undefined ? '' : amount(split.paid_fen - known));
  const [other, setOther] = useState(known === undefined ? '' : amount(known));
  const write = useWrite();
  const send = async (client: Client) => {
    const fen = signedAmount(other);
    const part = fen < 0 ? { wrong_person_paid_out_fen: -fen } : { wrong_person_paid_fen: fen };
    await record(client, signedAmount(patient) + fen, part);
  };
  return (
    <Form onSubmit={() => write.run(send)}>
      <p>{settleWords.twoPersonsAdvice}</p>
      {known === undefined && <p class="strong">{settleWords.divideFirst(amount(split.paid_fen))}</p>}
      <TextField label={settleWords.paidByRealPatient} value={patient} onChange={setPatient} />
      <TextField label={settleWords.paidByWrongPerson} value={other} onChange={setOther} />
      <WriteState write={write} />
      <WriteButton write={write}>{settleWords.recordReceipt}</WriteButton>
    </Form>
  );
}
