// What a question about a person asked for. The phone uses these words too.

import { defineWords } from '../../core';

export const topicWords = defineWords({
  other: ['其他查询', 'another question'],
  audit: ['调阅记录', 'list of accesses'],
  own: ['本人查看', "the person's own access"],
  cover: ['保障情况', 'cover'],
  preview: ['赔付试算', 'preview of payouts'],
  policies: ['保单', 'policies'],
  consents: ['授权', 'consents'],
  claims: ['理赔案件', 'claims'],
  letters: ['通知书', 'letters'],
  records: ['病历目录', 'list of records'],
  stays: ['就诊记录', 'stays'],
  phones: ['已登记的手机', 'registered phones'],
  staff_log: ['工作人员日志', 'staff log'],
});
