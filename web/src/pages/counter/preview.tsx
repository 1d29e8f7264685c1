// One bill before it is sent: what insurers would pay, and the settlement.

import { amount, type Client, type Load, type PostAnswer, type Write, withQuery } from '../../core';
import { ErrorNote, Form, WriteButton } from '../../ui';
import { LargeSum } from '../person/parts';
import { regionWords } from '../regions/words';
import { AmountDue, type Bill, fundsOf, isRepeated } from './bill';
import { CoverButton } from './cover';
import { settleWords } from './settle_words';
import { isAgreed, type Preview } from './split';
import type { Home } from './visit';
import { words } from './words';

export type Settled = PostAnswer<'/v1/counter/settle'>;

/** The page that follows shows later answers as they come. */
export const WAIT_MS = 1000;
/** That page asks another region less often. */
const HOME_WAIT_MS = 2000;

/** A file, or a draft that the node keeps. A newer draft has another id, so it is never sent unseen. */
export type Content = Uint8Array | { draftId: string };

export async function sendFile(client: Client, target: string, body?: Content) {
  const call =
    body && 'draftId' in body
      ? { target: `${target}${target.includes('?') ? '&' : '?'}draft_id=${body.draftId}`, body: new TextEncoder().encode('{}') }
      : { target, body };
  return JSON.parse(await client.send({ method: 'POST', ...call }));
}

/** Of one bill only: several may be those of different persons, or copies and corrections of each other. */
export function PatientsShare({ bill, preview }: { bill: Bill; preview?: Preview }) {
  if (isRepeated(bill)) return <p>{settleWords.repeatedAdvice}</p>;
  return (
    <div>
      {preview ? <LargeSum fen={preview.patient_pays_fen} /> : <AmountDue bill={bill} />}
      <dl class="counter-sums">
        <dt>{words.total}</dt>
        <dd>{amount(bill.total_fen)}</dd>
        <dt>{words.funds}</dt>
        <dd>{bill.has_payment_split ? `− ${amount(fundsOf(bill))}` : words.notStated}</dd>
        {preview && (
          <>
            <dt>{words.insurersShare}</dt>
            <dd>− {amount(preview.payers.reduce((sum, one) => sum + (one.pays_fen ?? 0), 0))}</dd>
          </>
        )}
      </dl>
    </div>
  );
}

export function PreviewNote({ bill, preview, home }: { bill: Bill; preview: Load<Preview>; home?: Home }) {
  const payers = preview.data?.payers ?? [];
  if (!preview.data) return <ErrorNote error={preview.error} retry={preview.reload} />;
  return (
    <div class="row">
      <p class="small soft grow">
        {settleWords.previewBinds} {!payers.every(isAgreed) && settleWords.previewLacks}
      </p>
      {payers.some(({ state }) => state === 'consent_missing') &&
        (home ? (
          <p class="small warn">{regionWords.consentAtHome}</p>
        ) : (
          <CoverButton person={{ value: bill.person }} name={bill.patient_name} onClose={preview.reload} />
        ))}
      <button type="button" class="button small" disabled={preview.loading} onClick={preview.reload}>
        {settleWords.previewAgain}
      </button>
    </div>
  );
}

type SettleProps = {
  content?: Content;
  home?: Home;
  report?: string;
  hasFaults: boolean;
  write: Write;
  onSettled: (answer: Settled) => void;
};

/** It names no version of the bill: whoever selects a file here has not seen the reported one. */
export function Settle({ content, home, report, hasFaults, write, onSettled }: SettleProps) {
  const isCorrection = report === 'correction';
  const query = { wait_ms: home ? HOME_WAIT_MS : WAIT_MS, ...home };
  const settle = (client: Client) => sendFile(client, withQuery('/v1/counter/settle', query), content).then(onSettled);
  return (
    <Form onSubmit={() => write.run(settle)}>
      {isCorrection && <p class="small soft">{settleWords.moneyFollows}</p>}
      {hasFaults && <p class="small soft">{settleWords.faultsAdvice}</p>}
      <WriteButton write={write} class={hasFaults ? '' : 'main'}>
        {isCorrection ? settleWords.correct : report === 'repeated' ? settleWords.openSettlement : settleWords.settle}
      </WriteButton>
    </Form>
  );
}
