// The monthly accounts of an insurer, a hospital or a pharmacy.

import { useState } from 'preact/hooks';
import {
  amount,
  api,
  count,
  csvText,
  day,
  dayTime,
  download,
  type GetAnswer,
  go,
  link,
  type PageProps,
  plainAmount,
  useInAddress,
  useLoad,
  useReloadOn,
  wordFor,
} from '../../core';
import { type Column, Dialog, Head, Id, Loaded, Notice, Panel, PrintButton, Select, Table } from '../../ui';
import { PrintedBy } from '../counter/documents';
import { unbroken } from '../counter/shares';
import { ShownOnce } from '../counter/shown_once';
import { Button, openClaim } from '../desk/claim_list';
import { allRows } from '../desk/model';
import { OtherRegions, useRegionAccounts } from '../regions/accounts';
import { Confirm, monthOptions, months } from './confirm';
import { stateWords, words } from './words';

type Account = GetAnswer<'/v1/accounts'>['accounts'][number];
type Payout = GetAnswer<'/v1/accounts/{institution}/{month}'>['payouts'][number];

const TONES: Record<string, string> = { due: 'warn', overdue: 'bad', settled: 'ok' };

const keyOf = ({ institution, month, side }: Account) => `${month}.${side}.${institution}`;
const sizeOf = ({ sum_fen }: Account) => Math.abs(sum_fen ?? 0);
const stated = (fen: number | null) => (fen === null ? words.unknown : amount(fen));
const State = ({ of }: { of: Account }) => <span class={`chip ${TONES[of.state] ?? ''}`}>{wordFor(stateWords, of.state)}</span>;
/** Without the sum it is unknown who receives. */
const mayConfirm = (one: Account) => ['due', 'overdue'].includes(one.state) && (one.we_receive || one.sum_fen === null);

export const countToConfirm = async () => (await api.get('/v1/accounts')).accounts.filter(mayConfirm).length || '';

function titleOf(account: Account) {
  const { institution_name: name, sum_fen } = account;
  if (!sum_fen) return sum_fen === null ? words.sumUnknown(name) : words.noMoney(name);
  return (account.we_receive ? words.paysUs : words.wePayThem)(name, unbroken(sizeOf(account)));
}

function NextStep({ account }: { account: Account }) {
  const { state, sum_fen, settled_ms, settled_by_name, reference } = account;
  if (settled_ms)
    return (
      <Notice tone="ok">
        {words.settledBy(settled_by_name ?? '', dayTime(settled_ms))} {reference && `${words.reference} ${reference}`}
      </Notice>
    );
  if (sum_fen === null) return <Notice tone="warn">{words.lacksAmounts}</Notice>;
  if (state === 'open') return <Notice>{words.runs}</Notice>;
  if (account.we_receive) return null;
  return <Notice tone="warn">{sum_fen === 0 ? words.settlesItself : words.pleasePay(day(account.due_ms - 1))}</Notice>;
}

async function payoutsOf({ institution, month, side }: Account) {
  let refused = 0;
  const rows = await allRows<Payout>(async (after) => {
    const query = { side, after, limit: 1000 };
    const page = await api.get('/v1/accounts/{institution}/{month}', { path: { institution, month }, query });
    refused += page.refused;
    return [page.payouts, page.next];
  });
  return { rows: rows.sort((a, b) => a.decided_ms - b.decided_ms), refused };
}

function saveCsv({ month, institution_name }: Account, rows: Payout[]) {
  const plain = (fen: number | null) => (fen === null ? '' : plainAmount(fen));
  const heading = [words.decided, words.claim, words.decision, words.stay, words.version, words.payout(), words.difference()];
  const cells = rows.map((row) => [
    dayTime(row.decided_ms),
    row.claim,
    row.decision,
    row.stay_number ?? '',
    row.bill_version,
    plain(row.payout_fen),
    plain(row.difference_fen),
  ]);
  download(`${institution_name}-${month}.csv`, csvText([heading, ...cells]), 'text/csv');
}

