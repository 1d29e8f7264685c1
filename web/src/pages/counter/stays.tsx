import {
  amount,
  api,
  dayTime,
  type GetAnswer,
  go,
  inLanguage,
  isKind,
  type Load,
  listed,
  type PageProps,
  route,
  shortId,
  useInAddress,
  useKept,
  useLoad,
  usePages,
  useReloadOn,
  wordFor,
} from '../../core';
import { claimStateWords, common, Head, Notice, Panel, SearchField, Table, Tabs } from '../../ui';
import { officeDelay, regionNote } from '../regions/exported';
import { regionWords } from '../regions/words';
import { documentWords } from './documents';
import { payerWords, settleWords } from './settle_words';
import { isAgreed } from './split';
import { maySettle, StayOnce, waitText, withdrawnFrom } from './stay';
import { type ForPerson, OF_VISIT } from './visit';
import { outcomeWords, words } from './words';

type Row = GetAnswer<'/v1/stays/{id}'> & { codeHolds?: boolean };

const openStay = (row: Row) => go(`stays/${row.id}`, { state: route.value.query.get('state') ?? '' });

const stayCell = (row: Row) => (
  <>
    <b class="mono">{row.number || shortId(row.id)}</b> {row.patient_name}
  </>
);

const TONES: Record<string, string> = { filed: 'ok', invited: 'warn', rejected: 'bad', reversed: 'bad' };
export const Outcome = ({ of }: { of: string }) => <span class={`chip ${TONES[of] ?? ''}`}>{wordFor(outcomeWords, of)}</span>;

function resultOf({ erased, reversed, sent_to, outcome }: Row) {
  if (erased) return words.billErased;
  if (reversed) return <Outcome of="reversed" />;
  return sent_to == null ? <Outcome of={outcome} /> : <span class="chip ok">{regionWords.sentTo(sent_to)}</span>;
}

function StayTable({ rows, empty }: { rows: Load<Row[]>; empty: string }) {
  return (
    <Panel>
      <Table
        rows={rows}
        rowKey={(row) => row.id}
        empty={empty}
        onOpen={openStay}
        columns={[
          { title: words.stayNumber, cell: stayCell },
          { title: words.reported, cell: (row) => dayTime(row.reported_ms) },
          { title: words.result, cell: resultOf },
          {
            title: words.claims,
            cell: (row) =>
              listed([
                ...row.claims.map((one) => `${one.insurer_name} · ${wordFor(claimStateWords, one.state)}`),
                ...withdrawnFrom(row).map((name) => `${name} · ${claimStateWords.withdrawn}`),
              ]),
          },
          { title: words.waitsFor, cell: (row) => row.waits_for !== 'nothing' && waitText(row) },
        ]}
      />
    </Panel>
  );
}

export const staysTitle = () => (isKind('hospital') ? words.stays : settleWords.sales);

const lacksReceipt = (row: Row) => row.receipt_missing || row.refund_unconfirmed;

function openPoints(row: Row) {
  const { at_counter, consent_missing, payers = [], due_now_fen: due = 0 } = row;
  return [
    row.erased && words.billErased,
    row.reversed && <Outcome of="reversed" />,
    at_counter && settleWords.stillHere,
    officeDelay(row),
    row.region?.state === 'rejected' && regionNote(row),
    ...payers.filter((one) => !isAgreed(one)).map((one) => `${one.insurer_name} · ${wordFor(payerWords, one.state)}`),
    ...payers
      .filter((one) => isAgreed(one) && one.doubt)
      .map((one) => `${one.insurer_name} · ${inLanguage([one.reason_zh ?? '', one.reason ?? ''])}`),
    row.draft_waits && settleWords.draftWaits,
    (row.file_refused || row.may_be_older) && settleWords.checkBill,
    consent_missing && settleWords.lacksConsent,
    lacksReceipt(row) && settleWords.receiptMissing,
    row.two_persons
      ? settleWords.twoPersons
      : !at_counter && !lacksReceipt(row) && due !== 0 && (due < 0 ? settleWords.getsNow : settleWords.paysNow),
  ].map((point) => point && <p>{point}</p>);
}

const dueCell = (row: Row) =>
  lacksReceipt(row) || row.share_is_unknown || (officeDelay(row) && !row.due_now_fen)
    ? words.notKnown
    : amount(row.due_now_fen ?? 0);

