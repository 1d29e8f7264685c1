// Finds the places and the ways on in a message about a table (src/formats/input/table_notes.cpp).

export type Choices = { columns: string; rows: string; sheet: string; encoding: string; sender: string };
export type Way = { field: 'columns' | 'rows' | 'sheet'; value: string };
/** `remedy`: how to correct the file. */
type Doubt = { text: string; remedy: string; ways: Way[] };

export const NO_CHOICES: Choices = { columns: '', rows: '', sheet: '', encoding: '', sender: '' };

export const givenChoices = (choices: Choices): Partial<Choices> =>
  Object.fromEntries(Object.entries(choices).filter(([, value]) => value.trim()));

export const withWay = (choices: Choices, { field, value }: Way): Choices => ({
  ...choices,
  [field]: field === 'sheet' || !choices[field].trim() ? value : `${choices[field]},${value}`,
});

function waysIn(advice: string): Way[] {
  return [...advice.matchAll(/--(columns|rows|sheet) ([^ )]+(?: or \w+=\w+)*)/g)]
    .flatMap(([, field, values = '']) =>
      values.split(' or ').map((value) => ({ field: field as Way['field'], value: value.replace(/,$/, '') })),
    )
    .filter(({ value }) => !value.endsWith('=TEXT'));
}

/** None if the message is about something else. */
export function doubtsIn(message = ''): Doubt[] {
  const all = /the table may mean something else than is read; (.*?)(?:\. To leave [a-z ]+ out: --columns \S+)?$/s.exec(
    message,
  )?.[1];
  return (all?.split('; ') ?? []).map((part) => {
    const [, text = part, advice = ''] =
      /^(column .* in line \d+(?: and \d+ more)?)(.*)$/.exec(part) ?? /^(.*) \((.*)\)$/.exec(part) ?? [];
    const column = /^column ([A-Z]+)/.exec(text)?.[1];
    const [first = ''] = advice.split(', or ');
    return {
      text,
      remedy: first.includes('--') ? '' : first,
      ways: waysIn(column ? `${advice} --columns ignore=${column}` : advice),
    };
  });
}

/** In this order. NodeText deals with what remains English. */
const CHINESE: [RegExp, string][] = [
  [/^column (.*) has (.*) in line (\d+)( and \d+ more)?$/, 'column $1: line $3$4$2'],
  [/below the title in line (\d+)/, '位于第 $1 行的标题之下，该标题可能改变其含义'],
  [/lines? (\d+(?:(?:-|, )\d+)*)/g, '第 $1 行'],
  [/ and (\d+) more/g, '及另外 $1 行'],
  [/a masked number in (.*)/, '$1 的号码已脱敏，请导出完整号码'],
  [/one amount for several rows in (.*)/, '$1 的金额跨行合并，请逐行填写'],
  [/another unit(?: in (.*))?/, '$1 金额单位不是“元”，请换算后再提交'],
  [/an amount that is not paid in (.*)/, '$1的金额为空、为零或为负数'],
  [/only the further id in column ([A-Z]+)/, '仅 $1 列的其他编号'],
  [/a word for a failure/, '含有失败或拒绝字样'],
  [/an access above the heading/, '表头上方有调阅记录，请将表头移至首行'],
  [/only the cells beside the table/, '仅表格范围之外的单元格'],
  [/no time/, '没有时间'],
  [/no login/, '没有登录名'],
  [/not known as a stay by column ([A-Z]+)/, '$1 列未表明是住院'],
  [/another signer/, '签字人与应签字人不符'],
  [/an unknown heading/, '的列名含义不明确，请指定或忽略该列'],
  [/a note that may matter/, '该说明可能影响办理，请核对'],
  [/an empty cell in (.*), which marks others as leaving/, '$1 未填写，而其他行注明了减员'],
  [/two columns with one meaning, \w+/, '有两列含义相同，请指定读取哪一列'],
  [/different statements about one person/, '同一人的记录前后矛盾'],
  [/an empty cell/, '未填写'],
  [/by column ([A-Z]+)/, '按 $1 列筛除'],
  [/column ([A-Z]+)/g, '$1 列'],
  [/ and sheet/, ' 与sheet'],
  [/sheet (\d+|“”)/g, '工作表 $1'],
  [/both have such a table/, '均有数据，请逐个读取'],
  [/its title says something else/, '表名与本次操作不符'],
  [/a status/, '的状态可能表示该行不应办理'],
  [/no status/, '未填写状态'],
  [/a day/, '含有其他日期'],
  [/an amount(?: of a fund)?/, '含有未读取的金额'],
  [/no change below a person who leaves/, '紧接减员且未填增减类型，可能原为合并单元格'],
  [/a formula without a stored value/, '公式没有计算结果，请用表格软件打开并重新保存'],
  [/a heading of two rows/, '表头有两行，无法确定对应关系'],
  [/another heading/, '出现另一个表头，请将各表分别保存'],
  [/above the heading/, '表头上方'],
  [/an example/, '疑似模板中的示例'],
  [/the source is not one code/, '医院编码为空，或不是单个编码'],
  [/the target is not one code/, '医保编码不是单个编码'],
  [/the target has no name/, '缺少医保名称'],
  [/the name has more than 512 bytes/, '名称过长'],
  [/the source has a target in one line and none in another/, '同一编码既有对应编码，又标为无对应'],
  [/the source has more than 64 targets/, '对应编码超过 64 个'],
  [/a further code/, '含有未读取的编码'],
  [/an earlier line has this person with another day of birth/, '同一人员编号的出生日期前后不一致'],
  [/a refund that cannot be read/, '退费记录无法读取'],
  [/bills that a negative line cancels/, '被负数记录冲销的账单'],
  [/columns used: /, '已读取的列：'],
  [/left out: none/, '没有未读取的列'],
  [/left out: /, '未读取：'],
  [/struck out/, '带删除线'],
  [/hidden/, '已隐藏'],
  [/title or note/, '标题或说明'],
  [/\(no change\)/, '(无变动)'],
  [/as chosen/, '按设置忽略'],
  [/\(no amount\)/, '(无发生额)'],
  [/\(another month\)/, '(其他月份)'],
  [/no person/, '非人员行'],
  [/\(heading\)/, '(重复的表头)'],
  [/\(total\)/, '(合计)'],
  [/ \((.*)\)$/, '（$1）'],
  [/: +/g, '：'],
];

/** Quoted cells stay as the file has them. */
export function noteInChinese(text: string): string {
  const QUOTE = /“.*?”/g;
  const quotes = [...(text.match(QUOTE) ?? [])];
  return CHINESE.reduce((out, [english, chinese]) => out.replace(english, chinese), text.replace(QUOTE, '“”')).replace(
    /“”/g,
    () => quotes.shift() ?? '',
  );
}
