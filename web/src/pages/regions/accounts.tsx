// What offices and hospitals of different regions owe each other.

import { useState } from 'preact/hooks';
import {
  amount,
  api,
  badInput,
  type Client,
  count,
  csvText,
  dayTime,
  download,
  forget,
  hasRole,
  isKind,
  normalized,
  plainAmount,
  today,
  useKept,
  useLoad,
  useWrite,
  wordFor,
} from '../../core';
import { Dialog, Empty, Form, NodeText, Notice, Panel, Table, TextField, WriteButton, WriteState } from '../../ui';
import { words } from '../accounts/words';
import { unbroken } from '../counter/shares';
import { Button } from '../desk/claim_list';
import { monthAfter } from '../desk/month_end';
import { useDirectory } from './directory';
import { regionWords, transferWords } from './words';

async function accountsOf(month: string) {
  const { accounts, due, is_office } = await api.get('/v1/regions/accounts', { query: { month } });
  return accounts
    .map((one) => ({ ...one, month, due, is_office }))
    .filter((one) => one.rows.length > 0 || one.state !== 'nothing_due');
}

type Account = Awaited<ReturnType<typeof accountsOf>>[number];
type Props = { account: Account; onChange: () => void };

const TONES: Record<string, string> = { unknown: 'warn', due: 'warn', overdue: 'bad', paid: 'ok' };

const keyOf = ({ month, party }: Account) => month + party;
const nameOf = ({ party, region, name }: Account) => (party ? `${name} ${region}`.trim() || party : regionWords.hospitalUnknown);
/** `fen`: what the office owes. */
const weReceive = ({ is_office }: Account, fen: number) => (is_office ? fen < 0 : fen >= 0);

function whoPays(account: Account, fen: number | null) {
  if (!fen) return (fen === null ? words.sumUnknown : words.noMoney)(nameOf(account));
  return (weReceive(account, fen) ? words.paysUs : words.wePayThem)(
    account.party ? account.name : nameOf(account),
    unbroken(Math.abs(fen)),
  );
}

function gapsOf({ failure, sum_fen, as_of_ms, may_lack_stays, differences }: Account) {
  const silence = sum_fen === null ? regionWords.silent : regionWords.outdated(dayTime(as_of_ms));
  const stays = differences.map((one) =>
    regionWords.differs(one.stay_number, unbroken(one.credited_fen), unbroken(one.in_accounts_fen)),
  );
  return [...(failure ? [silence] : []), ...(may_lack_stays ? [regionWords.mayLack] : []), ...stays];
}

function saveCsv(account: Account) {
  const heading = [words.decided, words.insurer, words.claim, words.decision, words.stay, words.payout(), words.difference()];
  const cells = account.rows.map((row) => [
    dayTime(row.decided_ms),
    row.insurer_name,
    row.claim,
    row.decision,
    row.stay_number,
    plainAmount(row.payout_fen),
    plainAmount(row.difference_fen),
  ]);
  download(
    `${nameOf(account)}-${account.month}.csv`,
    csvText([heading, ...cells, ...gapsOf(account).map((gap) => [gap])]),
    'text/csv',
  );
}

function NoteTransfer({ account, onChange }: Props) {
  const kept = `transfer/${keyOf(account)}/`;
  const [typed, setTyped] = useKept(`${kept}reference`, '');
  const write = useWrite();
  const { month, party, sum_fen, paid_fen } = account;
  const rest = (sum_fen ?? 0) - (paid_fen ?? 0);
  const note = async (client: Client) => {
    const reference = normalized(typed);
    if (!reference) throw badInput(words.referenceMissing);
    if (reference === account.reference) throw badInput(regionWords.referenceUsed);
    const sum = sum_fen ?? 0;
    const body = { month, party, reference, amount_fen: Math.abs(sum), hospital_pays: sum < 0 };
    await client.post('/v1/regions/accounts', { body });
    forget(kept);
    onChange();
  };
  if (!party || sum_fen === null || rest === 0) return null;
  return (
    <Form onSubmit={() => {}}>
      {paid_fen !== null && <p>{regionWords.rest(whoPays(account, rest))}</p>}
      <div class="fields">
        <TextField label={words.reference} value={typed} onChange={setTyped} />
        <WriteButton write={write} onClick={() => write.run(note)}>
          {regionWords.noteTransfer(unbroken(Math.abs(rest)))}
        </WriteButton>
      </div>
      <WriteState write={write} />
    </Form>
  );
}

