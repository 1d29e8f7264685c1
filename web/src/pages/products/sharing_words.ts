import { defineWords, plural } from '../../core';

export const sharingWords = defineWords({
  shared: ['共保产品', 'Shared products'],
  sharers: ['共保公司', 'Co-insurers'],
  lead: ['主承保公司', 'Lead insurer'],
  share: ['份额', 'Share'],
  signature: ['签字', 'Signature'],
  given: ['已签字', 'signed'],
  missing: ['未签字', 'missing'],
  aboutShared: [
    '共保产品须经每家共保公司签字。共保公司在此打开主承保公司送来的文件并签字；主承保公司在此打开签回的文件并发布。',
    "Each co-insurer signs a shared product. A co-insurer opens the lead insurer's file here. The lead opens the signed file here and publishes it.",
  ],
  openShared: ['打开共保文件', 'Open a shared product'],
  saveForSharers: ['生成共保文件', 'Save a file for the co-insurers'],
  savedForSharers: [
    '文件已保存。各共保公司签字后，在产品列表下方的“共保产品”中发布。',
    'The file is saved. When each co-insurer has signed it, publish it under Shared products, below the list of products.',
  ],
  noSharedFile: (name: string) => [
    `${name} 不是本链的共保文件，或已损坏。请重新选择。`,
    `${name} is not the file of a shared product on this chain, or it is damaged. Select another one.`,
  ],
  otherProduct: (name: string) => [`${name} 不是这份共保文件的副本。`, `${name} is not a copy of this file.`],
  addCopy: ['添加已签字的副本', 'Add a signed copy'],
  whoSigns: ['共保产品由经办人或合规人员签字。', 'A clerk or a compliance officer signs a shared product.'],
  sign: (share: string) => [`签字：承担赔付的 ${share}`, `Sign: bear ${share} of the payouts`],
  signed: (hours: number) => [
    `已签字并保存文件。请交回主承保公司，在 ${hours} 小时内发布。`,
    `Signed and saved. Return the file to the lead insurer, who publishes it within ${plural(hours, 'hour')}.`,
  ],
  awaitsApproval: ['待共保公司确认', 'Awaits approval'],
  approvalsMissing: (names: string) => [
    `以下共保公司确认本版本后，方可办理参保：${names}。`,
    `Nobody can be enrolled until these co-insurers have approved this version: ${names}.`,
  ],
  approve: (share: string) => [`确认条款：承担赔付的 ${share}`, `Approve: bear ${share} of the payouts`],

  lists: ['医院、药品和疾病目录', 'Lists of hospitals, drugs and diseases'],
  aboutLists: [
    '目录可随时发布新版。新版对发布次日起的就医生效，已有保单同样适用，此前的就医不受影响。',
    'A new version of a list counts for services from the next day on, also under existing policies. It changes no earlier day.',
  ],
  selectList: ['选择目录文件', "Select a list's file"],
  publishList: (name: string, n: number) => [`发布“${name}”（${n} 项）`, `Publish ${name} (${plural(n, 'entry', 'entries')})`],
  listPublished: (n: number) => [`目录已发布，现为第 ${n} 版。`, `The list is published as version ${n}.`],
});
