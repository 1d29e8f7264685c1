// One question: the bureau's decision, the answer, and the product designer with the answer's bills.

import { useState } from 'preact/hooks';
import { api, dayTime, inLanguage, language, link, listed, shortId, useKept, useLoad, useWrite } from '../../core';
import { Checkbox, Facts, Head, Loaded, Notice, nodeText, Original, Panel, TextField, WriteButton, WriteState } from '../../ui';
import { useRefresh } from '../administration/parts';
import { firstDesign } from '../products/design';
import { Designer, type Draft } from '../products/designer';
import { Answer } from './answer';
import { publicReason } from './ask';
import { errorInChinese } from './file_errors';
import { budgetLeft, type Lab, type Question, type Shown, State, textOf, titleOf } from './parts';
import { noiseWords, words } from './words';

const PROGRESS_MS = 1500;
const CONTROL_TOTALS = [
  ['total', 'sumOfTotal'],
  ['paid_by_basic', 'sumOfBasic'],
  ['class_c', 'sumOfClassC'],
] as const;

/** It stays mounted while the node reads, so that the officer's confirmations outlast a failed reading. */
function Decision({ lab, of, reload }: { lab: Lab; of: Shown; reload: () => void }) {
  const [accepted, setAccepted] = useState<Record<string, boolean>>({});
  const [totals, setTotals] = useKept<Record<string, string | undefined>>(`lab/${of.question}/totals`, {});
  const [reason, setReason] = useKept(`lab/${of.question}/reason`, '');
  const write = useWrite();
  useRefresh(reload, PROGRESS_MS);
  if (!of.may_approve) return null;
  const left = budgetLeft(lab, of.choices.to, of.choices.year);
  const accept = of.doubts.every(({ key }) => accepted[key]) ? (of.fingerprint ?? undefined) : undefined;
  // An officer who has corrected the file approves again without accepting its doubts.
  const mustAccept = !of.error && of.doubts.length > 0 && !accept;
  const decide = (isApproved: boolean) =>
    write.run(async (client) => {
      const body = isApproved ? { ...totals, accept } : { refuse: publicReason(reason) };
      await client.post('/v1/lab/questions/{id}/approval', { path: { id: of.question }, body });
      reload();
    });
  return (
    <Panel title={words.decision} padded>
      {of.error && (
        <Notice tone="bad">
          <p class="strong">{words.failed}</p>
          <p>{inLanguage([nodeText(errorInChinese(of.error)), of.error])}</p>
          {language.value === 'zh' && <Original text={of.error} />}
        </Notice>
      )}
      <p>{words.aboutApproval}</p>
      <Notice tone={of.cost_hundredths > left ? 'warn' : 'accent'}>{words.costs(of.cost_hundredths, left)}</Notice>
      <p>{words.aboutControlTotals}</p>
      {CONTROL_TOTALS.map(([column, label]) => (
        <TextField
          key={column}
          label={words[label]}
          value={totals[column] ?? ''}
          onChange={(text) => setTotals((old) => ({ ...old, [column]: text || undefined }))}
        />
      ))}
      {of.doubts.map((doubt) => (
        <Notice key={doubt.key} tone="warn">
          <p>{textOf(doubt)}</p>
          <Checkbox
            label={words.accept}
            value={accepted[doubt.key] ?? false}
            onChange={(is) => setAccepted({ ...accepted, [doubt.key]: is })}
          />
        </Notice>
      ))}
      <TextField label={words.whyRefused} hint={words.isPublic} value={reason} onChange={setReason} />
      <div class="row">
        <WriteButton write={write} disabled={Boolean(reason.trim()) || mustAccept} onClick={() => decide(true)}>
          {words.approve}
        </WriteButton>
        <WriteButton write={write} class="" disabled={!reason.trim()} onClick={() => decide(false)}>
          {words.refuse}
        </WriteButton>
      </div>
      <WriteState write={write} />
    </Panel>
  );
}

const Details = ({ lab, of }: { lab: Lab; of: Question }) => (
  <Panel padded>
    <Facts
      rows={[
        [words.asker, `${of.asker_name} · ${dayTime(of.asked_ms)}`],
        [words.bureau, lab.bureaus.find((one) => one.bureau === of.choices.to)?.name],
        [words.reason, of.choices.reason],
        [words.counties, listed(of.choices.counties)],
        [words.noise, noiseWords[of.choices.noise]],
        [words.whyRefused, of.refused],
      ]}
    />
  </Panel>
);

function Opened({ lab, shown, reload }: { lab: Lab; shown: Shown; reload: () => void }) {
  const [draft, setDraft] = useState<Draft | null>(null);
  const { bills, table, question: id } = shown;
  const design = (file: File | null) =>
    setDraft(file && bills ? { file, bills: new File([bills.csv], `lab-${shortId(id)}-bills.csv`) } : null);
  if (draft)
    return (
      <div class="products stack">
        <Notice>{words.aboutBills(titleOf(lab, shown))}</Notice>
        {shown.choices.only && <Notice tone="warn">{words.onlyDiagnoses(shown.choices.only)}</Notice>}
        {bills && !bills.suits_pricing && <Notice tone="warn">{words.muchNoise(bills.noise_fen, bills.sum_fen)}</Notice>}
        <Designer draft={draft} onFile={design} />
      </div>
    );
  return (
    <div class="lab stack">
      <Head title={titleOf(lab, shown)} note={<State of={shown} />}>
        <a class="button" href={link('lab')}>
          {words.questions}
        </a>
        {bills && (
          <button
            type="button"
            class="button main"
            onClick={() => design(new File([JSON.stringify(firstDesign())], 'product.json'))}
          >
            {words.design}
          </button>
        )}
      </Head>
      <Details lab={lab} of={shown} />
      {!shown.answered_ms && <Decision lab={lab} of={shown} reload={reload} />}
      {table && !bills && <p class="small soft">{words.noBills}</p>}
      {table && <Answer id={id} table={table} />}
    </div>
  );
}

export function QuestionPage({ lab, id }: { lab: Lab; id: string }) {
  const load = useLoad(() => api.get('/v1/lab/questions/{id}', { path: { id } }), [id]);
  return <Loaded of={load}>{(shown) => <Opened lab={lab} shown={shown} reload={load.reload} />}</Loaded>;
}
