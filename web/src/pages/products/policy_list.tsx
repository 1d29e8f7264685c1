// An insurer's policies by holder, state and product. The list names no person.

import { useState } from 'preact/hooks';
import { api, day, dayRange, type GetAnswer, type GetQuery, today, useLoad, usePages, wordFor } from '../../core';
import { common, Form, Id, Panel, Select, Table, TextField } from '../../ui';
import { allProducts, isOwn, nameOf } from './data';
import { enrolWords } from './enrol_words';
import { EndUnpaid, mayChange, PolicyActions } from './policy_actions';
import { SendChanges } from './policy_approval';
import { refusalWords, stateWords, policyWords as words } from './policy_words';
import { words as termWords } from './words';

type Row = GetAnswer<'/v1/policies'>['policies'][number];

const STATES = ['active', 'pending', 'ended', 'lapsed', 'refund_due', 'refunded'] as const;

export function PolicyState({ of: { state, from, to } }: { of: { state: string; from: string; to: string } }) {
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

export function PolicyList() {
  const [filter, setFilter] = useState({ holder: '', state: '', product: '' });
  const [holder, setHolder] = useState('');
  const products = useLoad(allProducts, []).data?.filter(isOwn) ?? [];
  const rows = usePages(
    async (page) => {
      const answer = await api.get('/v1/policies', { query: { ...filter, ...page } as GetQuery<'/v1/policies'> });
      return { rows: answer.policies, next: answer.next };
    },
    [filter],
  );
  const field = (name: 'state' | 'product') => ({
    value: filter[name],
    onChange: (value: string) => setFilter({ ...filter, holder: holder.trim(), [name]: value }),
  });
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
    <>
      <p class="small soft">{enrolWords.askForPerson}</p>
      <Panel>
        <Form class="fields padded" onSubmit={() => setFilter({ ...filter, holder: holder.trim() })}>
          <TextField label={words.holder} value={holder} onChange={setHolder} />
          <Select
            label={words.state}
            {...field('state')}
            options={[['', common.all], ...STATES.map((one) => [one, stateWords[one]] as const)]}
          />
          <Select
            label={termWords.product}
            {...field('product')}
            options={[['', common.all], ...products.map((one) => [one.product, nameOf(one.versions[0]?.name)] as const)]}
          />
          <button type="submit" class="button">
            {words.filter}
          </button>
          {mayChange() && filter.state === 'pending' && <EndUnpaid product={filter.product} onChanged={rows.reload} />}
          {mayChange() && <SendChanges onChanged={rows.reload} />}
        </Form>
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
      </Panel>
    </>
  );
}
