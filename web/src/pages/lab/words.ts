import { count, defineWords, money } from '../../core';

/** Costs and budgets are given in hundredths. */
export const words = defineWords({
  title: ['数据实验室', 'Laboratory'],
  about: ['向医保局查询住院人群的分布，只提供人数，不提供个人明细。', "Counts of a city's patients, from the bureau's bills."],
  budget: ['隐私预算', 'Privacy budget'],
  spent: (year: number, spent: number, all: number) => [
    `${year} 年度：已用 ${spent / 100}，总额 ${all / 100}`,
    `${year}: ${spent / 100} of ${all / 100} spent`,
  ],
  unknownFiles: (n: number) => [
    `本节点尚缺医保局的 ${n} 份文件，每份暂按 2 计。`,
    `Files of the bureau that have not arrived, each counted as 2: ${n}`,
  ],
  aboutBudget: [
    '每次答复都消耗该年度的预算。各机构共用，用后不恢复。',
    'Each answer spends budget of its year. All institutions share it, and it is not renewed.',
  ],
  questions: ['全部查询', 'All questions'],
  leftOut: (n: number) => [`另有 ${n} 项较早的未答复查询未列出`, `Older questions without an answer, not listed: ${n}`],
  none: ['暂无查询。各机构的查询及答复都会显示在这里。', 'Nobody has asked yet. The questions of all institutions appear here.'],
  question: ['查询内容', 'Question'],
  asker: ['申请机构', 'Asked by'],
  asked: ['申请日期', 'Asked on'],
  noise: ['噪声档位', 'Noise'],
  cost: ['所需预算', 'Cost'],
  state: ['状态', 'State'],

  ask: ['申请查询', 'Ask a question'],
  year: ['出院年度', 'Year of discharge'],
  bureau: ['答复机构', 'Bureau'],
  dimension: (n: number) => [`统计维度 ${n}`, `Dimension ${n}`],
  noDimension: ['不选', 'None'],
  counties: ['区县名称', 'Counties'],
  aboutCounties: ['每行一个，须与医保局文件中的写法一致。', "One in each line, as the bureau's file writes them."],
  only: ['限定主要诊断（选填）', 'Only these principal diagnoses (optional)'],
  reason: ['用途', 'Purpose'],
  isPublic: ['所有机构可见，请勿填写个人信息。', 'All institutions can read it, so name no person.'],
  longReason: ['说明过长，最多 200 字节（约 66 个汉字）。', 'The text is too long: at most 200 bytes, or 66 Chinese characters.'],
  manyCells: (n: number, most: number) => [
    `共 ${count(n)} 个分组，超过上限 ${count(most)}。请减少维度。`,
    `This gives ${count(n)} cells, and the limit is ${count(most)}. Remove a dimension.`,
  ],
  costs: (cost: number, left: number) => [
    `答复需消耗隐私预算 ${cost / 100}，该年度尚余 ${left / 100}。${cost > left ? '预算不足。' : ''}`,
    `The answer costs ${cost / 100}, and the year's privacy budget has ${left / 100} left.${cost > left ? ' That is not enough.' : ''}`,
  ],
  askedBefore: ['未提交：已有相同的查询待审批或已答复。', 'Nothing was sent: the same question is open or answered.'],
  openEarlier: ['查看该查询', 'Open that question'],
  send: ['提交申请', 'Send the question'],
  sendAgain: ['仍然提交', 'Ask anyway'],

  decision: ['审批', 'Your decision'],
  aboutControlTotals: [
    '请按财务账填写全年合计，不要从结算文件中取数。两者不符时，节点不予答复。',
    "Take the year's control totals from the accounts, not from the file. The node publishes nothing if they differ.",
  ],
  sumOfTotal: ['总费用合计（元）', 'Total expenses (yuan)'],
  sumOfBasic: ['医保支付合计（元）', 'Paid by basic insurance (yuan)'],
  sumOfClassC: ['自费金额合计（元）', 'Outside the catalogue (yuan)'],
  aboutApproval: [
    '答复向所有机构公开，发布后无法撤回。请先确认该年度的结算文件完整无误。',
    "All institutions can read the answer, and nobody can take it back. Check first that the year's file is complete.",
  ],
  failed: [
    '上次批准未生成答复。请排除以下问题后重新批准。',
    'The last approval gave no answer. Correct this, and approve again.',
  ],
  accept: ['已核实，仍予批准', 'I have checked this, and accept it'],
  whyRefused: ['驳回理由', 'Reason for a refusal'],
  approve: ['批准', 'Approve'],
  refuse: ['驳回', 'Refuse'],

  aboutNoise: (deviation: number) => [
    `为保护个人隐私，每个人数都加入了随机噪声，与实际人数通常相差不超过 ${(2 * deviation).toFixed(1)} 人，也可能为负数。`,
    `To protect each person, every count has random noise: it is usually within ${(2 * deviation).toFixed(1)} persons of the true count, and can be negative.`,
  ],
  chart: ['人数柱状图，数值见下表', 'Bar chart of the table below'],
  logarithmic: ['对数坐标', 'Logarithmic axis'],
  saveChart: ['保存图表（SVG）', 'Save the chart (SVG)'],
  saveTable: ['保存全部数据（CSV）', 'Save all counts (CSV)'],
  table: ['统计表', 'Table'],
  aboutGrey: ['灰色数字可能只是噪声', 'Grey counts may be noise alone'],
  persons: ['人数', 'Persons'],

  design: ['用此数据设计产品', 'Design a product with it'],
  noBills: [
    '只有按一项费用（可加年龄）统计的答复才能用于产品设计。',
    'The product designer takes only an answer by one amount, with or without age.',
  ],
  aboutBills: (title: string) => [
    `测算账单由答复“${title}”生成，不含诊断，仅适用于针对该项费用的年度免赔额。未住院者不在其中，请填写各人群的参保人数。`,
    `The bills come from the answer “${title}”. They have no diagnoses, and suit only a yearly deductible on this amount. Persons without a stay are missing, so enter the insured persons of each class.`,
  ],
  onlyDiagnoses: (range: string) => [
    `账单仅含主要诊断为 ${range} 的费用。`,
    `The bills have only the expenses for the diagnoses ${range}.`,
  ],
  muchNoise: (noise: number, sum: number) => [
    `噪声影响过大，不宜用于定价：合计 ${money(sum)}，噪声约 ${money(noise)}。定价要求不少于 50,000 人，且噪声不超过合计的 1%。`,
    `The noise is too large for pricing: about ${money(noise)} in a sum of ${money(sum)}. Pricing needs 50,000 persons, and noise of at most 1 %.`,
  ],
});

export const noiseWords = defineWords({ fine: ['精细', 'Fine'], medium: ['中等', 'Medium'], coarse: ['粗略', 'Coarse'] });

export const stateWords = defineWords({
  open: ['待审批', 'Waits for the bureau'],
  approved: ['已批准', 'Approved'],
  reading: ['正在统计', 'Counting'],
  publishing: ['正在发布', 'Publishing'],
  answered: ['已答复', 'Answered'],
  refused: ['已驳回', 'Refused'],
  ended: ['逾期未答复', 'Ended without an answer'],
  failed: ['统计失败', 'Counting failed'],
});
