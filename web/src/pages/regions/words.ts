import { defineWords, plural } from '../../core';

export const regionWords = defineWords({
  insuredIn: ['参保地', 'Insured in'],
  here: ['本地', 'This region'],
  asBefore: ['与原账单相同', 'As for the earlier bill'],
  select: ['请选择', 'Select'],
  ask: ['查询参保地', 'Ask that region'],
  formAdvice: [
    '患者须先签字，同意本机构将其账单发往参保地。',
    'The patient first signs a form that lets you send the bill there.',
  ],
  askFirst: ['请先填写签字单据编号，并查询参保地。', "First enter the form's number, and ask that region."],
  consentAtHome: [
    '患者须在参保地或通过手机授权，本窗口不能代办。',
    'The person consents at home or on the phone, not at this counter.',
  ],
  home: (name: string) => [`参保地：${name}`, `Insured in ${name}`],
  answeredAt: (time: string) => [`最近答复 ${time}`, `last answer ${time}`],
  askAgain: ['重新查询', 'Ask again'],
  waits: (name: string) => [`${name}尚未答复`, `${name} has not answered`],
  rejected: (name: string) => [`${name}拒收本账单`, `${name} rejected the bill`],
  notFinal: ['尚未确定', 'not final yet'],
  saveAnswer: ['保存签名答复', 'Save the signed answer'],
  sentTo: (name: string) => [`已发往${name || '参保地'}`, `Sent to ${name || 'another region'}`],
  send: ['发往参保地', 'Send to the home region'],
  confirmSend: ['发送账单', 'Send the bill'],
  sendEffect: [
    '参保地的保险公司将把赔款转账给患者。发送后不能撤回，本次就诊也不能再在本地理赔。',
    'Insurers there pay the patient by bank. You cannot take the bill back, and the stay then gets no claim in this region.',
  ],
  regionMissing: ['请选择参保地。', 'Select the region.'],

  accounts: ['异地往来', 'Other regions'],
  twoMonths: ['仅列本月和上月，更早的请选择月份', 'This month and the last. Select an earlier one above'],
  showAccounts: ['查看各医院的合计', 'Show the sums of hospitals'],
  noAccounts: ['这段时间没有异地往来。', 'There is no account with another region for this time.'],
  hospitalUnknown: ['医院不详', 'Hospital not known'],
  outdated: (time: string) => [`对方未答复，这是 ${time} 的合计。`, `The clearing centre did not answer. The sum is of ${time}.`],
  silent: ['对方未答复。', 'The clearing centre did not answer.'],
  mayLack: [
    '结算中心有部分就诊查不到所属医院，合计可能不全。',
    'The clearing centre has stays whose hospital it does not know, so the sum may be incomplete.',
  ],
  noteTransfer: (sum: string) => [`登记转账 ${sum}`, `Note the transfer of ${sum}`],
  noted: (sum: string, reference: string) => [
    `已登记转账累计 ${sum}，流水号 ${reference}。`,
    `Transfers of ${sum} in all are noted, with reference ${reference}.`,
  ],
  rest: (sentence: string) => [`尚余差额：${sentence}`, `Still open: ${sentence}`],
  differs: (stay: string, credited: string, listed: string) => [
    `就诊 ${stay} 应付医院 ${credited}，对账单却为 ${listed}。如持续不符，请联系结算中心。`,
    `Stay ${stay} was credited ${credited}, but the accounts have ${listed}. If this lasts, ask the clearing centre.`,
  ],
  referenceUsed: ['该流水号已经登记过。', 'This reference is noted already.'],

  directory: ['地区名录', 'Regions'],
  directoryNote: [
    '由医保局发布。设有异地结算中心的地区才能接收账单。',
    'The bureau publishes this directory. Only a region with a clearing centre takes bills.',
  ],
  noDirectory: ['医保局尚未发布地区名录。', 'The bureau has published no directory of regions.'],
  code: ['行政区划代码', 'Code'],
  region: ['地区', 'Region'],
  chain: ['链号', 'Chain'],
  office: ['异地结算中心', 'Clearing centre'],
  noOffice: ['未设立', 'none'],
  waiting: (n: number) => [
    `${n} 次就诊尚待参保地受理，详见住院记录的“待办”。`,
    `${plural(n, 'stay waits', 'stays wait')} for another region. See the tasks under Stays.`,
  ],
  saveEntry: ['导出本中心的名录条目', "Save this clearing centre's entry"],
  saveDirectory: ['导出名录', 'Save the directory'],
  selectDirectory: ['发布新名录', 'Publish a new directory'],
  notDirectory: [
    '该文件不是地区名录。可先导出现有名录，再行修改。',
    'This file is not a directory of regions. Save the present one, and edit that.',
  ],
  replaces: [
    '新名录将整体替换现有名录。请先与各地区电话核对链号和结算中心的公钥。',
    'It replaces the whole directory. First compare chain ids and keys with each region by telephone.',
  ],
  drops: (names: string) => [
    `将移除：${names}。与其往来的就诊将无法再更正。`,
    `It removes ${names}. Their stays can then no longer be corrected.`,
  ],
  publish: (n: number) => [`发布 ${n} 个地区`, `Publish ${plural(n, 'region')}`],
});

export const transferWords = defineWords({
  unknown: ['合计未确定', 'Sum not certain'],
  open: ['未到月末', 'Month not over'],
  due: ['待转账', 'Due'],
  overdue: ['已逾期', 'Overdue'],
  paid: ['已转账', 'Transferred'],
  nothing_due: ['无应收应付', 'Nothing due'],
});
