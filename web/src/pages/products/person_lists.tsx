// Lists of agreements, premiums and deaths: the node reads the file, and the page sends the lines that the user has seen.

import type { ComponentChildren } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import {
  amount,
  api,
  type Client,
  type PostAnswer,
  type PostBody,
  readBase64,
  today,
  useInAddress,
  useKept,
  useLoad,
  useWrite,
} from '../../core';
import {
  type Choices,
  causeOf,
  doubtsIn,
  ErrorNote,
  FileButton,
  factWords,
  givenChoices,
  Head,
  Loaded,
  NO_CHOICES,
  NodeText,
  Notice,
  Panel,
  Select,
  TableChoices,
  TextField,
  WriteButton,
  WriteState,
} from '../../ui';
import { allProducts, isOwn, nameOf } from './data';
import { enrolWords } from './enrol_words';
import { columnWords, importWords } from './import_words';
import { ListLines } from './list_lines';
import { PreviewOfList, useAcceptance } from './list_preview';
import { lineStateWords, listWords as words } from './person_list_words';
import { words as termWords } from './words';

type List = PostAnswer<'/v1/lists/check'>;
type Line = List['lines'][number];
type Row = Line & { state: keyof typeof lineStateWords };
export type Task = {
  linesOfCall: number;
  /** `asked`: lines that staff must answer under To do. */
  send: (
    client: Client,
    lines: Line[],
  ) => Promise<{ refused: { index: number; reason: string }[]; unchanged?: number; asked?: number }>;
  /** The sentence about lines that changed nothing. */
  unchanged?: (n: number) => string;
  /** What the reading does not check. */
  later: string;
};

const TONES = { refused: 'bad', recorded: 'ok' };

function Rows({ rows }: { rows: Row[] }) {
  const optional = [
    { title: words.guardian, cell: (row: Row) => row.guardian },
    { title: factWords.died_on, cell: (row: Row) => row.died_on },
    { title: words.paid, class: 'num', cell: (row: Row) => (row.paid_fen === undefined ? '' : amount(row.paid_fen)) },
    {
      title: enrolWords.reason,
      class: 'why',
      cell: (row: Row) => row.reason && <NodeText of={row.reason} zh={causeOf(row.reason) ?? row.reason_zh} />,
    },
  ];
  const columns = [
    { title: words.number, cell: (row: Row) => row.person },
    ...optional.filter(({ cell }) => rows.some(cell)),
    { title: words.cells, class: 'soft', cell: (row: Row) => row.cells.filter(Boolean).join(' · ') },
  ];
  return <ListLines lines={rows} names={lineStateWords} tones={TONES} columns={columns} />;
}

type PreviewProps = Pick<UploadProps, 'task' | 'meanings'> & {
  name: string;
  list: List;
  choices: Choices;
  onBusy: (isBusy: boolean) => void;
};

function Preview({ name, list, task, onBusy, ...read }: PreviewProps) {
  const acceptance = useAcceptance(list.preview);
  // Kept across attempts, so that the next one goes on with the open lines.
  const [rows] = useState(() => list.lines.map((line): Row => ({ ...line, state: line.person ? 'open' : 'refused' })));
  const [sent, setSent] = useState({ lines: 0, unchanged: 0, asked: 0 });
  const write = useWrite();
  const of = (state: Row['state']) => rows.filter((row) => row.state === state);
  const record = async (client: Client) => {
    while (of('open').length) {
      const part = of('open').slice(0, task.linesOfCall);
      const { refused, unchanged = 0, asked = 0 } = await task.send(client, part);
      for (const row of part) row.state = 'recorded';
      for (const { index, reason } of refused) Object.assign(part[index] ?? {}, { state: 'refused', reason });
      setSent((before) => ({
        lines: before.lines + part.length,
        unchanged: before.unchanged + unchanged,
        asked: before.asked + asked,
      }));
    }
  };
  useEffect(() => onBusy(write.busy), [write.busy]);
  const [open, refused] = [of('open').length, of('refused').length];
  const isIdle = write.state === 'idle';
  return (
    <Panel
      title={name}
      aside={
        open > 0 && (
          <WriteButton write={write} disabled={acceptance.isMissing} onClick={() => write.run(record)}>
            {words.record(open)}
          </WriteButton>
        )
      }
    >
      <Notice tone={refused || (sent.unchanged && !write.wasOpen) || sent.asked || write.error ? 'warn' : 'ok'}>
        <b>{isIdle ? words.checked(open, refused) : words.recorded(of('recorded').length, refused, open)}</b>
        {sent.unchanged > 0 && !write.wasOpen && <p>{task.unchanged?.(sent.unchanged)}</p>}
        {sent.asked > 0 && <p class="strong">{words.asked(sent.asked)}</p>}
        {isIdle && <p>{task.later}</p>}
        {write.busy && <progress aria-label={words.recording} value={sent.lines} max={sent.lines + open} />}
      </Notice>
      <WriteState write={write} />
      <PreviewOfList of={list.preview} acceptance={acceptance} {...read} />
      <Rows rows={rows} />
    </Panel>
  );
}

