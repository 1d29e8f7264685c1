import { useMemo, useState } from 'preact/hooks';
import {
  amount,
  api,
  config,
  count,
  csvText,
  currency,
  dayTime,
  download,
  hasRole,
  link,
  money,
  type Pages,
  plainAmount,
  Store,
  startOfDay,
  today,
  useLoad,
  usePages,
  useReloadOn,
  useStore,
  useWrite,
  wordFor,
} from '../../core';
import {
  type Column,
  common,
  Height,
  Id,
  Loaded,
  NodeText,
  Notice,
  orderHoldWords,
  Panel,
  PrintButton,
  Select,
  Table,
  WriteButton,
  WriteState,
} from '../../ui';
import { Button, ListPage, openClaim, useFilters, useFound } from './claim_list';
import { listWords, paymentWords } from './list_words';
import { allRows, type Claim } from './model';
import { differences, monthAfter, sumOf } from './month_end';
import { OutcomeButton, type Payment } from './payment_outcome';

const MONTHS_OFFERED = 60;
const STATES = ['ordered', 'refused', 'paid', 'posted', 'cancelled'] as const;
const TONES: Record<string, string> = { refused: 'bad', came_back: 'bad', posted: 'ok', returned: 'accent' };

const periodOf = (month: string) => ({ from_ms: startOfDay(`${month}-01`), to_ms: startOfDay(`${monthAfter(month, 1)}-01`) });
const cursor = (after?: string) => (after ? Number(after) : undefined);
/** Money that a person has returned has no order. */
const stateOf = (row: Payment) => (row.state === 'returned' && row.order ? 'came_back' : row.state);
const stateText = (row: Payment) =>
  wordFor(paymentWords, stateOf(row)) + (row.account === 'test_bank' ? ` · ${listWords.testBank}` : '');
const amountOrDash = (fen?: number) => (fen === undefined ? '–' : amount(fen));

async function withAmounts(month: string, payees?: 1) {
  let height = 0;
  let listedAt: number | undefined;
  const rows = await allRows<Payment>(async (after) => {
    const page = await api.get('/v1/payments', {
      query: { ...periodOf(month), amounts: 1, payees, limit: 1000, after: cursor(after) },
    });
    height = page.access_height ?? height;
    listedAt ??= page.height;
    return [page.payments.reverse(), page.next];
  });
  return { rows, height, listedAt: listedAt ?? 0 };
}

/** The list of claims has no personal data, so reading it records no access. */
async function claimsOf(payments: Payment[], filedToMs: number) {
  const missing = new Set(payments.map((one) => one.claim));
  const claims = await allRows<Claim>(async (after) => {
    const page = await api.get('/v1/claims', { query: { newest: 1, filed_to_ms: filedToMs, limit: 1000, after } });
    const wanted = page.claims.filter((one) => missing.delete(one.claim));
    return [wanted, missing.size ? page.next : null];
  });
  return new Map(claims.map((one) => [one.claim, one]));
}

async function saveCsv(month: string, rows: Payment[]) {
  const claims = await claimsOf(rows, periodOf(month).to_ms);
  const hasPayees = rows.some((row) => row.payee);
  const heading = [
    listWords.ordered,
    listWords.claim,
    listWords.policy,
    listWords.hospital,
    listWords.state,
    listWords.reference,
    listWords.lastReason,
    listWords.amountIn(currency()),
    ...(hasPayees ? [listWords.payeeNumber] : []),
  ];
  const cells = rows.map((row) => [
    dayTime(row.ordered_ms),
    row.claim,
    claims.get(row.claim)?.policy ?? '',
    claims.get(row.claim)?.reporter_name ?? '',
    stateText(row),
    row.reference,
    row.reason,
    row.amount_fen === undefined ? '–' : plainAmount(row.amount_fen),
    // The tab keeps a spreadsheet from rounding the 18 digits.
    ...(hasPayees ? [`${row.payee ?? ''}\t`] : []),
  ]);
  download(`payments-${month}.csv`, csvText([heading, ...cells]), 'text/csv');
}

