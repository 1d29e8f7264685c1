// Files of a hospital system: checked first, then reported.

import { useState } from 'preact/hooks';
import {
  amount,
  api,
  asProblem,
  type Client,
  hasRole,
  inLanguage,
  isKind,
  type Load,
  type PostAnswer,
  Problem,
  readBytes,
  useLoad,
  useWrite,
  withQuery,
  wordFor,
} from '../../core';
import {
  causeOf,
  describeProblem,
  Head,
  Loaded,
  NodeText,
  Notice,
  nodeText,
  OpenTask,
  Original,
  Panel,
  Table,
  WriteButton,
  WriteState,
} from '../../ui';
import { type HomeChoice, InsuredIn, useHome } from '../regions/insured_in';
import { regionWords } from '../regions/words';
import { BillHead, Faults, faultsOf, isRepeated, type Step, Warnings } from './bill';
import { draftWords, type SentBill, SentBillActions, SentBills } from './drafts';
import { FILE_MIB_MAX } from './papers';
import { type Content, PatientsShare, PreviewNote, Settle, type Settled, sendFile } from './preview';
import { Superseded, selectedText } from './reported_bill';
import { settleWords } from './settle_words';
import { Settlement } from './settlement';
import { Bar, PayerTable } from './shares';
import { type Preview, previewShares } from './split';
import { maySettle, Stay } from './stay';
import { Outcome } from './stays';
import { type Home, masked, NextPerson, useFocusOnMain } from './visit';
import { refusalWords, reportWords, words } from './words';

type Checked = PostAnswer<'/v1/discharges/check'> & {
  name: string;
  content?: Content;
  sent?: SentBill;
  /** The file as a preview reads it, if that is another bill than a report would send. */
  draft?: Checked;
};
type Report = PostAnswer<'/v1/discharges'>;
type Row = Report['discharges'][number];
type OnFiles = { onFiles: (files?: File[]) => void };

/** The files of a Bulk Data export refer to each other, so they are one text. */
function joinExport(files: File[]): File[] {
  if (files.length < 2 || !files.every(({ name }) => /\.(ndjson|jsonl)$/i.test(name))) return files;
  return [
    new File(
      files.flatMap((file) => [file, '\n']),
      '*.ndjson',
    ),
  ];
}

/** A file that cannot be read does not stop the others. */
async function check(file: File, draft?: 1): Promise<Checked> {
  try {
    const content = await readBytes(file, FILE_MIB_MAX);
    return { ...(await sendFile(api, withQuery('/v1/discharges/check', { draft }), content)), name: file.name, content };
  } catch (error) {
    const { code, message, status } = asProblem(error);
    if (code === 'offline' || status >= 500) throw error;
    return { name: file.name, bills: [], passed_over: [], skipped: [{ encounter: '', error: code, message }] };
  }
}

/** A pre-settlement (2303) can also follow an interim bill or a cancelled one. */
async function withDraft(file: File): Promise<Checked> {
  const checked = await check(file);
  if (checked.bills.some((bill) => !bill.interim && !bill.reversed)) return checked;
  const draft = await check(file, 1);
  const isOneBill = draft.bills.length === 1 && draft.skipped.length === 0;
  return isOneBill && JSON.stringify(draft.bills) !== JSON.stringify(checked.bills) ? { ...checked, draft } : checked;
}

async function checkAll(files: File[]): Promise<Checked[]> {
  const checked = [];
  const joined = joinExport(files);
  for (const file of joined) checked.push(await (joined.length === 1 && maySettle() ? withDraft(file) : check(file)));
  return checked;
}

async function checkSent(sent: SentBill): Promise<Checked[]> {
  const content = { draftId: sent.id };
  const target = withQuery('/v1/discharges/check', { draft: sent.preview_only ? 1 : undefined });
  const checked: Checked = { ...(await sendFile(api, target, content)), name: sent.number, content, sent };
  return [sent.preview_only ? { ...checked, bills: [], draft: checked } : checked];
}

