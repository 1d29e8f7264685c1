import { count, defineWords, plural } from '../../core';

export const figureWords = defineWords({
  noProducts: ['尚未发布任何产品。', 'No product is published yet.'],
  payoutRatio: ['赔付率', 'Payout ratio'],
  byCounty: ['各区县参保人数', 'Persons by county'],
  byAge: ['各年龄段参保人数', 'Persons by age'],
  byClass: ['各人群参保人数', 'Persons by class'],
  byDay: ['累计参保人数', 'Persons over time'],
  byMonth: ['每月赔付', 'Payouts by month'],
  other: ['其他', 'other'],
  noReport: ['保险公司每晚公布前一天的人数。', 'The insurer reports the persons of each day in the following night.'],
  without: (n: number) => [`另有 ${count(n)} 人尚未公布`, `${plural(n, 'person')} not reported yet`],
  selectPopulation: ['载入人口数', 'Add inhabitants'],
  noPopulation: (name: string) => [
    `${name} 应为 CSV 文件，每行一个区县：名称、人口数。`,
    `${name} must be a CSV file with a county and its inhabitants in each line.`,
  ],
  rate: (rate: string) => [`参保率 ${rate}`, `${rate} take part`],
  month: ['月份', 'Month'],
  claims: ['赔付件数', 'Payouts'],
  paid: ['赔付合计', 'Sum'],
  notOpened: ['尚未公布', 'not published yet'],
  onlyPublished: ['赔付和赔付率不含尚未公布的月份。', 'Payout and ratio lack the months that are not published yet.'],
  openedWith: (month: string) => [`并入 ${month}`, `with ${month}`],
  noPayouts: ['尚无赔付。', 'Nothing was paid yet.'],
  notReported: (day: string) => [
    `自 ${day} 起，保险公司未公布各区县和年龄段的人数。总人数不受影响。`,
    `Counties and ages have not been reported since ${day}. The total does not depend on them.`,
  ],
  payoutsWait: (month: string) => [
    `${month} 以来的赔付不足 10 件，将与以后的月份合并公布。`,
    `There were fewer than 10 payouts since ${month}. They are published together with a later month.`,
  ],
  payoutsLate: (month: string) => [
    `自 ${month} 起，保险公司未公布赔付合计。`,
    `The sums of payouts have not been published since ${month}.`,
  ],
  about: [
    '总人数和赔付合计经全部验证节点核对；区县和年龄的划分以保险公司申报为准。不足 10 人的并入“其他”。',
    'All validators check the total of persons and the sums of payouts. Counties and ages are as the insurer states them. Fewer than 10 persons count as "other".',
  ],
});