function PayoutTable({ account, rows }: { account: Account; rows: Payout[] }) {
  const isInsurer = account.side === 'insurer';
  const columns: Column<Payout>[] = [
    { title: words.decided, cell: (row) => dayTime(row.decided_ms) },
    ...(isInsurer ? [] : [{ title: words.stay, cell: (row: Payout) => <b class="mono">{row.stay_number}</b> }]),
    { title: words.claim, cell: (row) => <Id of={row.claim} /> },
    { title: words.version, class: 'num', cell: (row) => row.bill_version },
    { title: words.payout(), class: 'num', cell: (row) => stated(row.payout_fen) },
    { title: words.difference(), class: 'num strong', cell: (row) => stated(row.difference_fen) },
  ];
  return (
    <Panel title={words.behind(rows.length)} aside={words.negative}>
      <Table
        rows={rows}
        rowKey={(row) => `${row.claim}.${row.decision}`}
        empty=""
        onOpen={isInsurer ? openClaim : undefined}
        columns={columns}
      />
    </Panel>
  );
}

/** The list is read once, because that is an access to each claim. Sum and state stay those of the same moment. */
function OneAccount({ account: live, onBack, onChange }: { account: Account; onBack: () => void; onChange: () => void }) {
  const [opened] = useState(live);
  const account = live.state === 'open' ? opened : live;
  const payouts = useLoad(() => payoutsOf(account), []);
  const [confirms, setConfirms] = useState(false);
  const done = () => {
    setConfirms(false);
    onChange();
  };
  const rows = payouts.data?.rows;
  return (
    <div class="stack">
      <PrintedBy />
      <div class="no-print">
        <Button class="small" onClick={onBack}>
          ‹ {words.title}
        </Button>
      </div>
      <Head
        title={titleOf(account)}
        note={
          <>
            {account.month} <State of={account} />
          </>
        }
      >
        {mayConfirm(account) && (
          <Button class="main" onClick={() => setConfirms(true)}>
            {words.confirm}
          </Button>
        )}
        {rows && <Button onClick={() => saveCsv(account, rows)}>{words.saveCsv}</Button>}
        <PrintButton />
      </Head>
      <NextStep account={account} />
      {Boolean(payouts.data?.refused) && <Notice tone="warn">{words.refused(payouts.data?.refused ?? 0)}</Notice>}
      <Loaded of={payouts}>{(found) => <PayoutTable account={account} rows={found.rows} />}</Loaded>
      {confirms && (
        <Dialog title={words.confirm} onClose={() => setConfirms(false)}>
          <Confirm payer={account.institution} month={account.month} side={account.side} onDone={done}>
            <p>
              {account.month} · {titleOf(account)}
            </p>
          </Confirm>
        </Dialog>
      )}
    </div>
  );
}

export function Accounts({ route }: PageProps) {
  const [month, setMonth] = useInAddress<string>('month', '', months());
  const [chosen] = route.parts;
  const accounts = useLoad(async () => (await api.get('/v1/accounts', { query: { month } })).accounts, [month]);
  useReloadOn(['account.', 'claim.decided'], accounts.reload);
  const otherRegions = useRegionAccounts(month);
  const open = accounts.data?.find((one) => keyOf(one) === chosen);
  if (open)
    return (
      <ShownOnce key={chosen} list={link('accounts', { month })}>
        <OneAccount account={open} onBack={() => go('accounts', { month })} onChange={accounts.reload} />
      </ShownOnce>
    );
  const unsettled = (receives: boolean) =>
    unbroken(
      (accounts.data ?? []).reduce((sum, one) => sum + (!one.settled_ms && one.we_receive === receives ? sizeOf(one) : 0), 0),
    );
  const sumIf = (receives: boolean) => (row: Account) =>
    row.sum_fen === null ? words.unknown : row.we_receive === receives && amount(sizeOf(row));
  return (
    <div class="stack">
      <Head title={words.title} note={words.note}>
        <Select label={words.month} value={month} onChange={setMonth} options={[['', words.current], ...monthOptions()]} />
      </Head>
      <Panel title={accounts.data?.length ? words.totals(unsettled(true), unsettled(false)) : undefined}>
        <Table
          rows={accounts}
          rowKey={keyOf}
          empty={words.none}
          onOpen={(row) => go(`accounts/${keyOf(row)}`, { month })}
          columns={[
            { title: words.month, cell: (row) => row.month },
            { title: words.other, cell: (row) => <b>{row.institution_name}</b> },
            { title: words.state, cell: (row) => <State of={row} /> },
            { title: words.dueBy, cell: (row) => !row.settled_ms && day(row.due_ms - 1) },
            { title: words.payouts, class: 'num', cell: (row) => count(row.entries) },
            { title: words.weReceive(), class: 'num strong', cell: sumIf(true) },
            { title: words.wePay(), class: 'num strong', cell: sumIf(false) },
          ]}
        />
      </Panel>
      <OtherRegions {...otherRegions} />
    </div>
  );
}
