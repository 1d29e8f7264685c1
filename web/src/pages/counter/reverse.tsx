// The reversal of a whole bill.

import { useState } from 'preact/hooks';
import { Checkbox } from '../../ui';
import { ReportedBill } from './reported_bill';
import { settleWords } from './settle_words';
import type { Split } from './split';
import { FormAction } from './visit';

export function Reverse({ split, onDone }: { split: Split; onDone: () => void }) {
  const { stay: id, number, bill_version } = split;
  const [wrong_person, setWrongPerson] = useState(false);
  return (
    <FormAction
      label={settleWords.reverse}
      confirm={settleWords.confirmReverse(number)}
      needsNoForm
      act={(client) => client.post('/v1/stays/{id}/reverse', { path: { id }, body: { wrong_person, bill_version } }).then(onDone)}
    >
      <p>{settleWords.reverseEffect}</p>
      <ReportedBill split={split} />
      <Checkbox label={settleWords.wrongPerson} value={wrong_person} onChange={setWrongPerson} />
      <p class="small soft">{settleWords.moneyFollows}</p>
    </FormAction>
  );
}
