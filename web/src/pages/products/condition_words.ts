// Conditions, cases and sublimits of a product file in words.

import { defineWords, listed, plural } from '../../core';
import { nameOf, percent, plain } from './data';
import { classesOf, type Design, type FileCase, type FileRange, type FileSublimit, fenOf, type When } from './design';

export const factNames = defineWords({
  settled: ['医保结算', 'Settlement by basic insurance'],
  basic_paid: ['统筹支付', 'Payment of the basic pool'],
  hospital_grade: ['医院等级', 'Hospital grade'],
  away: ['就医地', 'Place of treatment'],
  referral: ['转诊或备案', 'Referral'],
  emergency: ['急诊', 'Emergency'],
  class: ['参保人群', 'Class'],
});

export const valueNames = defineWords({
  settled_no: ['未经医保结算', 'not settled by basic insurance'],
  settled_yes: ['经医保结算', 'settled by basic insurance'],
  basic_paid_no: ['统筹支付为 0', 'the basic pool paid nothing'],
  basic_paid_yes: ['统筹有支付', 'the basic pool paid'],
  hospital_grade_3: ['三级医院', 'grade 3'],
  hospital_grade_2: ['二级医院', 'grade 2'],
  hospital_grade_1: ['一级医院', 'grade 1'],
  hospital_grade_none: ['未定级医院', 'no grade'],
  away_yes: ['异地就医', 'out of town'],
  away_no: ['本地就医', 'local'],
  referral_no: ['未转诊或备案', 'without referral'],
  referral_yes: ['已转诊或备案', 'with referral'],
  emergency_no: ['非急诊', 'no emergency'],
  emergency_yes: ['急诊', 'emergency'],
});

export const periodWords = defineWords({
  bill: ['每次', 'per bill'],
  day: ['每日', 'per day'],
  month: ['每月', 'per month'],
  year: ['每年', 'per year'],
  bed_day: ['每床日', 'per bed-day'],
});

export const conditionWords = defineWords({
  or: ['或', ' or '],
  and: ['，且', ' and '],
  ofClass: (name: string) => [name, `class "${name}"`],
  onlyIf: (when: string) => [`，仅限${when}`, `, only if ${when}`],
  caseText: (when: string, ratios: string) => [`${when}：赔付 ${ratios}`, `${when}: ${ratios}`],
  casePreExisting: (ratios: string) => [`，既往症 ${ratios}`, `, pre-existing ${ratios}`],
  caseDeductible: (sum: string) => [`，免赔额 ${sum}`, `, deductible ${sum}`],
  payoutText: (per: string, sum: string) => [`${per}最多赔付 ${sum}`, `payout up to ${sum} ${per}`],
  billsText: (per: string, n: number) => [`${per}最多赔付 ${n} 次`, `up to ${plural(n, 'paid bill')} ${per}`],
  expenseText: (per: string, sum: string) => [`费用${per}最多计入 ${sum}`, `expenses count up to ${sum} ${per}`],
  forItems: (codes: string) => [`（项目编码 ${codes}）`, ` (items ${codes})`],
  together: (names: string) => [`，与${names}合计`, `, together with ${names}`],
  aboutCurve: [
    '曲线不含取决于就医情况的条款，也不含无法按此费用折算的分项限额；测算和试算均已包含。',
    'The curve leaves out terms that depend on the facts of a bill, and sublimits that do not follow from this expense. The simulation and the sample bill have them all.',
  ],

  appliesIf: ['适用条件', 'Applies only if'],
  cases: ['附条件的赔付比例', 'Conditional ratios'],
  sublimits: ['分项限额', 'Sublimits'],
  counted: (title: string, n: number) => [`${title}（${n} 项）`, `${title} (${n})`],
  aboutCases: [
    '按顺序取第一个符合的情形；均不符合的，按上表赔付。账单未载明所需情况的，转人工审核。',
    'The first case that holds replaces the ratios above. If a bill does not state a needed fact, an adjuster enters it.',
  ],
  caseNumber: (n: number) => [`情形 ${n}`, `Case ${n}`],
  addCase: ['增加情形', 'Add a case'],
  removeCase: ['删除此情形', 'Remove this case'],
  caseDeductibleField: ['此情形的免赔额', 'Deductible in this case'],
  addFact: ['增加条件', 'Add a condition'],
  selectFact: ['请选择', 'Select'],
  aboutSublimits: ['在年度限额之外另行适用。', 'They apply besides the limits of the year.'],
  sublimitNumber: (n: number) => [`分项限额 ${n}`, `Sublimit ${n}`],
  addSublimit: ['增加分项限额', 'Add a sublimit'],
  removeSublimit: ['删除此限额', 'Remove this sublimit'],
  measure: ['限额类型', 'It limits'],
  payout: ['赔付金额', 'the payout'],
  bills: ['赔付次数', 'the number of paid bills'],
  expense: ['计入的费用', 'the expense that counts'],
  period: ['计算单位', 'Period'],
  most: ['上限', 'At most'],
  ofLiabilities: ['适用责任（合计）', 'For these coverages together'],
});

/** The values of a fact with their names. */
export function valuesOfFact(design: Design, fact: keyof When): [string | number, string][] {
  if (fact === 'class') return classesOf(design).map(({ id, name }) => [id, nameOf(name)]);
  return (Object.keys(valueNames) as (keyof typeof valueNames)[])
    .filter((key) => key.startsWith(`${fact}_`))
    .map((key) => [key.slice(fact.length + 1), valueNames[key]]);
}

export const factsIn = (when: When = {}) => Object.keys(when) as (keyof When)[];

export function whenText(design: Design, when: When = {}) {
  const factText = (fact: keyof When) => {
    const names = valuesOfFact(design, fact).flatMap(([value, name]) => (when[fact]?.includes(value) ? [name] : []));
    return fact === 'class' ? conditionWords.ofClass(names.join(conditionWords.or)) : names.join(conditionWords.or);
  };
  return factsIn(when).map(factText).join(conditionWords.and);
}

export const ratiosText = (ratios: string[]) => listed(ratios.map((one) => percent(Math.round(Number(one) * 1e6))));

export const rangesText = (ranges: Omit<FileRange, 'system'>[]) =>
  listed(ranges.map(({ first = '', last = first }) => (first === last ? first : `${first}–${last}`)));

export const caseText = (design: Design, { when, ratios, pre_existing_ratios: lower, deductible }: FileCase) =>
  conditionWords.caseText(whenText(design, when), ratiosText(ratios)) +
  (lower?.length ? conditionWords.casePreExisting(ratiosText(lower)) : '') +
  (deductible ? conditionWords.caseDeductible(plain(fenOf(deductible) ?? 0)) : '');

/** As a term of one of its liabilities. */
export function sublimitText(design: Design, of: FileSublimit, liability: number) {
  const [per, sum] = [periodWords[of.per], plain(fenOf(of.payout ?? of.expense) ?? 0)];
  const others = design.liabilities.filter(({ id }) => id !== liability && of.liabilities.includes(id));
  return [
    of.bills
      ? conditionWords.billsText(per, Number(of.bills))
      : conditionWords[of.payout ? 'payoutText' : 'expenseText'](per, sum),
    of.items ? conditionWords.forItems(rangesText(of.items)) : '',
    others.length ? conditionWords.together(listed(others.map(({ name }) => nameOf(name)))) : '',
    of.when ? conditionWords.onlyIf(whenText(design, of.when)) : '',
  ].join('');
}
