// The directory of regions, and its publication by the bureau.

import { useState } from 'preact/hooks';
import {
  api,
  badInput,
  base64Of,
  type Client,
  config,
  download,
  type GetAnswer,
  hasRole,
  isKind,
  listed,
  readTextFile,
  useLoad,
  useWrite,
} from '../../core';
import { Dialog, FileButton, Head, Id, Loaded, Notice, Panel, Table, WriteButton, WriteState } from '../../ui';
import { Button } from '../desk/claim_list';
import { regionWords as words } from './words';

type Region = GetAnswer<'/v1/regions'>['regions'][number];

export const useDirectory = () => useLoad(() => api.get('/v1/regions'), []);

const save = (name: string, content: unknown) => download(name, JSON.stringify(content, null, 2), 'application/json');

const RegionTable = ({ regions }: { regions: Region[] }) => (
  <Table
    rows={regions}
    rowKey={(row) => row.code}
    empty={words.noDirectory}
    columns={[
      { title: words.code, cell: (row) => <span class="mono">{row.code}</span> },
      {
        title: words.region,
        cell: (row) => (
          <>
            <b>{row.name}</b> {row.chain_id === config.chain_id && <span class="chip">{words.here}</span>}
          </>
        ),
      },
      { title: words.chain, cell: (row) => <Id of={row.chain_id} plain /> },
      { title: words.office, cell: (row) => row.office?.address ?? words.noOffice },
    ]}
  />
);

/** Checks only what the table shows. The node checks the rest. */
async function readDirectory(file: File) {
  const text = await readTextFile(file, 4);
  const isShowable = ({ code, name, chain_id, office }: Region) =>
    [code, name, chain_id, office?.address ?? ''].every((one) => typeof one === 'string');
  try {
    const regions: Region[] = JSON.parse(text).regions;
    if (regions.every(isShowable)) return { text, regions };
  } catch {
    // Any other file gets the same advice.
  }
  throw badInput(words.notDirectory);
}

function Publish({ file, present, onDone }: { file: File; present: Region[]; onDone: () => void }) {
  const read = useLoad(() => readDirectory(file), [file]);
  const write = useWrite();
  const dropped = present.filter((one) => !read.data?.regions.some(({ chain_id }) => chain_id === one.chain_id));
  const publish = (client: Client) =>
    client
      .post('/v1/catalog/regions', { body: { file_base64: base64Of(new TextEncoder().encode(read.data?.text)) } })
      .then(onDone);
  return (
    <Loaded of={read}>
      {({ regions }) => (
        <>
          {regions.length > 0 && <RegionTable regions={regions} />}
          <p>{words.replaces}</p>
          {dropped.length > 0 && <Notice tone="warn">{words.drops(listed(dropped.map(({ name }) => name)))}</Notice>}
          <WriteState write={write} />
          <WriteButton write={write} onClick={() => write.run(publish)}>
            {words.publish(regions.length)}
          </WriteButton>
        </>
      )}
    </Loaded>
  );
}

export function Directory() {
  const directory = useDirectory();
  const [file, setFile] = useState<File>();
  const { regions = [], waiting = [], own_entry } = directory.data ?? {};
  const mayPublish = isKind('medical_insurance') && hasRole('data_officer', 'compliance');
  const close = () => {
    setFile(undefined);
    directory.reload();
  };
  return (
    <div class="stack">
      <Head title={words.directory} note={words.directoryNote}>
        {own_entry && <Button onClick={() => save('office.json', own_entry)}>{words.saveEntry}</Button>}
        {mayPublish && directory.data && (
          <Button onClick={() => save('regions.json', { type: 'regions', regions })}>{words.saveDirectory}</Button>
        )}
        {mayPublish && <FileButton label={words.selectDirectory} onFile={setFile} />}
      </Head>
      {waiting.length > 0 && <Notice tone="warn">{words.waiting(waiting.length)}</Notice>}
      <Panel>
        <Loaded of={directory}>{() => <RegionTable regions={regions} />}</Loaded>
      </Panel>
      {file && (
        <Dialog title={words.selectDirectory} onClose={close} wide>
          <Publish file={file} present={regions} onDone={close} />
        </Dialog>
      )}
    </div>
  );
}
