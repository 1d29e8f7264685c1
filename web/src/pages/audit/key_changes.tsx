// The keys that were registered for a person, beside the list of accesses.

import { defineWords, type PostAnswer } from '../../core';
import { Id, Linked, Panel, Table } from '../../ui';
import { timeColumn } from './parts';

export type KeyChange = PostAnswer<'/v1/audit/person'>['keys'][number];

const words = defineWords({
  title: ['手机与密钥：持有者可查看此人的记录和通知书', "Phones and keys: their holder sees the person's lists and letters"],
  who: ['经办机构与人员', 'At the counter of'],
  what: ['事项', 'What'],
  key: ['密钥', 'Key'],
  registered: ['登记', 'registered'],
  removed: ['注销', 'removed'],
});

export const KeyChanges = ({ rows = [] }: { rows?: KeyChange[] }) =>
  rows.length === 0 ? null : (
    <Panel title={words.title}>
      <Table<KeyChange>
        rows={rows}
        rowKey={(row) => rows.indexOf(row)}
        empty=""
        columns={[
          timeColumn(),
          {
            title: words.who,
            cell: (row) => (
              <Linked text={`${row.institution_name} ${row.member_name ?? row.member?.slice(0, 8) ?? ''}`} ids={[row.member]} />
            ),
          },
          { title: words.what, cell: (row) => words[row.change] },
          { title: words.key, cell: (row) => (row.key ? <Id of={row.key} plain /> : '–') },
        ]}
      />
    </Panel>
  );
