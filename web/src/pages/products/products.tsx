import { useLayoutEffect, useState } from 'preact/hooks';
import { api, dayTime, download, fits, go, link, type PageProps, shortId, useLoad, useWrite } from '../../core';
import {
  common,
  Empty,
  Facts,
  FileButton,
  Head,
  Id,
  Loaded,
  Notice,
  Panel,
  SearchField,
  Select,
  Table,
  Tabs,
  WriteButton,
  WriteState,
} from '../../ui';
import { allProducts, checkProduct, isOwn, mayWrite, nameOf, type Product, type Terms } from './data';
import { TermsView } from './terms';
import { words } from './words';

type OnFile = { onFile: (file: File) => void };

const Subtitle = ({ source, terms: { values } }: { source: string; terms: Terms }) => (
  <p class="soft subtitle">
    {source} · {words.startsBetween(values.from, values.to)}
  </p>
);
const nextVersion = (product?: Product) => (product?.versions[0]?.version ?? 0) + 1;

function Publish({ content, products, follows }: { content: string; products: Product[]; follows?: string }) {
  const [target, setTarget] = useState(follows ?? '');
  const write = useWrite();
  const earlier = products.find(({ product }) => product === target);
  const publish = () =>
    write.run(async (client) => {
      const body = { content_base64: content, product: earlier?.product, version: nextVersion(earlier) };
      const { product } = await client.post('/v1/products', { body });
      go(`products/${product}`, { version: body.version });
    });
  const options = products.map((one) => [one.product, words.nextVersionOf(nameOf(one.versions[0]?.name))] as const);
  return (
    <div class="stack publish">
      {options.length > 0 && (
        <Select label={words.publishAs} value={target} onChange={setTarget} options={[['', words.newProduct], ...options]} />
      )}
      <WriteButton write={write} onClick={publish}>
        {earlier ? words.publishVersion(nextVersion(earlier)) : words.publishNew}
      </WriteButton>
      <WriteState write={write} />
      <p class="small soft">{words.aboutPublishing}</p>
    </div>
  );
}

function Draft({ file, follows, onFile }: { file: File; follows?: string; onFile: (file: File | null) => void }) {
  const checked = useLoad(() => checkProduct(file), [file]);
  const products = useLoad(allProducts, []);
  const read = checked.data?.terms;
  return (
    <>
      <Head title={read ? nameOf(read.values.name) : file.name} note={<span class="chip accent">{words.draft}</span>}>
        {read && <Subtitle source={file.name} terms={read} />}
        <div class="row">
          <FileButton class="small" label={words.otherFile} onFile={onFile} />
          <button type="button" class="button small" onClick={() => onFile(null)}>
            {common.cancel}
          </button>
        </div>
      </Head>
      <Loaded of={checked}>
        {({ terms, errors, content_base64: content }) =>
          terms ? (
            <TermsView terms={terms}>
              <Panel title={words.publish} aside={<span class="ok">{words.checked}</span>} padded>
                {mayWrite() ? (
                  <Loaded of={products}>
                    {(all) => <Publish content={content} products={all.filter(isOwn)} follows={follows} />}
                  </Loaded>
                ) : (
                  <p class="soft">{words.whoPublishes}</p>
                )}
              </Panel>
            </TermsView>
          ) : (
            errors.map(({ message }) => (
              <Notice tone="bad">
                <p class="strong">{words.badFile}</p>
                <p>{message}</p>
              </Notice>
            ))
          )
        }
      </Loaded>
    </>
  );
}

function Published({ id, version, onFile }: OnFile & { id: string; version?: number }) {
  const shown = useLoad(() => api.get('/v1/products/{id}', { path: { id }, query: { version } }), [id, version]);
  const row = shown.data?.published.versions.find((one) => one.version === shown.data?.version);
  return (
    <>
      <Head title={row ? nameOf(row.name) : words.products} note={row && <span class="chip ok">{words.published}</span>}>
        {shown.data?.terms && <Subtitle source={shown.data.published.publisher_name} terms={shown.data.terms} />}
        {shown.data && isOwn(shown.data.published) && mayWrite() && (
          <a class="button small" href={link(`enrolment/${id}/${shown.data.version}`)}>
            {words.enrolPerson}
          </a>
        )}
      </Head>
      <Loaded of={shown}>
        {({ published, terms, version: number }) =>
          terms ? (
            <TermsView
              terms={terms}
              tabs={
                <Tabs
                  value={String(number)}
                  onChange={(chosen) => go(`products/${id}`, { version: chosen })}
                  options={published.versions.map((one) => [String(one.version), words.versionNumber(one.version)])}
                />
              }
            >
              <Panel padded>
                <Facts
                  rows={[
                    [words.publishedAt, row && dayTime(row.published_ms)],
                    [words.hash, row && <Id of={row.content} />],
                  ]}
                />
                <div class="row">
                  <button
                    type="button"
                    class="button grow"
                    onClick={() => download(`product-${shortId(id)}-${number}.json`, terms.file)}
                  >
                    {words.saveFile}
                  </button>
                  {isOwn(published) && mayWrite() && <FileButton class="main grow" label={words.checkNext} onFile={onFile} />}
                </div>
              </Panel>
            </TermsView>
          ) : (
            <Panel>
              <Empty>{words.aboutWithoutTerms}</Empty>
            </Panel>
          )
        }
      </Loaded>
    </>
  );
}

function ProductList({ onFile }: OnFile) {
  const products = useLoad(allProducts, []);
  const [search, setSearch] = useState('');
  const data = products.data
    ?.flatMap((product) => product.versions.map((version, at) => ({ ...product, ...version, isNewest: at === 0 })))
    .filter((row) => fits(search, row.name?.zh, row.name?.en, row.publisher_name, row.product));
  return (
    <>
      <Head title={words.products}>
        <SearchField label={words.searchProducts} onSearch={setSearch} />
        <FileButton class="main" label={words.checkFile} onFile={onFile} />
      </Head>
      <Panel>
        <Table
          rows={{ ...products, data }}
          rowKey={(row) => row.product + row.version}
          empty={search ? words.nothingFound : words.noProducts}
          rowClass={(row) => (row.isNewest ? undefined : 'soft')}
          onOpen={(row) => go(`products/${row.product}`, { version: row.version })}
          columns={[
            { title: words.product, cell: (row) => <span class={row.isNewest ? 'strong' : ''}>{nameOf(row.name)}</span> },
            {
              title: words.version,
              cell: (row) => <span class={`chip ${row.isNewest ? 'accent' : ''}`}>{words.versionNumber(row.version)}</span>,
            },
            { title: words.insurer, cell: (row) => row.publisher_name },
            { title: words.coverStarts, class: 'nowrap', cell: (row) => `${row.from} – ${row.to}` },
            { title: words.publishedAt, class: 'nowrap', cell: (row) => dayTime(row.published_ms) },
          ]}
        />
      </Panel>
    </>
  );
}

export function Products({ route }: PageProps) {
  const [file, setFile] = useState<File | null>(null);
  useLayoutEffect(() => setFile(null), [route]);
  const [id] = route.parts;
  const version = Number(route.query.get('version')) || undefined;
  const onChain = id ? <Published id={id} version={version} onFile={setFile} /> : <ProductList onFile={setFile} />;
  return <div class="products stack">{file ? <Draft file={file} follows={id} onFile={setFile} /> : onChain}</div>;
}
