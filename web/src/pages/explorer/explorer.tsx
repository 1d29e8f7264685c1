// #/chain, #/chain/HEIGHT, #/chain/HEIGHT/LEAF and #/chain?find=ID.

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
/** Evidence writes times exactly, as 2027-03-05T10:05:31.120+08:00. */
const withPlainTimes = (text: string) => text.replace(/(\d{4}-\d\d-\d\d)T(\d\d:\d\d:\d\d)\.\d{3}[+-]\d\d:\d\d/g, '$1 $2');

// A person's number fits neither form, so it stays out of the address.
const isNumber = (text: string) => /^\d{1,10}$/.test(text);
const isId = (text: string) => /^([0-9a-f]{8}|[0-9a-f]{32}|[0-9a-f]{64})$/.test(text);
const ID_KINDS = 'claim,policy,consent,record,encounter,product,catalog,institution';

function Search() {
  const [text, setText] = useState('');
  const [isBad, setBad] = useState(false);
  const search = () => {
    const find = text.normalize('NFKC').replace(/[\s,]/g, '').toLowerCase();
    setBad(!isNumber(find) && !isId(find));
    if (isId(find)) go('chain', { find });
    else if (isNumber(find)) go(`chain/${find}`);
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
                ...summary.map(
                  ({ name, value }) => [name[shown], <Linked text={withPlainTimes(value[shown])} ids={ids} />] as const,
                ),
                [words.sender, sender],
                [words.block, <Height of={height} />],
                [words.transaction, <Id of={transaction} />],
              ]}
            />
            <details>
              <summary>{words.facts}</summary>
              {facts.map((fact) => (
                <p class="small">
                  <Linked text={withPlainTimes(fact[shown])} ids={ids} />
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

/** Pages print the first 8 digits of an id. Where no id begins so, they may be a height. */
function Completed({ digits, from }: { digits: string; from?: number }) {
  const load = useLoad(() => api.get('/v1/ids', { query: { kinds: ID_KINDS, digits } }), [digits]);
  return (
    <Loaded of={load}>
      {({ ids: [id, ...others] }) => {
        if (!id)
          return (
            <Notice tone="warn">
              {words.noSuchId(digits)} {isNumber(digits) && <Height of={Number(digits)}>{words.blockAt(Number(digits))}</Height>}
            </Notice>
          );
        if (others.length === 0) return <Found text={id} from={from} />;
        return (
          <Panel title={words.severalIds} padded>
            {[id, ...others].map((one) => (
              <Id key={one} of={one}>
                {one}
              </Id>
            ))}
          </Panel>
        );
      }}
    </Loaded>
  );
}

function Content({ route: { parts, query } }: PageProps) {
  const text = query.get('find')?.toLowerCase();
  const isValid = parts.length <= 2 && [...parts, query.get('from') ?? '0'].every(isNumber) && (!text || isId(text));
  if (!isValid) return <Notice tone="bad">{words.badAddress}</Notice>;
  const [height, leaf] = parts.map(Number);
  const from = numberOf(query.get('from'));
  if (height !== undefined)
    return leaf === undefined ? <Block height={height} from={from} /> : <Operation height={height} leaf={leaf} />;
  if (!text) return <Blocks />;
  return text.length === 8 ? <Completed digits={text} from={from} /> : <Found text={text} from={from} />;
}

export const Explorer = ({ route }: PageProps) => (
  <div class="explorer stack">
    <Head title={words.title} />
    <Search />
    <Content route={route} />
  </div>
);
