// What a user says about a table: its sheet, what a column means, and which rows count.

import { api, defineWords, type Problem, useLoad, wordFor } from '../core';
import { Select, TextField } from './fields';
import { NodeText } from './node_text';
import { ErrorNote, Notice } from './states';
import { type Choices, doubtsIn, noteInChinese, type Way, withWay } from './table_doubts';

const words = defineWords({
  choose: ['指定工作表、列、行和编码', 'Choose the sheet, columns, rows and encoding'],
  columns: ['指定或忽略列', 'Columns to use or ignore'],
  rows: ['筛选或忽略行', 'Rows to use or ignore'],
  rowsHint: [
    'D=成功：只读取 D 列为“成功”的行；ignore=5-9：忽略这些行；heading=3：表头在第 3 行',
    'D=paid takes only such rows; ignore=5-9 leaves lines out; heading=3 names the heading',
  ],
  sheet: ['工作表（序号或名称）', 'Sheet (number or title)'],
  encoding: ['文件编码', 'Encoding of the file'],
  usual: ['默认', 'as usual'],
  sender: ['已保存的来源设置', 'Saved sender'],
  doubts: [
    '尚未提交任何数据。请确认以下内容如何处理，或修改文件后重新选择。',
    'Nothing was sent. Say how to read these parts, or correct the file.',
  ],
  readSheet: (sheet: string) => [`读取工作表 ${sheet}`, `Read sheet ${sheet}`],
  ignoreColumn: ['此列无关，忽略', 'This column does not matter'],
  takeAs: (meaning: string) => [`作为“${meaning}”读取`, `Read it as: ${meaning}`],
  ignoreRows: ['忽略这些行', 'Leave these rows out'],
  useRows: ['照常读取这些行', 'Read them like the others'],
  harmless: ['已核对，不影响办理', 'It changes nothing'],
  heading: (lines: string) => [`以第 ${lines} 行为表头`, `The heading is in line ${lines}`],
  only: (text: string) => [`只读取为“${text}”的行`, `Only rows that say ${text}`],
});

export const ENCODINGS = ['UTF-8', 'GB18030', 'UTF-16LE', 'UTF-16BE', 'BIG5'];

function SenderField(field: { value: string; onChange: (name: string) => void }) {
  const { data, error } = useLoad(() => api.get('/v1/senders'), []);
  const names = data?.senders.map(({ name }) => [name, name] as const) ?? [];
  if (error) return <ErrorNote error={error} />;
  return names.length ? <Select label={words.sender} {...field} options={[['', words.usual], ...names]} /> : null;
}

type Meanings = Readonly<Record<string, string>>;

function labelOf({ field, value }: Way, meanings: Meanings, isOnly: boolean) {
  const [name = '', text = ''] = value.split('=');
  if (field === 'sheet') return words.readSheet(value);
  if (field === 'columns') return name === 'ignore' ? words.ignoreColumn : words.takeAs(wordFor(meanings, name));
  if (name === 'heading') return words.heading(text);
  if (name === 'ignore' || text === 'ignore') return words.ignoreRows;
  if (name !== 'use' && text !== 'use') return words.only(text);
  return isOnly ? words.harmless : words.useRows;
}

type Props = {
  value: Choices;
  onChange: (value: Choices) => void;
  /** Takes the place of onChange when a doubt is answered: for a page that then checks the file again. */
  onAnswer?: (value: Choices) => void;
  /** Of the request that had the table. */
  problem?: Problem | null;
  meanings?: Meanings;
  /** The route applies the choices that are saved for a sender. */
  hasSenders?: boolean;
};

export function TableChoices({ value, onChange, onAnswer = onChange, problem, meanings = {}, hasSenders }: Props) {
  const isChosen = (way: Way) => `,${value[way.field]},`.includes(`,${way.value},`);
  const doubts = doubtsIn(problem?.message);
  const field = (name: keyof Choices) => ({
    label: words[name],
    value: value[name],
    onChange: (text: string) => onChange({ ...value, [name]: text }),
  });
  const names = Object.entries(meanings);
  const isOpen = doubts.length > 0 || problem?.message.includes('--encoding') || Object.values(value).some(Boolean);
  return (
    <>
      {doubts.length > 0 && (
        <Notice tone="warn">
          <div class="stack">
            <b>{words.doubts}</b>
            {doubts.map(({ text, remedy, ways }) => (
              <div class="row" key={text}>
                <span class="grow">
                  <NodeText of={remedy ? `${text}; ${remedy}` : text} zh={noteInChinese(text)} />
                </span>
                {ways.map((way) => (
                  <button
                    type="button"
                    class="button small"
                    key={way.value}
                    disabled={isChosen(way)}
                    onClick={() => onAnswer(withWay(value, way))}
                  >
                    {labelOf(way, meanings, ways.length === 1)}
                  </button>
                ))}
              </div>
            ))}
          </div>
        </Notice>
      )}
      <details open={isOpen || undefined}>
        <summary class="soft">{words.choose}</summary>
        <div class="fields">
          <TextField {...field('columns')} placeholder={names[0] ? `${names[0][0]}=C,ignore=F` : 'ignore=F'} />
          <TextField {...field('rows')} />
          <TextField {...field('sheet')} />
          <Select {...field('encoding')} options={[['', words.usual], ...ENCODINGS.map((one) => [one, one] as const)]} />
          {hasSenders && <SenderField {...field('sender')} />}
        </div>
        <p class="small soft">{names.map((one) => one.join(': ')).join(', ')}</p>
        <p class="small soft">{words.rowsHint}</p>
      </details>
    </>
  );
}

export const LeftOut = ({ notes }: { notes?: readonly string[] | null }) =>
  notes?.length ? (
    <p>
      <NodeText of={`Left out: ${notes.join('; ')}.`} zh={`未读取：${notes.map(noteInChinese).join('；')}。`} />
    </p>
  ) : null;
