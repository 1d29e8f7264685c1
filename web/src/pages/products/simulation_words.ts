import { count, defineWords, plural } from '../../core';

export const simulationWords = defineWords({
  simulation: ['按历史账单测算', 'Simulate with past bills'],
  weight: ['每张账单代表（张）', 'Each bill stands for'],
  growth: ['费用增长', 'Growth of expenses'],
  goal: ['目标赔付率', 'Target payout ratio'],
  badWeight: ['请输入正数，例如 4.6', 'Type a number such as 4.6'],
  badPercent: ['请输入百分数，例如 8%', 'Type a percentage such as 8%'],
  selectBills: ['选择历史账单', 'Select past bills'],
  simulate: ['测算', 'Simulate'],
  exportResults: ['导出测算结果', 'Export the results'],
  running: ['正在测算…', 'Simulating…'],
  aboutBills: [
    '每行一张账单的 CSV 或 Excel 表格、FHIR 文件或医保接口交易报文，不超过 10 万张、16 MB。测算与正式理赔使用同一套规则；不保存，不上链。',
    'A CSV or Excel table with one bill in a line, a FHIR file, or calls of the national interface: up to 100,000 bills and 16 MB. They are computed like real claims. Nothing is stored.',
  ],
  outdated: [
    '方案或参数已修改，以下为修改前的结果。请重新测算。',
    'These results are from before your last change. Simulate again.',
  ],
  payoutRatio: ['赔付率', 'payout ratio'],
  payouts: ['赔付合计', 'Payouts'],
  personsPaid: ['获赔人数', 'Persons paid'],
  perPerson: ['人均赔付', 'Per person'],
  ifDeclined: ['人工审核均拒赔时', 'If adjusters decline'],
  adjusterBills: ['需人工审核的账单', 'Bills for adjusters'],
  waitingBills: ['等待期内的账单', 'Bills in waiting period'],
  uninsuredBills: ['不属任何人群的账单', 'Bills of no class'],
  bySize: ['按年度赔付', 'by payout'],
  byAge: ['按年龄', 'by age'],
  byLiability: ['按责任', 'by coverage'],
  unknownAge: ['年龄不详', 'not known'],
  size: (above: string, upTo: string) => {
    if (above === '0') return [`${upTo} 及以下`, `up to ${upTo}`];
    return upTo ? [`${above} – ${upTo}`, `${above} – ${upTo}`] : [`${above} 以上`, `above ${above}`];
  },
  unreadable: (n: number) => [`${count(n)} 张账单无法读取，未计入`, `Not counted: ${plural(n, 'unreadable bill')}`],
  difference: (sum: string, persons: number) => [
    `换成方案 B：赔付合计 ${sum}，获赔人数${persons < 0 ? '减少' : '增加'} ${count(Math.abs(persons))} 人。`,
    `With design B payouts change by ${sum}, and ${count(Math.abs(persons))} ${persons < 0 ? 'fewer' : 'more'} persons are paid.`,
  ],
  basis: (bills: number, weight: number, unit: string) => [
    `${count(bills)} 张账单，每张代表 ${weight} 张；金额单位：${unit}。`,
    `${plural(bills, 'bill')}, each stands for ${weight}. Amounts in ${unit}.`,
  ],
  moved: (years: string) => [`保单年度按账单时间调整为 ${years}。`, ` The policy year is moved to that of the bills: ${years}.`],
  forRatio: ['填写各人群的参保人数和保费后可得赔付率。', ' A payout ratio needs the persons and the premium of each class.'],
});

export const billColumnWords = defineWords({
  person: ['人员编号', 'Person'],
  admitted: ['入院日期', 'Day of admission'],
  discharged: ['出院日期', 'Day of discharge'],
  diagnosis: ['诊断编码', 'Diagnosis'],
  total: ['医疗总费用', 'Total'],
  paid_by_basic: ['医保支付', 'Paid by basic insurance'],
  above_price_limit: ['超限价自费（另计）', 'Above price limits'],
  other_fund: ['其他基金支付（另计）', 'Paid by a further fund'],
  class_c: ['自费金额', 'Outside the catalogue'],
  birth: ['出生日期', 'Day of birth'],
  equal_persons: ['同类人数', 'Equal persons'],
  class: ['投保版本', 'Class'],
  pre_existing: ['既往症', 'Pre-existing disease'],
  family: ['家庭号', 'Family'],
  kind: ['账单类型', 'Kind of bill'],
  settled: ['是否经医保结算', 'Settled by basic insurance'],
  hospital_grade: ['医院等级', 'Hospital grade'],
  away: ['是否异地就医', 'Out of town'],
  referral: ['是否转诊或备案', 'Referral'],
  emergency: ['是否急诊', 'Emergency'],
});
