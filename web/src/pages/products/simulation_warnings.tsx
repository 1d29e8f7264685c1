// The warnings among the notes of a simulation. The node writes them in English.

import { inLanguage } from '../../core';
import { NodeText, Notice } from '../../ui';

const MARK = 'WARNING: ';
const CHINESE: [RegExp, string][] = [
  [
    /^Lines that repeat another line: (\d+), with a total of (.+)\. Each.*/,
    '有 $1 行与其他行相同，合计 $2，均已计入。如属重复，请删除。',
  ],
  [/^Lines that share a person .*: (\d+)\. They.*/, '有 $1 行的证件号疑为占位内容，相同者按同一人计算免赔额。请补全证件号。'],
  [/^The lab.* sum of outside_catalogue\.$/, '实验室账单仅含每人全年的目录外费用。'],
  [/^The lab.* sum of inside_catalogue\.$/, '实验室账单仅含每人全年的目录内自付费用。'],
  [/^The lab.* sum of open\.$/, '实验室账单仅含每人全年的个人负担总额，不区分目录内外。'],
  [/^The lab.* noise for pricing\.$/, '实验室账单的噪声过大，不宜用于定价。'],
  [/^The lab.* the diagnoses (.+)\.$/, '实验室账单仅含主要诊断为 $1 的费用。'],
  [/^These bills cannot price liability (\d+) \((.+) \| .*/, '这些账单无法测算责任 $1（$2），请勿采用其赔付金额。'],
  [/^The product covers ordinary visits.*/, '本产品保障普通门急诊，但账单中没有此类账单。表格请用“账单类型”列注明。'],
  [/^A table has no item codes.*/, '表格没有项目编码，针对特定项目的分项限额未起作用，赔付金额可能偏高。'],
  [
    /^Some bills do not state the fact (\w+)\..*/,
    '部分账单未载明 $1，计为待人工审核；“全部赔付”按赔付最高的情形计算。请在表格中增加 $1 列。',
  ],
];

export const isWarning = (note: string) => note.startsWith(MARK);

export function translated(note: string) {
  const text = note.slice(MARK.length);
  const rule = CHINESE.find(([pattern]) => pattern.test(text));
  return inLanguage([rule ? text.replace(rule[0], rule[1]) : text, text.replace(/\(.+ \| /, '(')]);
}

export const Warnings = ({ notes }: { notes: readonly string[] }) =>
  notes.some(isWarning) ? (
    <Notice tone="warn">
      {notes.filter(isWarning).map((note) => (
        <p key={note}>
          <NodeText of={translated(note)} />
        </p>
      ))}
    </Notice>
  ) : null;
