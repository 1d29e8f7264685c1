// An insurer's policies by holder, state and product. The list names no person.

import { useState } from 'preact/hooks';
import {
  api,
  day,
  dayRange,
  type GetAnswer,
  type Load,
  today,
  useInAddress,
  useKept,
  useLoad,
  usePages,
  wordFor,
} from '../../core';
import { common, Form, Id, Panel, Select, Table, TextField } from '../../ui';
import { allProducts, isOwn, nameOf } from './data';
import { enrolWords } from './enrol_words';
import { EndUnpaid, mayChange, PolicyActions } from './policy_actions';
import { refusalWords, stateWords, policyWords as words } from './policy_words';
import { words as termWords } from './words';

type Row = GetAnswer<'/v1/policies'>['policies'][number];

const STATES = ['active', 'pending', 'ended', 'lapsed', 'refund_due', 'refunded'] as const;

export function PolicyState({ of: { state, from, to } }: { of: { state: string; from: string; to: string } }) {
  if (state === 'ended' && to >= today()) return <span class="chip warn">{words.endsOn(to)}</span>;
  let shown = state;
  if (state === 'active') shown = to < today() ? 'over' : from > today() ? 'notBegun' : 'inForce';
  const tone = shown === 'inForce' ? 'ok' : ['pending', 'refund_due'].includes(shown) ? 'warn' : '';
  return <span class={`chip ${tone}`}>{wordFor(stateWords, shown)}</span>;
}

function stateOf(row: Row) {
  const notes = [
    row.waits_since_ms != null && words.since(day(row.waits_since_ms)),
    row.premium_refusal && wordFor(refusalWords, row.premium_refusal),
    row.pay_by && words.payBy(row.pay_by),
  ];
  return (
    <>
      <PolicyState of={row} />
      <p class="small soft">{notes.filter(Boolean).join(' · ')}</p>
    </>
  );
}

export function PolicyTable({ rows }: { rows: Load<Row[]> }) {
  const products = useLoad(allProducts, []).data ?? [];
  const productOf = (row: Row) => {
    const version = products
      .find(({ product }) => product === row.product)
      ?.versions.find((one) => one.version === row.product_version);
    return (
      <>
        {version && nameOf(version.name)}
        <p class="small soft">
          {[termWords.versionNumber(row.product_version), row.class_name && nameOf(row.class_name)].filter(Boolean).join(' · ')}
        </p>
      </>
    );
  };
  return (
    <Table
      rows={rows}
      rowKey={(row) => row.policy}
      empty={words.noPolicies}
      columns={[
        { title: enrolWords.policy, class: 'nowrap', cell: (row) => <Id of={row.policy} /> },
        { title: termWords.product, cell: productOf },
        { title: words.holder, cell: (row) => row.holder || undefined },
        { title: enrolWords.cover, class: 'nowrap', cell: (row) => dayRange(row.from, row.to) },
        { title: termWords.premium, cell: (row) => termWords[row.premium_source as 'cash'] },
        { title: words.state, cell: stateOf },
        {
          title: '',
          cell: (row) => (
            <div class="row links">
              <PolicyActions policy={row} look="small plain" onChanged={rows.reload} />
            </div>
          ),
        },
      ]}
    />
  );
}

/** `round` changes when policies have changed elsewhere on the page. */
export function PolicyList({ round }: { round: number }) {
  const [state, setState] = useInAddress<string>('state', '', STATES);
  const [product, setProduct] = useInAddress('product', '');
  const [holder, setHolder] = useKept('policies/holder', '');
  const [typed, setTyped] = useState(holder);
  const products = useLoad(allProducts, []).data?.filter(isOwn) ?? [];
  const rows = usePages(
    async (page) => {
      const answer = await api.get('/v1/policies', { query: { holder, state, product, ...page } });
      return { rows: answer.policies, next: answer.next };
    },
    [holder, state, product, round],
  );
  const withHolder = (set: (value: string) => void) => (value: string) => {
    setHolder(typed.trim());
    set(value);
  };
  return (
    <>
      <p class="small soft">{enrolWords.askForPerson}</p>
      <Panel>
        <Form class="fields padded" onSubmit={() => setHolder(typed.trim())}>
          <TextField label={words.holder} value={typed} onChange={setTyped} />
          <Select
            label={words.state}
            value={state}
            onChange={withHolder(setState)}
            options={[['', common.all], ...STATES.map((one) => [one, stateWords[one]] as const)]}
          />
          <Select
            label={termWords.product}
            value={product}
            onChange={withHolder(setProduct)}
            options={[['', common.all], ...products.map((one) => [one.product, nameOf(one.versions[0]?.name)] as const)]}
          />
          <button type="submit" class="button">
            {words.filter}
          </button>
          {mayChange() && state === 'pending' && <EndUnpaid product={product} onChanged={rows.reload} />}
        </Form>
        <PolicyTable rows={rows} />
      </Panel>
    </>
  );
}
