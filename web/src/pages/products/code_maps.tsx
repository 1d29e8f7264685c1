// Looking up a diagnosis, and publishing a table of code pairs.

import { useState } from 'preact/hooks';
import { api, count, dayTime, hasRole, isKind, type PostAnswer, readBase64, useLoad, useWrite } from '../../core';
import {
  Checkbox,
  Empty,
  FileButton,
  Form,
  givenChoices,
  Head,
  Loaded,
  NO_CHOICES,
  Notice,
  Panel,
  SearchField,
  Table,
  TextField,
  WriteButton,
  WriteState,
} from '../../ui';
import { codeWords as words } from './code_words';
import { nameOf } from './data';
import { TableNotes, TableReview } from './table_review';

type MapInUse = PostAnswer<'/v1/code-maps/lookup'>['maps'][number];
type Preview = PostAnswer<'/v1/code-maps/preview'>;
type Settings = { name: string; source_system?: string; target_system?: string };

const Counts = ({ map }: { map: MapInUse | Preview }) => (
  <div class="row">
    {(['codes', 'exact', 'changed', 'ambiguous', 'missing'] as const).map((one) => (
      <span class="grow">
        {words[one]} <b>{count(map[one])}</b>
      </span>
    ))}
  </div>
);

const Entries = ({ map }: { map: MapInUse | Preview }) => (
  <Table
    rows={map.entries}
    rowKey={(row) => row.source}
    empty={words.notInMap}
    columns={[
      { title: words.source, class: 'nowrap', cell: (row) => row.source },
      { title: words.relation, class: 'nowrap', cell: (row) => words[row.relation] },
      { title: words.target, cell: (row) => row.targets.map((one) => <div>{`${one.code} ${one.name}`}</div>) },
    ]}
  />
);

function SettingsForm({ map, onChange }: { map: Preview; onChange: (settings: Settings) => void }) {
  const [typed, setTyped] = useState({
    name: nameOf(map.name),
    source_system: map.source_system,
    target_system: map.target_system,
  });
  const field = (name: keyof Settings) => ({
    required: true,
    value: typed[name],
    onChange: (text: string) => setTyped({ ...typed, [name]: text }),
  });
  return (
    <details>
      <summary>{words.settings}</summary>
      <Form onSubmit={() => onChange(typed)}>
        <TextField label={words.name} {...field('name')} />
        <TextField label={words.sourceSystem} {...field('source_system')} />
        <TextField label={words.targetSystem} {...field('target_system')} />
        <button type="submit" class="button">
          {words.apply}
        </button>
      </Form>
    </details>
  );
}

function Confirm({ map, onPublished }: { map: Preview; onPublished: () => void }) {
  const { in_use: used, content_base64 } = map;
  const [replaces, setReplaces] = useState(false);
  const [isDone, setDone] = useState(false);
  const write = useWrite();
  const publish = () =>
    write.run(async (client) => {
      await client.post('/v1/catalog', { body: { content_base64 } });
      setDone(true);
      onPublished();
    });
  if (isDone || used?.is_same) return <Notice>{isDone ? words.published : words.isSame}</Notice>;
  return (
    <>
      {used && <Notice>{words.compared(used.codes, used.dropped, used.remapped)}</Notice>}
      {used?.stays && <Notice tone="warn">{words.stays}</Notice>}
      {used?.loses_most && <Checkbox label={words.replace} value={replaces} onChange={setReplaces} />}
      <div class="row">
        <WriteButton write={write} disabled={used?.loses_most && !replaces} onClick={publish}>
          {words.publish(map.codes)}
        </WriteButton>
      </div>
      <WriteState write={write} />
    </>
  );
}

function PublishTable({ onPublished }: { onPublished: () => void }) {
  const [file, setFile] = useState<File | null>(null);
  const [choices, setChoices] = useState(NO_CHOICES);
  const [settings, setSettings] = useState<Settings>({ name: '' });
  const ask = async (table: File) =>
    api.post('/v1/code-maps/preview', {
      body: { file_base64: await readBase64(table, 16), ...settings, ...givenChoices(choices) },
    });
  const preview = useLoad(file && (() => ask(file)), [file, choices, settings]);
  const select = (table: File) => {
    setFile(table);
    setChoices(NO_CHOICES);
    setSettings({ name: table.name.replace(/\.\w+$/, '') });
  };
  const meanings = { source: words.source, target: words.target, target_name: words.targetName };
  return (
    <Panel title={words.newMap} aside={<FileButton class="small" label={words.selectTable} onFile={select} />} padded>
      <p class="small soft">{words.aboutTables}</p>
      <Loaded of={preview}>
        {(map) => (
          <>
            <Counts map={map} />
            <h3>{words.examples}</h3>
            <Entries map={map} />
            <TableNotes notes={map.notes} />
            <SettingsForm map={map} onChange={setSettings} />
            <Confirm map={map} onPublished={onPublished} />
          </>
        )}
      </Loaded>
      {file && <TableReview value={choices} onChange={setChoices} problem={preview.error} meanings={meanings} />}
    </Panel>
  );
}

export function CodeMaps() {
  const [code, setCode] = useState('');
  const load = useLoad(() => api.post('/v1/code-maps/lookup', { body: { code } }), [code]);
  const show = (map: MapInUse) => (
    <Panel title={nameOf(map.name)} aside={`${map.publisher_name} · ${dayTime(map.published_ms)}`} padded>
      {!map.has_code && map.entries.length > 0 && <p class="soft">{words.similar}</p>}
      {code ? <Entries map={map} /> : <Counts map={map} />}
      {map.has_more && <p class="soft">{words.more}</p>}
    </Panel>
  );
  const mayPublish =
    hasRole('data_officer', 'compliance') && isKind('medical_insurance', 'regulator', 'operator') && !isKind('insurer');
  return (
    <>
      <Head title={words.title}>
        <SearchField label={words.search} value={code} onSearch={setCode} />
      </Head>
      <div class="stack">
        <Loaded of={load}>{({ maps }) => (maps.length ? maps.map(show) : <Empty>{words.noMap}</Empty>)}</Loaded>
        {mayPublish && <PublishTable onPublished={load.reload} />}
      </div>
    </>
  );
}
