// A list of persons goes in as it is, and comes back with a result for each line.

import type { ComponentChildren } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import {
  api,
  type Client,
  downloadBase64,
  go,
  type PageProps,
  type PostAnswer,
  readBase64,
  today,
  useKept,
  useLoad,
  useWrite,
  type Write,
} from '../../core';
import {
  Checkbox,
  doubtsIn,
  Empty,
  FileButton,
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
import { allProducts, type Choice, choicesOf, keyOf, optionOf } from './data';
import { endOfYearFrom, firstDayOf } from './enrol_form';
import { enrolWords } from './enrol_words';
import { columnWords, resultWords, importWords as words } from './import_words';
import { ListLines } from './list_lines';
import { PreviewOfList, useAcceptance } from './list_preview';
import { words as termWords } from './words';

type Answer = PostAnswer<'/v1/policies/import'>;
type Line = Answer['lines'][number];
type Kind = keyof typeof resultWords;

const TONES: Partial<Record<Kind, string>> = { insured: 'ok', ready: 'ok', guardian: 'warn', pending: 'warn', refused: 'bad' };

function kindOf({ result, code }: Line, isCheck: boolean): Kind {
  if (result !== 'insured') return result as Kind;
  if (code === 'already' || code === 'repeated') return code;
  return isCheck ? 'ready' : 'insured';
}

function Lines({ answer }: { answer: Answer }) {
  const lines = answer.lines
    .filter((line) => line.line > answer.heading_line)
    .map((line) => ({ ...line, state: kindOf(line, answer.checked) }));
  const reason = {
    title: enrolWords.reason,
    class: 'why',
    cell: (line: Line) => (line.reason ? <NodeText of={line.reason} zh={line.reason_zh} /> : undefined),
  };
  const cells = answer.heading.map((title, at) => ({
    title,
    class: 'nowrap',
    cell: (line: Line) => line.cells[at] || undefined,
  }));
  const columns = lines.some((line) => line.reason) ? [reason, ...cells] : cells;
  return <ListLines lines={lines} names={resultWords} tones={TONES} columns={columns} />;
}

function summaryOf(answer: Answer, { state, wasOpen }: Write) {
  const { checked, counts } = answer;
  if (checked) return state === 'idle' ? words.checked(newPersons(answer), counts.refused) : words.outcomeOpen;
  return wasOpen
    ? words.importedAgain(newPersons(answer) + counts.already, counts.refused)
    : words.imported(newPersons(answer), counts.refused);
}

function Result({ file, answer, write, children }: { file: File; answer: Answer; write: Write; children: ComponentChildren }) {
  const { refused_base64: refused, counts } = answer;
  const save = () => downloadBase64(`${file.name}.refused.xlsx`, refused ?? '');
  return (
    <Panel
      title={file.name}
      aside={
        refused && (
          <button type="button" class="button small" onClick={save}>
            {words.saveRefused}
          </button>
        )
      }
    >
      <Notice tone={counts.refused ? 'warn' : 'ok'}>
        <b>{summaryOf(answer, write)}</b>
        {counts.without_consent > 0 && <p>{words.withoutConsent(counts.without_consent)}</p>}
        {answer.checked && <p>{words.notChecked}</p>}
      </Notice>
      {children}
      <Lines key={String(answer.checked)} answer={answer} />
    </Panel>
  );
}

const newPersons = ({ counts }: Answer) => counts.insured + counts.guardian + counts.pending;

const Progress = ({ text }: { text: string }) => (
  <Panel padded>
    <p role="status">{text}</p>
    <progress aria-label={text} />
  </Panel>
);

function Import({ chosen, choices }: { chosen: Choice; choices: Choice[] }) {
  const from = firstDayOf(chosen.version);
  const [entry, setEntry] = useKept(`import/${keyOf(chosen)}`, {
    from,
    to: endOfYearFrom(from),
    holder: '',
    table: NO_CHOICES,
    again: false,
  });
  const [file, setFile] = useState<File>();
  const [asked, ask] = useState<{ file: File; entry: typeof entry }>();
  const [imported, setImported] = useState<Answer>();
  const write = useWrite();
  const send = async (
    client: Client,
    { file: list, entry: { holder, table, ...rest } }: NonNullable<typeof asked>,
    accept?: string,
  ) => {
    const named = { from: rest.from || undefined, holder: holder.trim() || undefined, ...givenChoices(table) };
    const body = { ...rest, ...named, product: chosen.product, version: chosen.version.version, check: !accept, accept };
    return client.post('/v1/policies/import', {
      body: { ...body, file_name: list.name, file_base64: await readBase64(list, 2) },
    });
  };
  const checked = useLoad(asked ? () => send(api, asked) : null, [asked]);
  const acceptance = useAcceptance(checked.data?.preview);
  const check = (list: File, table: typeof entry.table) => {
    const next = { ...entry, table };
    setEntry(next);
    write.reset();
    setImported(undefined);
    setFile(list);
    ask({ file: list, entry: next });
  };
  // Lines and columns that were chosen for one file mean something else in the next.
  const select = (list: File) => check(list, asked ? NO_CHOICES : entry.table);
  useEffect(() => () => setEntry((left) => ({ ...left, table: NO_CHOICES })), []);
  const field = <K extends keyof typeof entry>(name: K) => ({
    value: entry[name],
    onChange: (value: (typeof entry)[K]) => setEntry({ ...entry, [name]: value }),
  });
  const setDays = (first: string, to: string) => setEntry({ ...entry, from: first, to });
  const setFrom = (day: string) => setDays(day, entry.to === endOfYearFrom(entry.from) ? endOfYearFrom(day) : entry.to);
  const enrol = async (client: Client) => asked && setImported(await send(client, asked, checked.data?.preview.fingerprint));
  const isCurrent = asked?.entry === entry;
  const persons = checked.data ? newPersons(checked.data) : 0;
  return (
    <>
      <fieldset class="panel padded stack" disabled={write.busy}>
        <div class="fields">
          <Select
            label={termWords.product}
            value={keyOf(chosen)}
            onChange={(key) => go(`import/${key}`)}
            options={choices.map(optionOf)}
          />
          <TextField label={enrolWords.from} type="date" min={today()} value={entry.from} onChange={setFrom} />
          <TextField
            label={enrolWords.to}
            type="date"
            min={entry.from}
            value={entry.to}
            onChange={(to) => setDays(entry.from, to)}
          />
          <TextField label={words.holder} {...field('holder')} />
        </div>
        <details>
          <summary class="soft">{words.more}</summary>
          <Checkbox label={words.again} {...field('again')} />
        </details>
        <TableChoices
          {...field('table')}
          onAnswer={(table) => file && check(file, table)}
          problem={checked.error}
          meanings={columnWords}
          hasSenders
        />
        <div class="row">
          <FileButton class={file ? '' : 'main'} label={words.selectList} onFile={select} />
          {file && !isCurrent && (
            <button type="button" class="button main" onClick={() => check(file, entry.table)}>
              {words.checkAgain}
            </button>
          )}
          {isCurrent && persons > 0 && !imported && (
            <WriteButton write={write} disabled={acceptance.isMissing} onClick={() => write.run(enrol)}>
              {words.enrol(persons)}
            </WriteButton>
          )}
        </div>
        <p class="small soft">
          {words.about}
          {chosen.version.version > 1 && words.aboutRenewal}
        </p>
      </fieldset>
      <WriteState write={write} />
      {write.busy && <Progress text={words.enrolling(persons)} />}
      {asked && doubtsIn(checked.error?.message).length === 0 && (
        <Loaded of={checked}>
          {(answer) => (
            <Result file={asked.file} answer={imported ?? answer} write={write}>
              <PreviewOfList of={answer.preview} choices={asked.entry.table} meanings={columnWords} acceptance={acceptance} />
            </Result>
          )}
        </Loaded>
      )}
    </>
  );
}

export function ListImport({ route }: PageProps) {
  const products = useLoad(allProducts, []);
  const choices = choicesOf(products.data);
  const chosen = choices.find((one) => keyOf(one) === route.parts.join('/')) ?? choices[0];
  return (
    <div class="products stack">
      <Head title={termWords.importList} />
      <Loaded of={products}>
        {() =>
          chosen ? (
            <Import key={keyOf(chosen)} chosen={chosen} choices={choices} />
          ) : (
            <Panel>
              <Empty>{enrolWords.noProduct}</Empty>
            </Panel>
          )
        }
      </Loaded>
    </div>
  );
}
