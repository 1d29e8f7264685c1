// A product that insurers share. The file is that of `baolian product publish --output`, `approve` and `send`.

import { useState } from 'preact/hooks';
import { api, badInput, config, go, hasRole, listed, memberKey, notAfter, useLoad, useWrite } from '../../core';
import { Dialog, Facts, FileButton, Loaded, Notice, Panel, Table, WriteButton, WriteState } from '../../ui';
import { checkProduct, hoursOf, mayWrite, nameOf, percent, readJson, saveJson, signedName, type Version } from './data';
import { sharingWords as words } from './sharing_words';
import { TermsView } from './terms';
import { words as termWords } from './words';

type SharedFile = {
  request_id: string;
  institution: string;
  product: string;
  version: number;
  content_base64: string;
  cosignatures: Record<string, string>;
};

async function readShared(file: File): Promise<SharedFile> {
  const shared = await readJson(file);
  if (shared?.chain_id === config.chain_id && shared.product && shared.content_base64 && shared.cosignatures) return shared;
  throw badInput(words.noSharedFile(file.name));
}

async function openShared(file: File) {
  const shared = await readShared(file);
  const { institution, product, version, content_base64 } = shared;
  const checked = await api.post('/v1/products/registration', { body: { institution, product, version, content_base64 } });
  return { file, shared, checked, terms: (await checkProduct(checked.terms)).terms };
}
type Opened = Awaited<ReturnType<typeof openShared>>;

function Sign({ file, shared, checked }: Opened) {
  const write = useWrite();
  const share = checked.sharers.find((one) => one.institution === config.institution)?.share ?? 0;
  const sign = () =>
    write.run(async () => {
      const cosignature = await memberKey.sign('sharedProduct', { ...checked, notAfterMs: notAfter(checked.signature_ms) });
      saveJson(signedName(file), { ...shared, cosignatures: { ...shared.cosignatures, [config.institution]: cosignature } });
    });
  if (!hasRole('data_officer', 'compliance')) return <Notice>{words.whoSigns}</Notice>;
  return (
    <>
      <WriteButton write={write} onClick={sign}>
        {words.sign(percent(share))}
      </WriteButton>
      <WriteState write={write} done={words.signed(hoursOf(checked.signature_ms))} />
    </>
  );
}

function Send({ shared, checked, onSigned }: Opened & { onSigned: (cosignatures: SharedFile['cosignatures']) => void }) {
  const [write, adding] = [useWrite(), useWrite()];
  const { request_id, product, version, content_base64, cosignatures } = shared;
  const add = (copy: File) =>
    adding.run(async () => {
      const other = await readShared(copy);
      if (other.request_id !== request_id) throw badInput(words.otherProduct(copy.name));
      onSigned({ ...cosignatures, ...other.cosignatures });
    });
  const send = () =>
    write.run(async (client) => {
      const body = { request_id, product, version, content_base64, cosignatures: Object.values(cosignatures) };
      await client.post('/v1/products', { body });
      go(`products/${product}`, { version });
    });
  const isComplete = checked.sharers.every(({ institution }) => cosignatures[institution]);
  return (
    <>
      <div class="row">
        {!isComplete && <FileButton label={words.addCopy} onFile={add} />}
        <WriteButton write={write} disabled={!isComplete || !mayWrite()} onClick={send}>
          {version > 1 ? termWords.publishVersion(version, '') : termWords.publishNew('')}
        </WriteButton>
      </div>
      <WriteState write={adding} />
      <WriteState write={write} />
    </>
  );
}

function Registration(opened: Opened) {
  const { checked, terms } = opened;
  const [cosignatures, setCosignatures] = useState(opened.shared.cosignatures);
  return (
    <>
      <Facts
        rows={[
          [termWords.product, `${nameOf(checked.name)} · ${termWords.versionNumber(checked.version)}`],
          [words.lead, checked.institution_name],
        ]}
      />
      <Table
        rows={checked.sharers}
        rowKey={(row) => row.institution}
        empty=""
        columns={[
          { title: words.sharers, cell: (row) => row.name },
          { title: words.share, class: 'num', cell: (row) => percent(row.share) },
          { title: words.signature, cell: (row) => (cosignatures[row.institution] ? words.given : words.missing) },
        ]}
      />
      {checked.institution === config.institution ? (
        <Send {...opened} shared={{ ...opened.shared, cosignatures }} onSigned={setCosignatures} />
      ) : (
        <>
          {terms && <TermsView terms={terms}>{null}</TermsView>}
          <Sign {...opened} />
        </>
      )}
    </>
  );
}

/** More than four co-insurers sign no file. Each approves the published version. */
export function MissingApprovals({ id, version, onApproved }: { id: string; version: Version; onApproved: () => void }) {
  const write = useWrite();
  const missing = version.sharers.filter((one) => !one.approved);
  const own = missing.find((one) => one.institution === config.institution);
  const approve = () =>
    write.run(async (client) => {
      await client.post('/v1/products/{id}/approve', { path: { id }, body: { version: version.version } });
      onApproved();
    });
  if (missing.length === 0) return null;
  return (
    <Panel title={words.awaitsApproval} padded>
      <p>{words.approvalsMissing(listed(missing.map(({ name }) => name)))}</p>
      {own && !hasRole('data_officer', 'compliance') && <Notice>{words.whoSigns}</Notice>}
      {own && hasRole('data_officer', 'compliance') && (
        <div class="row">
          <WriteButton write={write} onClick={approve}>
            {words.approve(percent(own.share))}
          </WriteButton>
        </div>
      )}
      <WriteState write={write} />
    </Panel>
  );
}

export function SharedProduct() {
  const [file, setFile] = useState<File | null>(null);
  const opened = useLoad(file && (() => openShared(file)), [file]);
  return (
    <Panel title={words.shared} aside={<FileButton class="small" label={words.openShared} onFile={setFile} />} padded>
      <p class="small soft">{words.aboutShared}</p>
      {file && (
        <Dialog title={words.shared} onClose={() => setFile(null)} wide>
          <Loaded of={opened}>{(data) => <Registration {...data} />}</Loaded>
        </Dialog>
      )}
    </Panel>
  );
}