const OtherBill = ({ sent, isNext, onFiles }: OnFiles & { sent?: SentBill; isNext: boolean }) =>
  sent ? (
    <SentBillActions bill={sent} onBack={() => onFiles()} />
  ) : (
    <SelectFiles label={words.otherFile} class={isNext ? 'main' : ''} onFiles={onFiles} />
  );

function SelectFiles({ label, class: look = '', onFiles }: OnFiles & { label: string; class?: string }) {
  const take = (input: HTMLInputElement) => {
    if (input.files?.length) onFiles([...input.files]);
    input.value = '';
  };
  return (
    <label class={`button file-button ${look}`}>
      {label}
      <input type="file" multiple onChange={(event) => take(event.currentTarget)} />
    </label>
  );
}

/** A clerk can do nothing about a bureau that confirms no settlements at all. */
const remarkOf = (message: string) => message.replace(/(the public settlement): [^;:]*: it confirms no settlements/, '$1');

function Refusal({ of, code, message }: { of: string; code: string; message: string }) {
  const { text: general, detail, original } = describeProblem(new Problem(code, message));
  const text = code in refusalWords ? `${causeOf(message) ?? ''}${wordFor(refusalWords, code)}` : general;
  return (
    <Notice tone="bad">
      <p>
        <b>{words.notReported(of)}</b> {text}
      </p>
      {original && detail && <p class="small soft">{detail}</p>}
      {!text.includes(message.slice(1)) && <Original text={message} />}
    </Notice>
  );
}

/** A bill that waits for a clerk, or is outdated. */
function Stopped({ row }: { row: Row }) {
  return (
    <Notice tone="bad">
      <p>
        <b>{words.notReported(row.encounter)}</b>
      </p>
      {row.faults.map((one) => (
        <p>{inLanguage([one.text_zh, one.text])}</p>
      ))}
    </Notice>
  );
}

/** Several stays of a file can wait for one task. */
function TasksOf({ rows }: { rows: Row[] }) {
  const tasks = new Map(rows.flatMap(({ task }) => (task ? [[task.id, task] as const] : [])));
  return (
    <>
      {[...tasks].map(([id, task]) => (
        <OpenTask key={id} task={task} onlyShows={!maySettle()} />
      ))}
    </>
  );
}

const Skipped = ({ files }: { files: Pick<Checked, 'name' | 'skipped'>[] }) => (
  <>
    {files.flatMap(({ name, skipped }) =>
      skipped.map((one) => <Refusal of={one.encounter || name} code={one.error} message={one.message} />),
    )}
  </>
);

function Bills({ bills }: Pick<Checked, 'bills'>) {
  return (
    <Panel>
      <Table
        rows={bills}
        rowKey={(row) => bills.indexOf(row)}
        empty=""
        columns={[
          { title: words.stayNumber, cell: (row) => <b class="mono">{row.number}</b> },
          { title: words.personNumber, cell: (row) => masked(row.person) },
          {
            title: words.remark,
            cell: (row) => (
              <>
                {wordFor(reportWords, row.report)}
                {bills.some((one) => one !== row && one.number === row.number) && <p class="warn small">{words.numberTwice}</p>}
                {faultsOf(row, false, row.faults).map((one) => (
                  <p class="warn small">
                    {one.where} · {one.what}
                  </p>
                ))}
                {row.notes.map((one) => (
                  <p class="warn small">{inLanguage([one.text_zh, one.text])}</p>
                ))}
                {row.warnings.map((one) => (
                  <p class="warn small">
                    {words.riskWarnings} · {inLanguage([one.text_zh, one.text])}
                  </p>
                ))}
              </>
            ),
          },
          { title: words.amount(), cell: (row) => amount(row.total_fen), class: 'num' },
        ]}
      />
    </Panel>
  );
}

