import { count, defineWords, plural } from '../../core';

export const importWords = defineWords({
  holder: ['投保单位或学校（选填）', 'Employer or school (optional)'],
  more: ['更多选项', 'More options'],
  notChecked: [
    '检查不包括已有保单、身故登记和医保局的授权名单，这些在参保时核对。',
    'The check does not look at existing policies, recorded deaths or the list of the bureau; enrolling does.',
  ],
  again: ['保单曾提前终止的人也重新参保', 'Also insure persons whose policy ended early'],
  selectList: ['选择名单并检查', 'Select and check a list'],
  checkAgain: ['按新设置重新检查', 'Check again'],
  about: [
    'CSV 或 Excel 名单无需整理，先检查，确认后才参保。重复导入不会重复参保。超过 1 万行或 2 MB 的名单请交系统管理员导入。',
    'A CSV or Excel list goes in as it is, and is checked first. Importing it again insures nobody twice. Above 10,000 lines or 2 MB, ask your administrator to import it.',
  ],
  aboutRenewal: ['续保只需为这一版导入名单。', ' To renew policies, import their list for this version.'],
  enrol: (n: number) => [`为 ${count(n)} 人办理参保`, `Enrol ${plural(n, 'person')}`],
  enrolling: (n: number) => [
    `正在为 ${count(n)} 人办理参保。如中断，重新导入同一名单即可继续。`,
    `Enrolling ${plural(n, 'person')}. If this is interrupted, import the same list again.`,
  ],
  checked: (n: number, refused: number) => [
    `已检查，尚未参保：${count(n)} 人符合条件，${count(refused)} 行未通过。`,
    `Checked, nobody is enrolled yet: ${plural(n, 'person')} can be insured, ${plural(refused, 'line')} refused.`,
  ],
  imported: (n: number, refused: number) => [
    `导入完成：新增保单 ${count(n)} 份，${count(refused)} 行未通过。`,
    `Imported: ${plural(n, 'new policy', 'new policies')}, ${plural(refused, 'line')} refused.`,
  ],
  outcomeOpen: [
    '名单已提交，尚无结果。下表仍是检查结果。',
    'The list was sent, and has no result yet. The lines below are still those of the check.',
  ],
  importedAgain: (n: number, refused: number) => [
    `导入完成：${count(n)} 人已有保单，${count(refused)} 行未通过。因首次应答丢失，本次参保的人可能显示为“此前已参保”。`,
    `Imported: ${plural(n, 'person')} insured, ${plural(refused, 'line')} refused. The first answer was lost, so new policies can appear as "was insured".`,
  ],
  withoutConsent: (n: number) => [
    `其中 ${count(n)} 份授权尚未生效，原因见“参保”。`,
    `Consents without effect so far: ${count(n)}. The page Enrolment says why.`,
  ],
  saveRefused: ['下载未通过的行', 'Save the refused lines'],
  allLines: ['全部', 'All lines'],
  noLines: ['表头以下没有内容。', 'The list has no line below its heading.'],
  line: ['行号', 'Line'],
  result: ['结果', 'Result'],
});

export const resultWords = defineWords({
  refused: ['未通过', 'refused'],
  guardian: ['待监护人授权', 'needs a guardian'],
  pending: ['待扣款', 'waits for the premium'],
  ready: ['可参保', 'can be insured'],
  insured: ['已参保', 'insured'],
  already: ['此前已参保', 'was insured'],
  repeated: ['重复', 'listed again'],
  row: ['非人员行', 'no person'],
});

export const columnWords = defineWords({
  number: ['证件号码', 'number of the insured person'],
  name: ['姓名', 'full name'],
  birth: ['出生日期', 'date of birth'],
  amount: ['保费', 'premium'],
  class: ['版本', 'premium class'],
  from: ['生效日期', 'first day'],
  to: ['终止日期', 'last day'],
  guardian: ['监护人证件号码', 'number of the guardian'],
  source: ['缴费方式', 'source of the premium'],
  payer: ['缴费人证件号码', 'number of the payer'],
  change: ['增减类型', 'joins or leaves'],
  status: ['是否办理', 'whether the row counts'],
  document: ['证件类型', 'kind of ID'],
  country: ['国籍', 'country of a passport'],
  family: ['家庭号', 'family number'],
  county: ['区县', 'county or district'],
});
