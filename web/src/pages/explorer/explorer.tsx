// #/chain, #/chain/HEIGHT, #/chain/HEIGHT/LEAF and #/chain?find=HASH.

import { useState } from 'preact/hooks';
import {
  api,
  count,
  day,
  type GetAnswer,
  go,
  language,
  link,
  listed,
  type PageProps,
  timeOfDay,
  useLoad,
  usePages,
} from '../../core';
import { Facts, Form, Head, Height, Id, Linked, Loaded, Notice, Panel, Table, TextField } from '../../ui';
import { TakeEvidence } from '../audit/evidence';
import { Beside } from '../audit/parts';
import { words } from './words';

const timeText = (ms: number | null) => (ms === null ? '' : `${day(ms)} ${timeOfDay(ms)}`);
const numberOf = (text?: string | null) => (text ? Number(text) : undefined);

function Search() {
  const [text, setText] = useState('');
  const [isBad, setBad] = useState(false);
  const search = () => {
    const find = text.normalize('NFKC').replace(/[\s,]/g, '').toLowerCase();
    // A person's number fits neither form, so it stays out of the address.
    const isHeight = /^\d{1,10}$/.test(find);
    const isHash = /^[0-9a-f]{64}$/.test(find);
    setBad(!isHeight && !isHash);
    if (isHeight) go(`chain/${find}`);
    if (isHash) go('chain', { find });
  };
  return (
    <Panel padded>
      <Form onSubmit={search}>
        <TextField label={words.searchFor} value={text} onChange={setText} error={isBad ? words.badSearch : undefined} />
        <div class="row">
          <button type="submit" class="button main">
            {words.search}
          </button>
        </div>
      </Form>
    </Panel>
  );
}

function Blocks() {
  const blocks = usePages(async ({ after }) => {
    const answer = await api.get('/v1/chain/blocks', { query: { from: numberOf(after) } });
    return { rows: answer.blocks, next: answer.next_from?.toString() };
  }, []);
  return (
    <Panel
      title={words.newest}
      aside={
        <button type="button" class="button small" onClick={blocks.reload}>
          {words.refresh}
        </button>
      }
    >
      <Table
        rows={blocks}
        rowKey={(row) => row.height}
        empty={words.notHere}
        onOpen={(row) => go(`chain/${row.height}`)}
        columns={[
          { title: words.block, cell: (row) => count(row.height) },
          { title: words.time, cell: (row) => timeText(row.time_ms) },
          { title: words.hash, cell: (row) => row.hash && <Id of={row.hash} /> },
          { title: words.operationCount, class: 'num', cell: (row) => row.operation_count ?? words.notHere },
        ]}
      />
    </Panel>
  );
}

const Operations = ({ rows, empty }: { rows: GetAnswer<'/v1/chain/block'>['operations']; empty: string }) => (
  <Table
    rows={rows}
    rowKey={(row) => `${row.height}/${row.leaf}`}
    empty={empty}
    columns={[
      { title: words.block, cell: (row) => <Height of={row.height} /> },
      { title: words.leaf, cell: (row) => row.leaf },
      {
        title: words.operation,
        cell: (row) => <a href={link(`chain/${row.height}/${row.leaf}`)}>{row.title[language.value]}</a>,
      },
      { title: words.sender, cell: (row) => row.sender_name },
      { title: words.outcome, cell: (row) => (row.is_applied ? words.applied : <span class="warn">{words.rejected}</span>) },
      { title: words.transaction, cell: (row) => <Id of={row.transaction} /> },
    ]}
  />
);

function Block({ height, from }: { height: number; from?: number }) {
  const load = useLoad(() => api.get('/v1/chain/block', { query: { height, from } }), [height, from]);
  return (
    <Loaded of={load}>
      {(block) => (
        <>
          <Panel title={words.blockAt(height)} padded>
            <Facts
              rows={[
                [words.time, timeText(block.time_ms)],
                [words.signedBy(block.signers.length, block.validators), listed(block.signers)],
                [words.coveredBy, (block.certified_at ?? 0) > height && <Height of={block.certified_at} />],
                [words.hash, block.hash && <span class="mono">{block.hash}</span>],
                [words.parent, height > 0 && <Height of={height - 1} />],
              ]}
            />
          </Panel>
          {block.withheld > 0 && <Notice tone="warn">{words.withheld(block.withheld)}</Notice>}
          <Panel title={words.operations}>
            <Operations rows={block.operations} empty={block.operation_count === null ? words.pruned : words.noOperations} />
          </Panel>
          {block.next_from !== null && (
            <a class="button" href={link(`chain/${height}`, { from: block.next_from })}>
              {words.further}
            </a>
          )}
        </>
      )}
    </Loaded>
  );
}

function Operation({ height, leaf }: { height: number; leaf: number }) {
  const load = useLoad(() => api.get('/v1/chain/operation', { query: { height, leaf } }), [height, leaf]);
  const shown = language.value;
  if (load.error?.code === 'pruned') return <Notice tone="warn">{words.pruned}</Notice>;
  return (
    <Loaded of={load}>
      {({ title, summary, facts, ids, transaction, sender_name: sender }) => (
        <Beside side={<TakeEvidence answer={{ lists: [{ kind: 'operation', height, leaf }] }} says={words.proves} />}>
          <Panel title={title[shown]} padded>
            <Facts
              rows={[
                ...summary.map(({ name, value }) => [name[shown], <Linked text={value[shown]} ids={ids} />] as const),
                [words.sender, sender],
                [words.block, <Height of={height} />],
                [words.transaction, <Id of={transaction} />],
              ]}
            />
            <details>
              <summary>{words.facts}</summary>
              {facts.map((fact) => (
                <p class="small">
                  <Linked text={fact[shown]} ids={ids} />
                </p>
              ))}
            </details>
          </Panel>
        </Beside>
      )}
    </Loaded>
  );
}

function Found({ text, from }: { text: string; from?: number }) {
  const load = useLoad(() => api.get('/v1/chain/search', { query: { text, from } }), [text, from]);
  if (load.data?.block != null) return <Block height={load.data.block} />;
  return (
    <Loaded of={load}>
      {(found) => (
        <>
          {found.lacks_blocks && <Notice tone="warn">{words.lacksBlocks}</Notice>}
          {found.searched_down_to !== null && (
            <Notice tone="warn">
              <Height of={found.searched_down_to}>{words.searchedDownTo(found.searched_down_to)}</Height>
            </Notice>
          )}
          {found.institution_name && <p>{words.belongsTo(found.institution_name)}</p>}
          <Panel title={words.found} aside={<Id of={text} plain />}>
            <Operations rows={found.operations} empty={found.next_from === null ? words.nothing : words.notEnded} />
          </Panel>
          {found.next_from !== null && (
            <a class="button" href={link('chain', { find: text, from: found.next_from })}>
              {words.goOn}
            </a>
          )}
        </>
      )}
    </Loaded>
  );
}

function Content({ route }: PageProps) {
  const [height, leaf] = route.parts.map(Number);
  const text = route.query.get('find');
  const from = numberOf(route.query.get('from'));
  if (height === undefined) return text ? <Found text={text} from={from} /> : <Blocks />;
  return leaf === undefined ? <Block height={height} from={from} /> : <Operation height={height} leaf={leaf} />;
}

export const Explorer = ({ route }: PageProps) => (
  <div class="explorer stack">
    <Head title={words.title} />
    <Search />
    <Content route={route} />
  </div>
);
