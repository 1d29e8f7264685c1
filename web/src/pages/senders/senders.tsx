// How the files of each sender are read. A layout is saved from the preview of a list.

import { api, type Client, defineWords, forget, type GetAnswer, listed, normalized, useKept, useLoad } from '../../core';
import { ENCODINGS, Head, Id, Panel, Select, Table, TextField } from '../../ui';
import { FormAction } from '../counter/visit';

type Sender = GetAnswer<'/v1/senders'>['senders'][number];

export const words = defineWords({
  title: ['文件来源', 'Senders of files'],
  note: ['各来源文件的编码、列和行的读取设置', 'The encoding, columns and rows that are saved for each sender'],
  none: [
    '尚未保存设置。导入名单时指定了列、行或编码的，可在预览中保存。',
    'No sender is saved. When you choose columns, rows or an encoding for a list, its preview offers to save them.',
  ],
  name: ['来源名称', 'Name'],
  encoding: ['文件编码', 'Encoding'],
  members: ['默认用于', 'Default for'],
  layouts: ['表头及设置', 'Headings and choices'],
  setEncoding: ['指定来源的编码', "Set a sender's encoding"],
  save: ['保存', 'Save'],
  remove: ['删除', 'Remove'],
  confirmRemove: (name: string) => [`删除来源 ${name}`, `Remove ${name}`],
  removeEffect: [
    '以下设置将被删除，该来源的文件此后按默认方式读取。',
    'These choices are deleted. Its files are then read as usual.',
  ],
});

const Layouts = ({ of }: { of: Sender }) => (
  <div translate={false}>
    {of.layouts.map(({ heading, columns, rows, sheet }) => (
      <p>
        {listed(heading)} <code>{[columns, rows, sheet].filter(Boolean).join('; ')}</code>
      </p>
    ))}
  </div>
);

function SetEncoding({ onSaved }: { onSaved: () => void }) {
  const [name, setName] = useKept('senders/name', '');
  const [encoding, setEncoding] = useKept('senders/encoding', 'GB18030');
  const save = async (client: Client) => {
    await client.post('/v1/senders', { body: { name: normalized(name), encoding } });
    forget('senders/');
    onSaved();
  };
  return (
    <FormAction label={words.setEncoding} confirm={words.save} needsNoForm act={save}>
      <TextField label={words.name} required value={name} onChange={setName} />
      <Select label={words.encoding} value={encoding} onChange={setEncoding} options={ENCODINGS.map((one) => [one, one])} />
    </FormAction>
  );
}

export function Senders() {
  const senders = useLoad(async () => (await api.get('/v1/senders')).senders, []);
  const removal = (row: Sender) => (
    <FormAction
      label={words.remove}
      confirm={words.confirmRemove(row.name)}
      class="plain"
      needsNoForm
      act={(client) => client.post('/v1/senders/remove', { body: { name: row.name } }).then(senders.reload)}
    >
      <p>{words.removeEffect}</p>
      <p>{row.encoding}</p>
      <Layouts of={row} />
    </FormAction>
  );
  return (
    <div class="stack">
      <Head title={words.title} note={words.note}>
        <SetEncoding onSaved={senders.reload} />
      </Head>
      <Panel>
        <Table
          rows={senders}
          rowKey={(row) => row.name}
          empty={words.none}
          columns={[
            { title: words.name, cell: (row) => <b translate={false}>{row.name}</b> },
            { title: words.encoding, cell: (row) => row.encoding },
            {
              title: words.members,
              cell: (row) =>
                row.members.map((id) => (
                  <p>
                    <Id of={id} plain />
                  </p>
                )),
            },
            { title: words.layouts, cell: (row) => <Layouts of={row} /> },
            { title: '', cell: removal },
          ]}
        />
      </Panel>
    </div>
  );
}
