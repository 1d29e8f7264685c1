// Cover that starts in the past. The file is that of `baolian policy enrol-past`, `approve` and `send`.

import { useState } from 'preact/hooks';
import { api, memberKey, notAfter, useLoad, useWrite } from '../../core';
import { Empty, FileButton, Head, Loaded, Panel, Table, WriteButton, WriteState } from '../../ui';
import { hasChanges, readCovers, sendCovers } from './cover_files';
import { hoursOf, nameOf, saveJson, signedName } from './data';
import { enrolWords as words } from './enrol_words';
import { ChangesApproval, openChanges } from './policy_approval';

export function SendPastCover({ onEnrolled }: { onEnrolled: () => void }) {
  const [done, setDone] = useState({ text: (): string => '' });
  const write = useWrite();
  const send = (file: File) =>
    write.run(async (client) => {
      setDone({ text: await sendCovers(client, file) });
      onEnrolled();
    });
  return (
    <Panel title={words.pastCover} aside={<FileButton class="small" label={words.sendSigned} onFile={send} />} padded>
      <p class="small soft">{words.aboutPastCover}</p>
      <WriteState write={write} done={done.text()} />
    </Panel>
  );
}

async function openCovers(file: File) {
  const covers = [];
  for (const cover of await readCovers(file)) {
    const { institution, content_base64, forms_base64, repeated_base64 } = cover;
    const checked = await api.post('/v1/policies/past/check', {
      body: { institution, content_base64, forms_base64, repeated_base64 },
    });
    const { terms } = await api.get('/v1/products/{id}', { path: { id: checked.product } });
    covers.push({ cover, checked, name: terms?.values.name });
  }
  return { covers, file };
}

function Approval({ covers, file }: Awaited<ReturnType<typeof openCovers>>) {
  const write = useWrite();
  const lifeMs = covers[0]?.checked.signature_ms ?? 0;
  const sign = () =>
    write.run(async () => {
      const parts = [];
      for (const {
        cover,
        checked: { product, lines },
      } of covers) {
        const shown = { contentBase64: cover.content_base64, insurer: cover.institution, product, lines };
        parts.push({ ...cover, cosignature: await memberKey.sign('pastCover', { ...shown, notAfterMs: notAfter(lifeMs) }) });
      }
      saveJson(signedName(file), parts.length === 1 ? { ...parts[0] } : { parts });
    });
  const persons = new Set(covers.flatMap(({ checked }) => checked.lines.map(({ person }) => person)));
  return (
    <>
      {covers.map(({ cover, checked, name }) => (
        <Panel title={checked.institution_name} aside={nameOf(name)}>
          <Table
            rows={checked.lines}
            rowKey={(line) => line.person}
            empty=""
            columns={[
              { title: words.personNumber, cell: (line) => line.person },
              ...(cover.repeated_base64
                ? [{ title: words.oldNumber, cell: (line: { old_person?: string }) => line.old_person }]
                : []),
              { title: words.from, cell: (line) => line.from },
              { title: words.to, cell: (line) => line.to },
            ]}
          />
        </Panel>
      ))}
      <div class="row">
        <p class="soft">{words.aboutApproval}</p>
        <span class="grow" />
        <WriteButton write={write} onClick={sign}>
          {words.signCover(persons.size)}
        </WriteButton>
      </div>
      <WriteState write={write} done={words.coverSigned(hoursOf(lifeMs))} />
    </>
  );
}

const open = async (file: File) => ((await hasChanges(file)) ? openChanges(file) : openCovers(file));

export function Approvals() {
  const [file, setFile] = useState<File | null>(null);
  const opened = useLoad(file && (() => open(file)), [file]);
  return (
    <div class="products stack">
      <Head title={words.approvals}>
        <FileButton label={words.openCover} onFile={setFile} />
      </Head>
      {file ? (
        <Loaded of={opened}>{(data) => ('covers' in data ? <Approval {...data} /> : <ChangesApproval {...data} />)}</Loaded>
      ) : (
        <Panel>
          <Empty>{words.noCover}</Empty>
        </Panel>
      )}
    </div>
  );
}
