// Why an approval gave no answer, in Chinese (src/node/lab/counting.cpp, answerer.cpp and the reader of tables).

import { doubtsIn, noteInChinese } from '../../ui/table_doubts';

/** The first one that fits gives the whole sentence. */
const CAUSES: [RegExp, string][] = [
  [/may give a wrong table/, '该年度结算文件存在以下疑点，请逐项核实。'],
  [
    /of (\d+) lines, (\d+) are unreadable and (\d+) are of another year.*? line (\d+)/,
    '文件共 $1 行，其中 $2 行无法读取，$3 行属于其他年度，超过 1% 的上限。请从第 $4 行开始核对。',
  ],
  [/^cannot (?:open|read) (.*)/, '无法读取文件 $1，请检查文件是否存在及其权限。'],
  [/sum of total is more than/, '文件的总费用合计与所填金额相差超过 0.5%，请检查导出的期间、列和金额单位。'],
  [/sum of paid_by_basic is more than/, '文件的医保支付合计与所填金额相差超过 0.5%，请检查导出的期间、列和金额单位。'],
  [/sum of class_c is more than/, '文件的自费金额合计与所填金额相差超过 0.5%，请检查导出的期间、列和金额单位。'],
  [/has no bill$/, '文件中没有结算记录。'],
  [/set its option lab_folder/, '本节点尚未配置结算文件目录（lab_folder）。'],
  [/changed while it was read/, '文件在读取过程中被修改，请待导出完成后重新批准。'],
  [/needs a heading with the columns (.*?);/, '表头缺少以下列：$1。'],
  [/the columns (\w+) and (\w+) both mean/, '$1 列与 $2 列含义相同，请指定读取哪一列。'],
  [/several columns mean (\w+)/, '有多列表示 $1，请指定读取哪一列。'],
  [/no line tells the (\w+)/, '所有记录均缺少 $1，请补充或指定该列。'],
  [/line (\d+): the amounts are negative/, '第 $1 行为负数金额，但找不到被冲销的原记录。请在原记录中扣减，或忽略该行。'],
  [/equal_persons:/, '结算文件不得使用 equal_persons 列，每人只能统计一次。'],
  [/has rounded them/, '证件号码的末几位已被表格软件改为 0，请将该列按文本格式重新导出。'],
  [/(.*) must be JSON/, '$1 须为 UTF-8 编码的 JSON，且只能包含 columns、rows 和 sheet。'],
  [/save .*as (?:CSV|UTF-8)/, '文件的格式或编码无法读取，请另存为 UTF-8 编码的 CSV。'],
  [/has more than|is longer than/, '文件或其中某行过大，请只导出一个年度的住院记录及所需的列。'],
  [/costs (\S+), but only (\S+) of the budget for (\d+)/, '本次答复需消耗预算 $1，但 $3 年度仅剩 $2。'],
  [/with small cells/, '细分查询累计消耗的预算超过 2，请确认后重新批准。'],
  [/has an answer to this question already/, '链上已有该查询的答复。如一直未显示，请重新发起查询。'],
];

function causeOf(message: string): string {
  const doubts = doubtsIn(message);
  if (doubts.length > 0) return `${doubts.map(({ text }) => noteInChinese(text)).join('；')}。`;
  for (const [english, chinese] of CAUSES) {
    const found = english.exec(message);
    if (found) return found[0].replace(english, chinese);
  }
  return '节点未能完成统计，请将英文原文转告节点管理员。';
}

export function errorInChinese(error: string): string {
  const [message = '', path] = error.split(/\nThe node's administrator writes such choices into (.*), as in /);
  return causeOf(message) + (path ? `如需指定列或忽略行，请节点管理员在 ${path} 中设置。` : '');
}