function Reported({ reports, saysRepeated }: { reports: Map<Checked, Report>; saysRepeated: boolean }) {
  const discharges = [...reports.values()].flatMap((one) => one.discharges);
  const taken = discharges.filter(({ outcome }) => outcome !== 'rejected');
  const reported = taken.filter(({ outcome }) => outcome !== 'not_covered');
  const [open, setOpen] = useState(discharges.length === 1 ? reported[0] : undefined);
  const remark = (row: Row) =>
    [row.corrected && settleWords.corrected, saysRepeated && row.repeated && reportWords.repeated, row.message]
      .filter(Boolean)
      .join(' ');
  if (open)
    return (
      <>
        {discharges.length > 1 && (
          <div>
            <button type="button" class="button small" onClick={() => setOpen(undefined)}>
              ‹ {words.result}
            </button>
          </div>
        )}
        <Stay id={open.record} remark={remark(open)} />
      </>
    );
  return (
    <>
      <Head title={words.reportedCount(reported.length)}>
        <NextPerson />
      </Head>
      {discharges.map((one) =>
        one.code === 'bill_has_faults' ? (
          <Stopped row={one} />
        ) : (
          one.outcome === 'rejected' && <Refusal of={one.encounter} code={one.code} message={one.message} />
        ),
      )}
      <TasksOf rows={discharges} />
      {taken.length > 0 && (
        <Panel>
          <Table
            rows={taken}
            rowKey={(row) => taken.indexOf(row)}
            empty=""
            onOpen={(row) => reported.includes(row) && setOpen(row)}
            columns={[
              { title: words.stayNumber, cell: (row) => <b class="mono">{row.encounter}</b> },
              { title: words.result, cell: (row) => <Outcome of={row.reversed ? 'reversed' : row.outcome} /> },
              { title: words.remark, cell: (row) => nodeText(remark(row)) },
            ]}
          />
        </Panel>
      )}
    </>
  );
}

function stepsBefore(faults: number, preview: Load<Preview>, settles: boolean): Step[] {
  const [next = '', ...later] = settles
    ? [settleWords.settle, settleWords.insurers, settleWords.payment]
    : [words.stepReport, words.stepClaim, words.stepDecision, words.stepPayment];
  const previewed: Step = preview.data
    ? { name: settleWords.preview, note: settleWords.about(amount(preview.data.patient_pays_fen)), state: 'done' }
    : { name: settleWords.preview, note: preview.loading ? settleWords.asking : '' };
  return [
    { name: words.billCheck, note: words.faultCount(faults), state: faults ? 'open' : 'done' },
    ...(settles ? [previewed] : []),
    { name: next, note: words.notYet, state: faults ? undefined : 'open' },
    ...later.map((name) => ({ name })),
  ];
}

type FindingsProps = {
  files: Checked[];
  only?: Checked['bills'][number];
  preview: Load<Preview>;
  isDraft?: boolean;
  home?: Home;
};

function Findings({ files, only, preview, isDraft, home }: FindingsProps) {
  const bills = files.flatMap((file) => file.bills);
  const previewed = only?.has_payment_split && preview.data;
  const shares = previewed && { total: previewed.total, funds: previewed.public, shares: previewShares(previewed) };
  return (
    <>
      {shares && <Bar {...shares} aside={settleWords.preview} />}
      <div class="stack">
        <Skipped files={files} />
        {only && only.report !== 'new' && <Notice tone="warn">{wordFor(reportWords, only.report)}</Notice>}
        {(preview.data ?? only)?.notes.map((one) => (
          <Notice tone="warn">{inLanguage([one.text_zh, one.text])}</Notice>
        ))}
        {only ? <Faults bill={only} found={preview.data?.faults ?? only.faults} /> : bills.length > 0 && <Bills bills={bills} />}
        {only && <Warnings of={only.warnings} />}
        {only && shares && <PayerTable bill={only} isDraft={isDraft} {...shares} />}
        {only && <PreviewNote bill={only} home={home} preview={preview} />}
        {files.flatMap(({ name, passed_over }) =>
          passed_over.map((note) => (
            <p class="small soft">
              {name}: <NodeText of={note} />
            </p>
          )),
        )}
      </div>
    </>
  );
}