function OpenStays({ rows }: { rows: Load<Row[]> }) {
  return (
    <Panel>
      <Table
        rows={rows}
        rowKey={(row) => row.id}
        empty={settleWords.noOpen}
        onOpen={openStay}
        columns={[
          { title: words.stayNumber, cell: stayCell },
          { title: words.reported, cell: (row) => dayTime(row.reported_ms) },
          { title: settleWords.openPoints, cell: openPoints },
          { title: settleWords.dueNow, class: 'num strong', cell: dueCell },
        ]}
      />
    </Panel>
  );
}

export function StaysOf({ person }: ForPerson) {
  return (
    <StayTable
      rows={useLoad(async () => (await api.post('/v1/stays/query', { body: { person } })).stays, [])}
      empty={words.noStayFound}
    />
  );
}

/** The text may be a stay's number, a person's number or name, a sheet's code, or whatever finds a claim. */
async function search(text: string): Promise<Row[]> {
  const unlessUnfit = (error: { status: number }) => ([400, 404].includes(error.status) ? null : Promise.reject(error));
  const plain = text.normalize('NFKC').replace(/\s/g, '');
  if (maySettle() && /^[0-9a-f]{12}-[0-9a-f]{8}$/i.test(plain)) {
    const { stays, code_holds } = await api.post('/v1/stays/query', { body: { code: plain } });
    if (stays.length) return stays.map((one) => ({ ...one, codeHolds: code_holds }));
  }
  // The other searches log their text, which a name must not be.
  const isName = !/\d|^[a-f]{8,}$/i.test(plain);
  for (const body of [{ number: text, all: true }, isName ? { name: text } : { person: { value: text } }]) {
    const found = await api.post('/v1/stays/query', { body }).catch(unlessUnfit);
    if (found?.stays.length) return found.stays;
  }
  if (isName) return [];
  const found = await api
    .post('/v1/claims/search', { body: { text } })
    .catch((error: Error & { status: number }) =>
      error.message.includes('no valid ID number') ? Promise.reject(error) : unlessUnfit(error),
    );
  // A claim keeps its person when the stay is corrected to another one, so it must not lead to that stay.
  if (found?.searched_by.includes('person')) return [];
  const ids = [...new Set(found?.claims.map((one) => one.encounter))];
  const stays = await Promise.all(
    ids.map((id) => api.get('/v1/stays/{id}', { path: { id }, query: { amounts: 0 } }).catch(unlessUnfit)),
  );
  return stays.filter((one) => one !== null);
}

function List() {
  const [state, setState] = useInAddress<string>('state', '', maySettle() ? ['waiting', 'open'] : ['waiting']);
  const [text, setText] = useKept(`${OF_VISIT}search`, '');
  const rows = usePages(
    async (page) => {
      if (text) return { rows: await search(text) };
      const { stays, next } = await api.get('/v1/stays', { query: { state: state || undefined, ...page } });
      return { rows: stays, next };
    },
    [state, text],
  );
  // Searches and the list of open points are recorded.
  useReloadOn(['stay.', 'claim.'], () => text || state === 'open' || rows.reload());
  const codeHolds = (rows.data?.[0] as Row | undefined)?.codeHolds;
  return (
    <>
      <Head title={staysTitle()} note={words.openingIsRecorded}>
        <SearchField label={words.searchStays} value={text} onSearch={setText} />
      </Head>
      {codeHolds !== undefined && (
        <Notice tone={codeHolds ? 'ok' : 'bad'}>{codeHolds ? documentWords.codeHolds : documentWords.codeFails}</Notice>
      )}
      {!text && (
        <Tabs
          value={state}
          onChange={setState}
          options={[
            ['', common.all],
            ['waiting', words.waiting],
            ...(maySettle() ? [['open', settleWords.openPoints] as const] : []),
          ]}
        />
      )}
      {state === 'open' && !text ? (
        <OpenStays rows={rows} />
      ) : (
        <StayTable rows={rows} empty={text ? words.noStayFound : words.noStays} />
      )}
    </>
  );
}

export function Stays({ route: { parts } }: PageProps) {
  const [id] = parts;
  return id ? <StayOnce key={id} id={id} /> : <List />;
}