function OneAccount({ account, onChange }: Props) {
  const { rows, paid_fen, signed_answer, month } = account;
  return (
    <>
      {gapsOf(account).map((gap) => (
        <Notice tone="warn">{gap}</Notice>
      ))}
      {account.failure && (
        <p class="small soft">
          <NodeText of={account.failure} />
        </p>
      )}
      {today().startsWith(month) && <Notice>{words.runs}</Notice>}
      {paid_fen !== null && <Notice tone="ok">{regionWords.noted(unbroken(Math.abs(paid_fen)), account.reference)}</Notice>}
      <NoteTransfer account={account} onChange={onChange} />
      <div class="row">
        <b class="grow">{words.behind(rows.length)}</b>
        <Button class="small" onClick={() => saveCsv(account)}>
          {words.saveCsv}
        </Button>
        {signed_answer && (
          <Button class="small" onClick={() => download(`${nameOf(account)}-${month}.json`, signed_answer, 'application/json')}>
            {regionWords.saveAnswer}
          </Button>
        )}
      </div>
      <Table
        rows={rows}
        rowKey={(row) => `${row.claim}.${row.decision}`}
        empty=""
        columns={[
          { title: words.decided, cell: (row) => dayTime(row.decided_ms) },
          { title: words.stay, cell: (row) => <b class="mono">{row.stay_number}</b> },
          { title: words.insurer, cell: (row) => row.insurer_name },
          { title: words.payout(), class: 'num', cell: (row) => amount(row.payout_fen) },
          { title: words.difference(), class: 'num strong', cell: (row) => amount(row.difference_fen) },
        ]}
      />
    </>
  );
}

/** An office's sums are an access to each claim of the month, so there they wait for a click. */
export function useRegionAccounts(month: string) {
  const directory = useDirectory();
  const [isWanted, want] = useState(false);
  const mayAsk = (directory.data || directory.error) && isKind('hospital', 'pharmacy') && hasRole('data_officer', 'compliance');
  const isOffice = Boolean(mayAsk && directory.data?.own_entry);
  const waits = isOffice && !isWanted;
  const present = today().slice(0, 7);
  const ask = async () => (await Promise.all((month ? [month] : [present, monthAfter(present, -1)]).map(accountsOf))).flat();
  const accounts = useLoad(mayAsk && !waits ? ask : null, [month]);
  const isShown = isOffice || Boolean(accounts.error || accounts.data?.length || (mayAsk && directory.data?.regions.length));
  return { accounts, month, isShown, onShow: waits ? () => want(true) : undefined };
}

export function OtherRegions({ accounts, month, isShown, onShow }: ReturnType<typeof useRegionAccounts>) {
  const [chosen, choose] = useState('');
  if (!isShown) return null;
  const open = accounts.data?.find((one) => keyOf(one) === chosen);
  const sumIf = (receives: boolean) => (row: Account) =>
    row.sum_fen === null ? words.unknown : weReceive(row, row.sum_fen) === receives && amount(Math.abs(row.sum_fen));
  const state = (row: Account) => (
    <>
      <span class={`chip ${TONES[row.state] ?? ''}`}>{wordFor(transferWords, row.state)}</span>
      {gapsOf(row).map((gap) => (
        <p class="small warn">{gap}</p>
      ))}
    </>
  );
  return (
    <Panel title={regionWords.accounts} aside={!month && regionWords.twoMonths}>
      {onShow && (
        <Empty>
          <Button onClick={onShow}>{regionWords.showAccounts}</Button>
        </Empty>
      )}
      <Table
        rows={accounts}
        rowKey={keyOf}
        empty={regionWords.noAccounts}
        onOpen={(row) => choose(keyOf(row))}
        columns={[
          { title: words.month, cell: (row) => row.month },
          { title: words.other, cell: (row) => <b>{nameOf(row)}</b> },
          { title: words.state, cell: state },
          { title: words.dueBy, cell: (row) => row.state !== 'paid' && row.due },
          { title: words.payouts, class: 'num', cell: (row) => row.sum_fen !== null && count(row.rows.length) },
          { title: words.weReceive(), class: 'num strong', cell: sumIf(true) },
          { title: words.wePay(), class: 'num strong', cell: sumIf(false) },
        ]}
      />
      {open && (
        <Dialog title={`${open.month} · ${whoPays(open, open.sum_fen)}`} onClose={() => choose('')} wide>
          <OneAccount account={open} onChange={accounts.reload} />
        </Dialog>
      )}
    </Panel>
  );
}