function dueTitle(isPreviewed: boolean, isCorrection: boolean) {
  const estimate = isCorrection ? settleWords.previewBears : settleWords.previewPays;
  return isPreviewed ? estimate : words.openAmount;
}

function usePreview(content: Content | undefined, { home, isPending }: HomeChoice) {
  const ask = () => sendFile(api, withQuery('/v1/counter/preview', home), content);
  return useLoad<Preview>(content && !isPending ? ask : null, [home]);
}

function Review({ files, onFiles }: OnFiles & { files: Checked[] }) {
  // Kept across attempts, so that the next one goes on with the files that are left.
  const [reports] = useState(new Map<Checked, Report>());
  const [settled, setSettled] = useState<Settled>();
  const write = useWrite();
  const bills = files.flatMap((file) => file.bills);
  const skipped = files.flatMap((file) => file.skipped).length;
  const only = bills.length === 1 ? bills[0] : undefined;
  const content = only && skipped === 0 ? files.find((file) => file.bills.length)?.content : undefined;
  const isCorrection = only?.report === 'correction';
  const asks = content && (only?.report === 'new' || isCorrection) && maySettle() && !files[0]?.draft;
  const settles = Boolean(content) && maySettle() && only?.report !== 'too_late';
  const choice = useHome(settles ? only?.person : '');
  const { home, isPending } = choice;
  const preview = usePreview(asks ? content : undefined, choice);
  const found = bills.flatMap((bill) => faultsOf(bill, false, preview.data?.faults ?? bill.faults));
  const faults = found.length + skipped;
  const waits = preview.data ? preview.data.faults.length > 0 : found.some((one) => one.waits);
  useFocusOnMain(settles && !preview.loading && !waits);
  const report = async (client: Client) => {
    for (const file of files) {
      if (file.bills.length && !reports.has(file)) reports.set(file, await sendFile(client, '/v1/discharges', file.content));
    }
  };
  if (only && [...only.faults, ...(preview.data?.faults ?? [])].some(({ code }) => code === 'earlier_version'))
    return <Superseded bill={only} next={<OtherBill sent={files[0]?.sent} isNext onFiles={onFiles} />} />;
  // After a lost answer, the node calls the clerk's own request a repeat.
  const saysRepeated = !write.wasOpen || bills.some(isRepeated);
  if (settled)
    return (
      <Settlement
        id={settled.stay}
        bill={only}
        preview={preview.data}
        remark={
          settled.repeated && !settled.message?.includes("the patient's name")
            ? saysRepeated
              ? reportWords.repeated
              : undefined
            : settled.message && remarkOf(settled.message)
        }
      />
    );
  if (write.state === 'done')
    return (
      <>
        <Skipped files={files.map((file) => ({ ...file, ...reports.get(file) }))} />
        <Reported reports={reports} saysRepeated={saysRepeated} />
      </>
    );
  const isOtherPatient = preview.data?.notes.some(({ code }) => code === 'reverses_other_person');
  const isUncovered = preview.data?.notes.some(({ code }) => code === 'not_covered');
  const ready = isUncovered ? words.visitNotCovered : settles ? settleWords.ready : words.readyToReport;
  const checked = faults ? words.hasFaults(faults) : isOtherPatient ? settleWords.otherPatient : ready;
  const previewed = only?.has_payment_split ? preview.data : undefined;
  return (
    <>
      <BillHead
        title={write.state === 'idle' ? checked : dischargeTitle()}
        bill={only}
        steps={stepsBefore(faults, preview, settles)}
      />
      {settles && <InsuredIn choice={choice} isReported={only?.report !== 'new'} />}
      <div class="counter-columns">
        <Findings files={files} home={home} only={only} preview={preview} />
        <Panel title={only && !isRepeated(only) && dueTitle(Boolean(previewed), isCorrection)} padded>
          {only && <PatientsShare bill={only} preview={previewed} />}
          <WriteState write={write} sent={selectedText(only)} />
          {isPending && <p>{regionWords.askFirst}</p>}
          {settles && !isPending && !isUncovered && (
            <Settle home={home} content={content} report={only?.report} hasFaults={waits} write={write} onSettled={setSettled} />
          )}
          {bills.length > 0 && !isUncovered && !choice.typed.region && !(settles && only?.report !== 'new') && (
            <WriteButton write={write} class={settles ? '' : 'main'} onClick={() => write.run(report)}>
              {settles ? settleWords.reportOnly : words.report(bills.length)}
            </WriteButton>
          )}
          {bills.length > 0 && faults > 0 && !settles && !bills.some((one) => one.faults.length) && (
            <p class="small soft">{words.reportAsItIs}</p>
          )}
          {!write.busy && (
            <OtherBill sent={files[0]?.sent} isNext={Boolean(isUncovered) || (settles && waits)} onFiles={onFiles} />
          )}
        </Panel>
      </div>
    </>
  );
}

