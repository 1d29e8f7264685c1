// What a claim waits for: a paper for an adjuster, or classes of items for the program.

import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { badInput, type Client, money, readBase64, useWrite } from '../../core';
import { FileButton, Form, Panel, Select, WriteButton, WriteState } from '../../ui';
import type { Bill } from './bill';
import { FormAction } from './visit';
import { words } from './words';

export const FILE_MIB_MAX = 16;

async function bring(client: Client, id: string, content: File, form?: string) {
  const content_base64 = await readBase64(content, FILE_MIB_MAX);
  return client.post('/v1/claims/{id}/supplement', { path: { id }, body: { content_base64, form } });
}

export function TakePaper({ claim, onDone, children }: { claim: string; onDone: () => void; children: ComponentChildren }) {
  const [file, setFile] = useState<File>();
  const act = async (client: Client, form: string) => {
    if (!file) throw badInput(words.selectPaper);
    await bring(client, claim, file, form);
    onDone();
  };
  return (
    <FormAction label={words.takePaper} confirm={words.sendToInsurer} act={act}>
      {children}
      <FileButton label={file?.name ?? words.selectPaper} onFile={setFile} />
    </FormAction>
  );
}

/** The canonical BillSupplement with these classes, no lines and no note. */
function supplementOf(classes: [item: number, itemClass: number][]): File {
  const u16 = (value: number) => [value & 255, value >> 8];
  const length = (value: number) => [...u16(value), 0, 0];
  const version = 1;
  const bytes = Uint8Array.from(
    [
      version,
      length(classes.length),
      classes.flatMap(([item, itemClass]) => [...u16(item), itemClass]),
      length(0),
      length(0),
    ].flat(),
  );
  return new File([bytes], 'classes');
}

export function EnterClasses({ items, claims }: { items: Bill['items_without_class']; claims: string[] }) {
  const [chosen, setChosen] = useState<Record<number, string>>({});
  const write = useWrite();
  const send = async (client: Client) => {
    if (items.some(({ item }) => !chosen[item])) throw badInput(words.classMissing);
    for (const claim of claims) await bring(client, claim, supplementOf(items.map(({ item }) => [item, Number(chosen[item])])));
  };
  const options = [
    ['', words.choose],
    ['1', words.classA],
    ['2', words.classB],
    ['3', words.classC],
  ] as const;
  return (
    <Panel title={words.enterClasses} padded>
      <Form onSubmit={() => write.run(send)}>
        <div class="fields">
          {items.map(({ item, name, amount_fen }) => (
            <Select<string>
              key={item}
              label={`${words.item(item + 1, name)} · ${money(amount_fen)}`}
              value={chosen[item] ?? ''}
              onChange={(value) => setChosen({ ...chosen, [item]: value })}
              options={options}
            />
          ))}
          <WriteButton write={write} disabled={write.state === 'done'}>
            {words.sendToInsurer}
          </WriteButton>
        </div>
        <WriteState write={write} done={words.done} />
      </Form>
    </Panel>
  );
}
