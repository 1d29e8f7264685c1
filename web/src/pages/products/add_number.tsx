// As `baolian policy add-number`.

import { useState } from 'preact/hooks';
import { defineWords, normalized, shortId, useWrite } from '../../core';
import { Dialog, Form, PersonField, WriteButton, WriteState } from '../../ui';
import { saveJson } from './data';
import { enrolWords } from './enrol_words';

const words = defineWords({
  add: ['添加证件号码', 'Add a number'],
  about: [
    '此人的每份保单将在新号码下各增加一份，共用免赔额和限额，不另收保费。原保单继续有效，新保单须另行授权。',
    'Each policy of this person is repeated under the new number, with the same deductibles and limits and no premium. The old policies stay in force. The new ones need their own consent.',
  ],
  old: (number: string) => [`原证件号码：${number}`, `Insured as ${number}`],
  added: ['新证件号码', 'New ID number'],
  restored: ['两个号码已重新关联，无需签字。', 'The numbers are joined again. Nothing is to be signed.'],
  saved: ['文件已保存。经医保局签字后，请在本页提交。', 'The file is saved. Send it on this page once the bureau has signed it.'],
});

function NumberForm({ person }: { person: string }) {
  const [added, setAdded] = useState('');
  const [isSaved, setSaved] = useState(true);
  const write = useWrite();
  const prepare = () =>
    write.run(async (client) => {
      const body = { person: { value: person }, new_person: { value: normalized(added) } };
      const { parts } = await client.post('/v1/policies/numbers', { body });
      setSaved(parts.length > 0);
      if (parts.length > 0) saveJson(`add-number-${shortId(parts[0]?.request_id ?? '')}.json`, { parts });
    });
  return (
    <Form onSubmit={prepare}>
      <p class="soft">{words.about}</p>
      <p>{words.old(person)}</p>
      <div class="fields">
        <PersonField label={words.added} required value={added} onChange={setAdded} />
      </div>
      <WriteButton write={write}>{enrolWords.prepare}</WriteButton>
      <WriteState write={write} done={isSaved ? words.saved : words.restored} />
    </Form>
  );
}

export function AddNumber({ person }: { person: string }) {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <button type="button" class="button" onClick={() => setOpen(true)}>
        {words.add}
      </button>
      {isOpen && (
        <Dialog title={words.add} onClose={() => setOpen(false)}>
          <NumberForm person={person} />
        </Dialog>
      )}
    </>
  );
}