/** Nothing of a draft can be sent, but its file may also have an interim bill or a cancellation. */
function Draft({ file, draft, onFiles }: OnFiles & { file: Checked; draft: Checked }) {
  const [isLeftOut, leaveOut] = useState(false);
  const [bill] = draft.bills;
  const choice = useHome(bill?.person);
  const preview = usePreview(draft.content, choice);
  if (isLeftOut || !bill) return <Review files={[file]} onFiles={onFiles} />;
  const previewed = bill.has_payment_split ? preview.data : undefined;
  const faults = faultsOf(bill, false, preview.data?.faults ?? bill.faults).length;
  return (
    <>
      <BillHead title={settleWords.draft} bill={bill} steps={stepsBefore(faults, preview, maySettle())} />
      <InsuredIn choice={choice} isReported={bill.report !== 'new'} />
      <div class="counter-columns">
        <Findings files={[draft]} home={choice.home} only={bill} preview={preview} isDraft />
        <Panel title={dueTitle(Boolean(previewed), bill.report === 'correction')} padded>
          <PatientsShare bill={bill} preview={previewed} />
          <p>{file.sent ? draftWords.awaitFinal : settleWords.draftAdvice}</p>
          <OtherBill sent={file.sent} isNext onFiles={onFiles} />
          {file.bills.map(({ reversed }) => (
            <button type="button" class="button" onClick={() => leaveOut(true)}>
              {reversed ? settleWords.toCancellation : settleWords.toInterim}
            </button>
          ))}
        </Panel>
      </div>
    </>
  );
}

export function dischargeTitle() {
  if (!isKind('hospital')) return settleWords.sale;
  return maySettle() ? settleWords.discharge : words.discharge;
}

export function Discharge() {
  const [files, setFiles] = useState<File[] | SentBill>();
  const checked = useLoad(files ? () => (Array.isArray(files) ? checkAll(files) : checkSent(files)) : null, [files]);
  useFocusOnMain(!files);
  const first = checked.data?.[0];
  if (first?.draft) return <Draft file={first} draft={first.draft} onFiles={setFiles} />;
  if (checked.data) return <Review files={checked.data} onFiles={setFiles} />;
  return (
    <>
      <Head title={dischargeTitle()} note={words.checkedFirst} />
      <Loaded of={checked}>{() => null}</Loaded>
      {hasRole('data_officer') && (!files || checked.error) && <SentBills onOpen={setFiles} />}
      <SelectFiles label={words.selectFiles} class="counter-drop" onFiles={setFiles} />
      <p class="soft">{words.fileAdvice}</p>
    </>
  );
}
