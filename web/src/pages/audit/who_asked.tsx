// Who asked about a person, at any institution.

import { defineWords, wordFor } from '../../core';
import { Panel, rolesText, Table } from '../../ui';
import type { PersonAnswer } from './access_words';
import { timeColumn } from './parts';
import { topicWords } from './topic_words';

export type WithQuestions = Pick<PersonAnswer, 'questions' | 'institutions'>;
type Asked = NonNullable<PersonAnswer['questions']>[number];

const words = defineWords({
  title: ['谁查询过此人（各机构自述）', 'Who asked about this person, as the institutions state'],
  answered: (answered: number, asked: number) => [
    `已向 ${asked} 家机构查询，${answered} 家答复`,
    `${answered} of ${asked} institutions answered`,
  ],
  institution: ['机构', 'Institution'],
  who: ['查询人', 'Who'],
  what: ['查询内容', 'Asked for'],
  onlyAtBureau: [
    '本清单不含未调阅病历的查询记录，此类记录请向医保局查询。',
    'This list lacks who only asked about the person. The bureau’s list has that too.',
  ],
  otherRequests: [
    '不含投保、变更保单、密钥或授权以及检查账单的请求。这些请求的答复也可能显示此人是否参保或就诊。',
    'Not included: requests to enrol, to change a policy, key or consent, or to check a bill. Their answers can show that a person is insured or has a stay.',
  ],
  none: ['已答复的机构未列出查询记录。', 'The institutions that answered list no question.'],
});

export const answeredText = ({ institutions }: WithQuestions) =>
  institutions && words.answered(institutions.answered, institutions.asked);

export const WhoAsked = ({ rows }: { rows?: Asked[] }) =>
  rows ? (
    <Panel title={words.title}>
      <Table<Asked>
        rows={rows}
        rowKey={(row) => rows.indexOf(row)}
        empty={words.none}
        columns={[
          timeColumn(),
          { title: words.institution, cell: (row) => row.institution_name },
          { title: words.who, cell: (row) => `${rolesText(row.roles)} ${row.member_name ?? row.member?.slice(0, 8) ?? ''}` },
          { title: words.what, cell: (row) => wordFor(topicWords, row.topic) },
        ]}
      />
      <p class="soft small padded">{words.otherRequests}</p>
    </Panel>
  ) : (
    <p class="soft">{words.onlyAtBureau}</p>
  );