function Reason({ of: { held, reason, task } }: { of: Payment }) {
  return (
    <>
      {held ? wordFor(orderHoldWords, held) : <NodeText of={reason} />}{' '}
      {task && hasRole('claims_adjuster') && <a href={link(`todo/${task}`)}>{listWords.toTask}</a>}
    </>
  );
}

function PaymentTable({ rows, empty = listWords.noPayments }: { rows: Payment[] | Pages<Payment>; empty?: string }) {
  const columns: Column<Payment>[] = [
    { title: listWords.ordered, cell: (row) => dayTime(row.ordered_ms) },
    { title: listWords.claim, cell: (row) => <Id of={row.claim} /> },
    {
      title: listWords.state,
      cell: (row) =>
        row.held ? (
          <span class="chip warn">{listWords.heldOrder}</span>
        ) : (
          <span class={`chip ${TONES[stateOf(row)] ?? ''}`}>{stateText(row)}</span>
        ),
    },
    { title: listWords.reference, cell: (row) => <span class="mono">{row.reference}</span> },
    { title: listWords.lastReason, cell: (row) => (row.held || row.reason || row.task) && <Reason of={row} /> },
  ];
  if (Array.isArray(rows))
    columns.push({ title: listWords.amountIn(currency()), class: 'num strong', cell: (row) => amountOrDash(row.amount_fen) });
  else columns.push({ title: '', class: 'no-print', cell: (row) => <OutcomeButton order={row} onDone={rows.reload} /> });
  return (
    <Table
      rows={rows}
      rowKey={(row) => `${row.claim}.${row.order ?? row.decision}`}
      empty={empty}
      onOpen={openClaim}
      columns={columns}
    />
  );
}

function FoundPayments({ text }: { text: string }) {
  const payments = useFound(text, async ({ claim }) =>
    (await api.get('/v1/payments', { query: { claim, amounts: 0 } })).payments.reverse(),
  );
  useReloadOn(['claim.'], payments.reload);
  return <PaymentTable rows={payments} empty={listWords.noPaymentFound} />;
}

/** The chain counts up to the block at which the orders were listed. */
function Comparison({ month, orders, listedAt }: { month: string; orders: Payment[]; listedAt: number }) {
  const chain = useLoad(
    () =>
      allRows(async (after) => {
        const page = await api.get('/v1/audit/payouts', {
          query: { insurer: config.institution, ...periodOf(month), after: cursor(after) },
        });
        return [page.entries.filter((one) => one.amount_fen !== 0 && one.height <= listedAt), page.next];
      }),
    [],
  );
  const payouts = chain.data ?? [];
  const byBank = payouts.filter((one) => one.operation === 'claims.pay');
  const differing = differences(orders, byBank);
  const total = money(sumOf(byBank));
  const of = (hospital: string) => payouts.filter((one) => one.reporter_name === hospital);
  return (
    <Loaded of={chain}>
      {() => (
        <Panel>
          <Notice tone={differing.length ? 'warn' : 'ok'}>
            {differing.length ? listWords.differs(differing.length, total) : listWords.agrees(total)}{' '}
            <Height of={listedAt}>{listWords.comparedAt(count(listedAt))}</Height>
          </Notice>
          {byBank.length < payouts.length && <Notice>{listWords.byAccount(money(sumOf(payouts) - sumOf(byBank)))}</Notice>}
          {differing.length > 0 && (
            <Table
              rows={differing}
              rowKey={(row) => row.key}
              empty=""
              onOpen={openClaim}
              columns={[
                { title: listWords.claim, cell: (row) => <Id of={row.claim} /> },
                { title: listWords.inList, class: 'num', cell: (row) => amountOrDash(row.listed) },
                { title: listWords.onChain, class: 'num', cell: (row) => amountOrDash(row.onChain) },
              ]}
            />
          )}
          <Table
            rows={[...new Set(payouts.map((one) => one.reporter_name ?? ''))]}
            rowKey={(name) => name}
            empty={listWords.noPayments}
            columns={[
              { title: listWords.hospital, cell: (name) => name },
              { title: listWords.paymentCount, class: 'num', cell: (name) => count(of(name).length) },
              { title: listWords.onChain, class: 'num', cell: (name) => amount(sumOf(of(name))) },
            ]}
          />
        </Panel>
      )}
    </Loaded>
  );
}