type UploadProps = {
  /** Null while a field is missing. */
  reading: Omit<PostBody<'/v1/lists/check'>, 'file_base64'> | null;
  /** The values of the fields: a result holds only for them. */
  inputs: string[];
  about: string;
  meanings: Record<string, string>;
  task: Task;
  children?: ComponentChildren;
};

export function Upload({ reading, inputs, about, meanings, task, children }: UploadProps) {
  const [file, setFile] = useState<File>();
  const [choices, setChoices] = useState(NO_CHOICES);
  const [typed, setTyped] = useState(choices);
  const choose = (next: typeof choices) => {
    setTyped(next);
    setChoices(next);
  };
  const [isBusy, setBusy] = useState(false);
  const read =
    file &&
    reading &&
    (async () =>
      api.post('/v1/lists/check', {
        body: {
          ...reading,
          ...givenChoices(choices),
          preview: true,
          file_name: file.name,
          file_base64: await readBase64(file, 2),
        },
      }));
  const list = useLoad(read ?? null, [file, choices, ...inputs]);
  const select = (next: File) => {
    // Lines and columns that were chosen for one file mean something else in the next.
    choose(NO_CHOICES);
    setFile(next);
  };
  return (
    <>
      <fieldset class="panel padded stack" disabled={isBusy}>
        <div class="fields">{children}</div>
        {file && (
          <TableChoices value={typed} onChange={setTyped} onAnswer={choose} problem={list.error} meanings={meanings} hasSenders />
        )}
        <div class="row">
          <FileButton class={file ? '' : 'main'} label={importWords.selectList} onFile={select} />
          {typed !== choices && (
            <button type="button" class="button main" onClick={() => choose(typed)}>
              {importWords.checkAgain}
            </button>
          )}
        </div>
        <p class="small soft">{about}</p>
      </fieldset>
      {file && !reading && <Notice tone="warn">{words.fieldsMissing}</Notice>}
      {read && typed === choices && doubtsIn(list.error?.message).length === 0 && (
        <Loaded of={list}>
          {(data) => <Preview name={file.name} list={data} task={task} choices={choices} meanings={meanings} onBusy={setBusy} />}
        </Loaded>
      )}
    </>
  );
}

export function AgreedLists() {
  const [grantee, setGrantee] = useInAddress('insurer', '');
  const [to, setTo] = useKept('agreed/to', '');
  const [agreedOn, setAgreedOn] = useKept('agreed/on', '');
  const network = useLoad(() => api.get('/v1/audit/members', { query: { limit: 1 } }), []);
  const insurers = network.data?.institutions.filter(({ kinds }) => kinds.includes('insurer')) ?? [];
  const send: Task['send'] = (client, lines) => {
    const persons = lines.map(({ person, guardian }) => (guardian ? { value: person, guardian } : person));
    const scope = { grantee, purposes: ['HPAYMT'], classes: ['bill', 'clinical_summary', 'document'] };
    return client.post('/v1/agreed-lists', { body: { ...scope, to, agreed_on: agreedOn || undefined, persons } });
  };
  return (
    <div class="products stack">
      <Head title={words.agreed} />
      <ErrorNote error={network.error} retry={network.reload} />
      <Upload
        reading={grantee && to ? { purpose: 'agreed', to } : null}
        inputs={[grantee, to, agreedOn]}
        about={words.aboutAgreed}
        meanings={{
          name: columnWords.name,
          number: columnWords.number,
          guardian: columnWords.guardian,
          status: columnWords.status,
        }}
        task={{ linesOfCall: 10_000, send, later: words.laterAgreed }}
      >
        <Select
          label={words.insurer}
          value={grantee}
          onChange={setGrantee}
          options={[['', words.choose], ...insurers.map((one) => [one.institution, one.name] as const)]}
        />
        <TextField label={words.to} type="date" min={today()} value={to} onChange={setTo} />
        <TextField label={words.agreedOn} type="date" max={today()} value={agreedOn} onChange={setAgreedOn} />
      </Upload>
    </div>
  );
}

export function ReceivedPremiums() {
  const [product, setProduct] = useInAddress('product', '');
  const products = useLoad(allProducts, []);
  const own = products.data?.filter(isOwn).map((one) => [one.product, nameOf(one.versions[0]?.name)] as const) ?? [];
  const send: Task['send'] = (client, part) => {
    const lines = part.map(({ person, paid_fen }) => ({ person: { value: person }, paid_fen }));
    return client.post('/v1/policies/received', { body: { product: product || undefined, lines } });
  };
  return (
    <div class="products stack">
      <Head title={words.received} />
      <ErrorNote error={products.error} retry={products.reload} />
      <Upload
        reading={{ purpose: 'received' }}
        inputs={[product]}
        about={words.aboutReceived}
        meanings={{ name: columnWords.name, number: columnWords.number, amount: words.paid, status: columnWords.status }}
        task={{ linesOfCall: 200, send, unchanged: words.unchanged, later: words.laterReceived }}
      >
        <Select label={termWords.product} value={product} onChange={setProduct} options={[['', words.allProducts], ...own]} />
      </Upload>
    </div>
  );
}
