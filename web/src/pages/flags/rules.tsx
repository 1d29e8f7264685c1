// The rules in force: download them, or publish new ones.

import { useState } from 'preact/hooks';
import { dayTime, download, hasRole, inLanguage, listed, type PostAnswer, readTextFile, useWrite } from '../../core';
import { common, FileButton, Notice, Panel, WriteButton, WriteState } from '../../ui';
import { words } from './words';

export type RulesInForce = PostAnswer<'/v1/risk/rules'>;
type Props = { inForce: RulesInForce; onPublished: (rules: RulesInForce) => void };

const FILE_MIB_MAX = 8;

export function Rules({ inForce, onPublished }: Props) {
  const write = useWrite();
  const saving = useWrite();
  const [file, setFile] = useState<File>();
  const [lists, setLists] = useState<File[]>([]);
  const choose = (chosen?: File) => {
    write.reset();
    setFile(chosen);
    if (!chosen) setLists([]);
  };
  const addList = (list: File) => {
    write.reset();
    setLists([...lists.filter((one) => one.name !== list.name), list]);
  };
  const publish = (chosen: File) =>
    write.run(async (client) => {
      const body = {
        rules: await readTextFile(chosen, FILE_MIB_MAX),
        lists: await Promise.all(lists.map(async (one) => ({ name: one.name, text: await readTextFile(one, FILE_MIB_MAX) }))),
      };
      onPublished(await client.post('/v1/risk/rules', { body }));
      choose(undefined);
    });
  const save = (isPublic: boolean) =>
    saving.run(async (client) => {
      const files = await client.get('/v1/risk/rules', { query: { public: isPublic ? 1 : 0 } });
      for (const { name, text } of [{ name: 'rules.json', text: files.rules }, ...files.lists]) download(name, text);
    });
  const facts = [inLanguage([inForce.name_zh, inForce.name_en]), words.ruleCount(inForce.rule_count)];
  if (inForce.published_ms) facts.push(words.version(inForce.rules_version), dayTime(inForce.published_ms));
  return (
    <Panel title={words.rules} aside={facts.join(' · ')} padded>
      {inForce.rules_version === 0 && <Notice>{words.defaultRuns}</Notice>}
      <div class="row">
        {hasRole('compliance') && <FileButton label={words.chooseRules} onFile={choose} />}
        <button type="button" class="button" onClick={() => save(false)}>
          {words.download}
        </button>
        <button type="button" class="button" onClick={() => save(true)}>
          {words.downloadPublic}
        </button>
      </div>
      {file && (
        <div class="row">
          <b>{listed([file, ...lists].map((one) => one.name))}</b>
          <FileButton label={words.addList} onFile={addList} />
          <WriteButton write={write} onClick={() => publish(file)}>
            {words.publish}
          </WriteButton>
          <button type="button" class="button" onClick={() => choose(undefined)}>
            {common.cancel}
          </button>
        </div>
      )}
      <WriteState write={write} done={words.published} />
      <WriteState write={saving} />
    </Panel>
  );
}