function MonthWithAmounts({ month, state }: { month: string; state: string }) {
  const load = useLoad(() => withAmounts(month), []);
  const [compares, setCompares] = useState(false);
  const saving = useWrite();
  const isShown = (row: Payment) => !state || row.state === state;
  const shown = (load.data?.rows ?? []).filter(isShown);
  const saveWithPayees = async () => saveCsv(month, (await withAmounts(month, 1)).rows.filter(isShown));
  const hidden = shown.filter((row) => row.amount_fen === undefined).length;
  return (
    <Loaded of={load}>
      {({ rows, height, listedAt }) => (
        <>
          <div class="row">
            <h2 class="desk-sum">{listWords.total(shown.length, money(sumOf(shown)))}</h2>
            <span class="soft small grow">{height > 0 && <Height of={height}>{listWords.accessAt(count(height))}</Height>}</span>
            {!compares && <Button onClick={() => setCompares(true)}>{listWords.compare}</Button>}
            <WriteButton write={saving} class="" onClick={() => saving.run(() => saveCsv(month, shown))}>
              {listWords.saveCsv}
            </WriteButton>
            {hasRole('claims_adjuster') && (
              <WriteButton write={saving} class="" onClick={() => saving.run(saveWithPayees)}>
                {listWords.saveWithPayees}
              </WriteButton>
            )}
            <PrintButton />
          </div>
          <WriteState write={saving} />
          {hidden > 0 && <Notice tone="warn">{listWords.withoutAmount(hidden)}</Notice>}
          {compares && <Comparison month={month} orders={rows} listedAt={listedAt} />}
          <Panel>
            <PaymentTable rows={shown} />
          </Panel>
        </>
      )}
    </Loaded>
  );
}

export function Payments() {
  const thisMonth = today().slice(0, 7);
  const { filter, field, note } = useFilters('payments', { month: thisMonth, state: '' });
  const { month, state } = filter;
  // Amounts are accesses, so each change of the month asks for them anew.
  const amounts = useMemo(() => new Store(false), [month]);
  const hasAmounts = useStore(amounts);
  const [sent, setSent] = useState(0);
  const write = useWrite();
  const payments = usePages(
    async ({ after, limit }) => {
      const page = await api.get('/v1/payments', {
        query: { ...periodOf(month), amounts: 0, state, limit, after: cursor(after) },
      });
      return { rows: page.payments.reverse(), next: page.next?.toString() };
    },
    [month, state],
  );
  useReloadOn(['claim.'], payments.reload);
  const send = () => write.run(async (client) => setSent((await client.post('/v1/payments/send')).sent));
  const months = Array.from({ length: MONTHS_OFFERED }, (_, back) => monthAfter(thisMonth, -back));
  return (
    <ListPage
      title={listWords.payments}
      found={(text) => <FoundPayments text={text} />}
      button={
        hasRole('claims_adjuster') && (
          <WriteButton write={write} class="" onClick={send}>
            {listWords.sendPayments}
          </WriteButton>
        )
      }
    >
      <WriteState write={write} done={listWords.paymentsSent(sent)} />
      <div class="fields">
        <Select label={listWords.month} {...field('month')} options={months.map((one) => [one, one])} />
        <Select
          label={listWords.state}
          {...field('state')}
          options={[
            ['', common.all],
            ...STATES.map((one) => [one, paymentWords[one]] as const),
            ['returned', paymentWords.came_back],
          ]}
        />
        {!hasAmounts && (
          <div class="row no-print">
            <Button class="main" onClick={() => amounts.set(true)}>
              {listWords.showAmounts}
            </Button>
            <span class="soft small">{listWords.amountsAdvice}</span>
          </div>
        )}
      </div>
      {note}
      {hasAmounts ? (
        <MonthWithAmounts month={month} state={state} />
      ) : (
        <Panel>
          <PaymentTable rows={payments} />
        </Panel>
      )}
    </ListPage>
  );
}
