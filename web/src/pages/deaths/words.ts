import { count, defineWords } from '../../core';

export const words = defineWords({
  title: ['身故登记', 'Register of deaths'],
  note: ['各保险公司会收到其被保险人的登记', 'Each insurer gets the entries of its own insured persons'],
  register: ['登记记录', 'Entries'],
  list: ['导入名单', 'Import a list'],
  none: ['暂无登记。', 'The register is empty.'],
  person: ['证件号码', 'ID number'],
  enteredAt: ['登记时间', 'Entered'],
  enteredBy: ['经办人', 'By'],
  enterOne: ['登记一人', 'Enter one person'],
  isAlive: ['此人健在，撤销身故登记', 'This person is alive'],
  dayMissing: ['请填写身故日期。', 'Enter the day of death.'],
  enterDeath: ['登记身故', 'Enter the death'],
  enterAlive: ['登记为健在', 'Enter as alive'],
  effect: [
    '登记身故后，向此人的银行付款暂停，待指定继承人；出院日在身故之后的账单须人工审核。',
    'After a death, bank orders to the person wait for an heir, and adjusters decide bills with a later discharge.',
  ],
  aboutList: [
    '名单须有证件号码和死亡日期。重复导入不会重复登记。超过 1 万行或 2 MB 的名单请交系统管理员导入。',
    'The list needs ID numbers and days of death. Repeating is safe. Above 10,000 lines or 2 MB, ask your administrator to import it.',
  ],
  later: [
    '与现有登记不一致的行不会直接更改，将转为待办。',
    'A line that differs from its entry changes nothing, and becomes a task.',
  ],
  unchanged: (n: number) => [`${count(n)} 人此前已登记，本次未作变更。`, `Entries that were there already: ${count(n)}.`],
});
