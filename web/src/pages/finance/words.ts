import { count, currency, defineWords, plural } from '../../core';

export const words = defineWords({
  title: ['月末结账', 'Month end'],
  note: ['下载工作簿，会为赔案清单中的每个案件记一次调阅。', 'The workbook records an access to each claim of its register.'],
  month: ['月份', 'Month'],
  product: ['产品', 'Product'],
  download: ['下载工作簿', 'Download the workbook'],
  none: ['截至该月末，尚无保单或理赔。', "There was no policy or claim by this month's end."],
  incomplete: (months: string) => [
    `数据不完整：本节点 ${months} 的核定或付款记录与链上不符。若持续如此，请运维人员从较新的备份恢复。`,
    `INCOMPLETE: this node's decisions or payments of ${months} differ from the chain. If this lasts, have the operator restore a newer backup.`,
  ],
  unknown: (n: number) => [
    `另有 ${count(n)} 件未决案件金额未知，未计入未决赔款。`,
    `Pending lacks ${plural(n, 'waiting claim')}: amount unknown.`,
  ],
  invoices: (n: number) => [
    `另有 ${count(n)} 份已提交的票据待受理，金额未知。`,
    `Not reported yet, amount unknown: ${plural(n, 'submitted invoice')}.`,
  ],

  summary: () => [`汇总（${currency()}）`, `Summary (${currency()})`],
  insurer: ['承保公司', 'Insurer'],
  all: ['合计', 'All'],
  share: ['份额', 'Share'],
  paid_in_month_fen: ['本月已付', 'Paid in the month'],
  paid_fen: ['累计已付', 'Paid in all'],
  payable_fen: ['已决未付', 'Payable'],
  pending_fen: ['未决赔款', 'Pending'],
  overpaid_fen: ['多付待追回', 'Overpaid'],

  lossRatio: ['赔付率', 'Loss ratio'],
  coverYear: (year: number) => [`${year} 年起保`, `Cover from ${year}`],
  earned: (sum: string) => [`已赚保费 ${sum}`, `Earned premium ${sum}`],
  noPremium: ['产品未载明保费，无法计算赔付率。', 'The product states no premium, so it has no loss ratio.'],
  formula: [
    '赔付率 =（已付 + 已决未付 + 未决）÷ 已赚保费，不含未报案赔款。',
    'Paid, payable and pending, divided by the earned premium. Unreported claims are not included.',
  ],

  triangle: () => [`流量三角形（累计，${currency()}）`, `Triangle (cumulative, ${currency()})`],
  paid: ['已付', 'Paid'],
  incurred: ['含已决未付和未决', 'With payable and pending'],
  discharge: ['出院月份', 'Discharged in'],
  later: (months: number) => (months ? [`${months} 个月后`, `Month +${months}`] : ['当月', 'Same month']),
  noAmounts: ['尚无赔款。', 'No claim has an amount yet.'],

  bank: ['银行对账', 'Bank statement'],
  bankAdvice: [
    '按银行流水号核对本公司全部产品的转账和已结清的医院月结，不会记账。',
    "Compares transfers and settled accounts of all products by the bank's reference. Nothing is booked.",
  ],
  choose: ['选择银行对账单', 'Choose a statement'],
  agrees: (n: number) => [`对账一致，共 ${count(n)} 个流水号。`, `Statement and books agree in ${plural(n, 'reference')}.`],
  differs: (n: number, matched: number) => [
    `有 ${count(n)} 处差异，${count(matched)} 个流水号一致。`,
    `${plural(n, 'difference')}. References that agree: ${count(matched)}.`,
  ],
  totals: (bank: string, books: string) => [
    `净支出：对账单 ${bank}，账面 ${books}。`,
    `Paid out: ${bank} by the statement, ${books} by the books.`,
  ],
  first: (n: number) => [`仅列出前 ${count(n)} 处。`, `Only the first ${count(n)} are listed.`],
  difference: ['差异', 'Difference'],
  reference: ['流水号', 'Reference'],
  lines: ['对账单行号', 'Lines'],
  statement: ['对账单金额', 'Statement'],
  books: ['账面金额', 'Books'],
  booked: ['账面记录', 'Booked'],
  account: (month: string, hospital: string) => [`${hospital} ${month} 月结`, `Account ${month} with ${hospital}`],
});

export const stepWords = defineWords({
  waiting: ['正在准备', 'Preparing'],
  policies: ['正在统计保单', 'Reading policies'],
  claims: ['正在统计案件', 'Reading claims'],
  register: ['正在生成赔案清单', 'Writing the register'],
});

export const differenceWords = defineWords({
  other_amount: ['金额不符', 'Other amount'],
  repeated: ['流水号重复', 'Repeated reference'],
  other_month: ['记在其他月份', 'Booked in another month'],
  only_statement: ['银行有，账面无', 'Only in the statement'],
  only_books: ['账面有，银行无', 'Only in the books'],
});

export const meaningWords = defineWords({
  reference: ['流水号', 'reference'],
  debit: ['借方（支出）', 'paid out'],
  credit: ['贷方（收入）', 'paid in'],
  amount: ['带正负号的金额', 'signed amount'],
  direction: ['借贷标志', 'debit or credit'],
  day: ['交易日期', 'day'],
});
