import { useLayoutEffect, useState } from 'preact/hooks';
import { api, dayTime, download, fits, go, hasRole, link, listed, type PageProps, shortId, useKept, useLoad } from '../../core';
import { Empty, Facts, FileButton, Head, Id, Loaded, Panel, SearchField, Table, Tabs } from '../../ui';
import { allProducts, isOwn, mayWrite, nameOf, percent, type Terms } from './data';
import { firstDesign } from './design';
import { Designer, type Draft } from './designer';
import { KeptDesign } from './kept_design';
import { PublishList } from './publish';
import { MissingApprovals, SharedProduct } from './shared_product';
import { sharingWords } from './sharing_words';
import { TermsView } from './terms';
import { words } from './words';

type OnFile = { onFile: (file: File) => void };

const Subtitle = ({ source, terms: { values } }: { source: string; terms: Terms }) => (
  <p class="soft subtitle">
    {source} · {words.startsBetween(values.from, values.to)}
  </p>
);
function Published({ id, version, onFile }: OnFile & { id: string; version?: number }) {
  const shown = useLoad(() => api.get('/v1/products/{id}', { path: { id }, query: { version } }), [id, version]);
  const row = shown.data?.published.versions.find((one) => one.version === shown.data?.version);
  return (
    <>
      <Head title={row ? nameOf(row.name) : words.products} note={row && <span class="chip ok">{words.published}</span>}>
        {shown.data?.terms && <Subtitle source={shown.data.published.publisher_name} terms={shown.data.terms} />}
        <div class="row">
          <a class="button small" href={link(`figures/${id}`)}>
            {words.figures}
          </a>
          {shown.data && isOwn(shown.data.published) && mayWrite() && (
            <>
              <a class="button small" href={link(`enrolment/${id}/${shown.data.version}`)}>
                {words.enrolPerson}
              </a>
              <a class="button small" href={link(`import/${id}/${shown.data.version}`)}>
                {shown.data.version > 1 ? words.renewList : words.importList}
              </a>
            </>
          )}
        </div>
      </Head>
      {row && <MissingApprovals id={id} version={row} onApproved={shown.reload} />}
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
                    [sharingWords.sharers, listed(row?.sharers.map(({ name, share }) => `${name} ${percent(share)}`) ?? [])],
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
                  {isOwn(published) && mayWrite() && (
                    <>
                      <FileButton class="grow" label={words.checkNext} onFile={onFile} />
                      <button
                        type="button"
                        class="button main grow"
                        onClick={() => onFile(new File([terms.file], `product-${shortId(id)}.json`))}
                      >
                        {words.designNext}
                      </button>
                    </>
                  )}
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

function ProductList({ onFile, onDraft }: OnFile & { onDraft: (draft: Draft) => void }) {
  const products = useLoad(allProducts, []);
  const [search, setSearch] = useKept('search/products', '');
  const data = products.data
    ?.flatMap((product) => product.versions.map((version, at) => ({ ...product, ...version, isNewest: at === 0 })))
    .filter((row) => fits(search, row.name?.zh, row.name?.en, row.publisher_name, row.product));
  return (
    <>
      <Head title={words.products}>
        <SearchField label={words.searchProducts} value={search} onSearch={setSearch} />
        <FileButton label={words.checkFile} onFile={onFile} />
        <button
          type="button"
          class="button main"
          onClick={() => onFile(new File([JSON.stringify(firstDesign())], 'product.json'))}
        >
          {words.designNew}
        </button>
      </Head>
      <KeptDesign onOpen={onDraft} />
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
              cell: (row) => (
                <span class="row">
                  <span class={`chip ${row.isNewest ? 'accent' : ''}`}>{words.versionNumber(row.version)}</span>
                  {row.sharers.some((one) => !one.approved) && <span class="chip warn">{sharingWords.awaitsApproval}</span>}
                </span>
              ),
            },
            { title: words.insurer, cell: (row) => row.publisher_name },
            { title: words.coverStarts, class: 'nowrap', cell: (row) => `${row.from} – ${row.to}` },
            { title: words.publishedAt, class: 'nowrap', cell: (row) => dayTime(row.published_ms) },
          ]}
        />
      </Panel>
      <div class="policies">
        <SharedProduct />
        {hasRole('data_officer', 'compliance') && <PublishList />}
      </div>
    </>
  );
}

export function Products({ route }: PageProps) {
  const [draft, setDraft] = useState<Draft | null>(null);
  useLayoutEffect(() => setDraft(null), [route]);
  const [id] = route.parts;
  const version = Number(route.query.get('version')) || undefined;
  const onFile = (file: File | null) => setDraft(file && { file, follows: id });
  const onChain = id ? (
    <Published id={id} version={version} onFile={onFile} />
  ) : (
    <ProductList onFile={onFile} onDraft={setDraft} />
  );
  return <div class="products stack">{draft ? <Designer draft={draft} onFile={onFile} /> : onChain}</div>;
}
