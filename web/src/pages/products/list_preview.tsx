// What the node has read of a list and what it has not, before anything is recorded.

import { useState } from 'preact/hooks';
import { badInput, type Client, defineWords, listed, normalized, type PostAnswer, useWrite, wordFor } from '../../core';
import { Checkbox, type Choices, Form, factWords, LeftOut, Notice, TextField, WriteButton, WriteState } from '../../ui';

type ListPreview = PostAnswer<'/v1/lists/check'>['preview'];

const words = defineWords({
  encoding: (name: string) => [`文件编码：${name}`, `Encoding: ${name}`],
  read: ['已读取的列：', 'Columns read: '],
  unread: ['未读取的列', 'Columns not read'],
  unknown: ['未识别', 'unknown'],
  empty: ['（空）', '(empty)'],
  unknownAdvice: [
    '名单中有未识别的内容，办理时不予考虑。如涉及是否同意、是否缴费或增减员，请先修改名单、指定列或筛选行。',
    'The node does not act on what it does not know. If that says who agreed, paid or left, correct the list or choose columns or rows first.',
  ],
  accept: ['已核对未识别的列及其他提示，不影响办理', 'I have checked the unknown columns and texts: they change nothing'],
  keep: ['保存这些设置，供同一来源的名单使用', 'Save these choices for lists of the same sender'],
  name: ['来源名称', 'Name of the sender'],
  nameMissing: ['请填写来源名称。', 'Type a name for the sender.'],
  save: ['保存设置', 'Save the choices'],
  saved: ['已保存。下次选择该来源即可。', 'Saved. Select this sender for its next list.'],
});

function SaveSender({ of: { heading, purpose }, choices }: { of: ListPreview; choices: Choices }) {
  const [name, setName] = useState(choices.sender);
  const write = useWrite();
  const { columns, rows, sheet, encoding } = choices;
  const save = async (client: Client) => {
    if (!normalized(name)) throw badInput(words.nameMissing);
    const layout = columns || rows || sheet ? { heading, columns, rows, sheet, purpose } : undefined;
    await client.post('/v1/senders', { body: { name: normalized(name), encoding: encoding || undefined, layout } });
  };
  if (!(columns || rows || sheet || encoding)) return null;
  return (
    <details>
      <summary class="soft">{words.keep}</summary>
      <Form class="fields" onSubmit={() => write.run(save)}>
        <TextField label={words.name} value={name} onChange={setName} />
        <WriteButton write={write} class="">
          {words.save}
        </WriteButton>
      </Form>
      <WriteState write={write} done={words.saved} />
    </details>
  );
}

/** An acceptance holds only for the preview that was on the screen. */
export function useAcceptance(preview?: ListPreview) {
  const [accepted, setAccepted] = useState<string>();
  const isGiven = accepted !== undefined && accepted === preview?.fingerprint;
  return {
    isMissing: Boolean(preview?.needs_accept) && !isGiven,
    box: { value: isGiven, onChange: (is: boolean) => setAccepted(is ? preview?.fingerprint : undefined) },
  };
}

type Props = {
  of: ListPreview;
  choices: Choices;
  meanings: Readonly<Record<string, string>>;
  acceptance: ReturnType<typeof useAcceptance>;
};

export function PreviewOfList({ of, choices, meanings, acceptance }: Props) {
  const read = of.columns.map(({ letter, title, meaning }) => `${letter} ${title} → ${wordFor(meanings, meaning)}`);
  return (
    <div class="padded stack">
      <p>
        {words.read}
        <span translate={false}>{listed(read)}</span>
      </p>
      {of.unread.length > 0 && (
        <div>
          <h3>{words.unread}</h3>
          <dl class="task-facts">
            {of.unread.map(({ letter, title, is_known, values, has_more }) => (
              <div key={letter}>
                <dt>
                  <span translate={false}>{`${letter} ${title}`}</span>{' '}
                  {!is_known && <span class="chip warn">{words.unknown}</span>}
                </dt>
                <dd translate={false}>{listed([...values, ...(has_more ? ['…'] : [])]) || words.empty}</dd>
              </div>
            ))}
          </dl>
        </div>
      )}
      <LeftOut notes={of.skipped} />
      {of.encoding && <p class="small soft">{words.encoding(of.encoding)}</p>}
      {of.needs_accept && (
        <Notice tone="warn">
          {of.doubts.map(({ kind, text }) => (
            <p key={text}>
              {wordFor(factWords, kind)} <span translate={false}>{text}</span>
            </p>
          ))}
          <p>{words.unknownAdvice}</p>
          <Checkbox label={words.accept} {...acceptance.box} />
        </Notice>
      )}
      <SaveSender of={of} choices={choices} />
    </div>
  );
}
