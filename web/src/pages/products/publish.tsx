// Publishing a product or a list.

import { useLayoutEffect, useState } from 'preact/hooks';
import {
  api,
  badInput,
  config,
  go,
  type PostAnswer,
  Problem,
  randomHex,
  readBase64,
  shortId,
  useLoad,
  useWrite,
} from '../../core';
import { Checkbox, FileButton, Loaded, Panel, Select, WriteButton, WriteState } from '../../ui';
import { allProducts, isOwn, type ListFile, mayWrite, nameOf, type Product, saveJson } from './data';
import { discardPublished } from './kept_design';
import { sharingWords } from './sharing_words';
import { words } from './words';

const nextVersion = (product?: Product) => (product?.versions[0]?.version ?? 0) + 1;

const checkList = (file_base64: string) => api.post('/v1/catalog/check', { body: { file_base64 } });

type Props = {
  /** Undefined while the design is checked, or has a fault. */
  checked?: PostAnswer<'/v1/products/check'>;
  sharers: number;
  lists: ListFile[];
  letter: string;
  follows?: string;
};

function PublishAs({ checked, sharers, lists, letter, follows, products }: Props & { products: Product[] }) {
  // More than four co-insurers approve the product after it is published.
  const needsFile = sharers > 0 && sharers <= 4;
  const [target, setTarget] = useState(follows ?? '');
  const write = useWrite();
  // Undefined until the node has refused the version for that reason.
  const [changesBasis, setChangesBasis] = useState<boolean>();
  const explainBasis = (error: unknown): never => {
    if (!(error instanceof Problem && error.message.includes('change_cover_basis'))) throw error;
    setChangesBasis(false);
    throw badInput(words.basisChanged);
  };
  const earlier = products.find(({ product }) => product === target);
  // A success speaks only of the terms that were sent.
  useLayoutEffect(() => {
    if (write.state === 'done') write.reset();
  }, [checked?.content_base64, target]);
  const publish = () =>
    write.run(async (client) => {
      for (const { file_base64 } of lists) {
        // An old file beside the product must not undo later versions of its list.
        const { catalog, content_base64, is_published } = await checkList(file_base64);
        if (!is_published) await client.post('/v1/catalog', { body: { catalog, content_base64 } });
      }
      const body = { content_base64: checked?.content_base64 ?? '', product: earlier?.product, version: nextVersion(earlier) };
      const asked = { body: { ...body, change_cover_basis: changesBasis } };
      if (!needsFile) {
        const published = await client.post('/v1/products', asked).catch(explainBasis);
        await discardPublished(body.content_base64, lists);
        return go(`products/${published.product}`, { version: body.version });
      }
      const { institution, product } = await api.post('/v1/products/registration', asked).catch(explainBasis);
      const file = { ...body, chain_id: config.chain_id, request_id: randomHex(16), institution, product, cosignatures: {} };
      saveJson(`shared-product-${shortId(product)}.json`, file);
    });
  const options = products.map((one) => [one.product, words.nextVersionOf(nameOf(one.versions[0]?.name))] as const);
  const text = earlier ? words.publishVersion(nextVersion(earlier), letter) : words.publishNew(letter);
  return (
    <div class="stack publish">
      {options.length > 0 && (
        <Select label={words.publishAs} value={target} onChange={setTarget} options={[['', words.newProduct], ...options]} />
      )}
      {changesBasis !== undefined && <Checkbox label={words.changeBasis} value={changesBasis} onChange={setChangesBasis} />}
      <WriteButton write={write} disabled={!checked} onClick={publish}>
        {needsFile ? sharingWords.saveForSharers : text}
      </WriteButton>
      {/* The last attempt may have had other terms than the form has now. */}
      <WriteState
        write={{ ...write, retry: () => void (checked && publish()) }}
        done={needsFile && sharingWords.savedForSharers}
      />
      <p class="small soft">{words.aboutPublishing}</p>
    </div>
  );
}

export function Publish(props: Props) {
  const products = useLoad(allProducts, []);
  if (!mayWrite()) return <p class="soft">{words.whoPublishes}</p>;
  return <Loaded of={products}>{(all) => <PublishAs {...props} products={all.filter(isOwn)} />}</Loaded>;
}

function CheckedList({ catalog, content_base64, name, entries }: PostAnswer<'/v1/catalog/check'>) {
  const [version, setVersion] = useState(0);
  const write = useWrite();
  const publish = () =>
    write.run(async (client) => setVersion((await client.post('/v1/catalog', { body: { catalog, content_base64 } })).version));
  return (
    <>
      {!version && (
        <WriteButton write={write} onClick={publish}>
          {sharingWords.publishList(nameOf(name), entries)}
        </WriteButton>
      )}
      <WriteState write={write} done={sharingWords.listPublished(version)} />
    </>
  );
}

export function PublishList() {
  const [file, setFile] = useState<File | null>(null);
  const checked = useLoad(file && (async () => checkList(await readBase64(file, 8))), [file]);
  return (
    <Panel
      title={sharingWords.lists}
      aside={<FileButton class="small" label={sharingWords.selectList} onFile={setFile} />}
      padded
    >
      <p class="small soft">{sharingWords.aboutLists}</p>
      <Loaded of={checked}>{(list) => <CheckedList {...list} />}</Loaded>
    </Panel>
  );
}
