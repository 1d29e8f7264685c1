import {
  api,
  DAY_MS,
  link,
  now,
  type PageProps,
  ranked,
  startOfDay,
  timeOfDay,
  useLoad,
  usePages,
  useReloadOn,
} from '../../core';
import { claimStateWords, common, ErrorNote, Panel, Select, TextField } from '../../ui';
import { ClaimExport } from './claim_export';
import { ClaimTable, FoundClaims, ListPage, useFilters } from './claim_list';
import { ClaimPage } from './claim_page';
import { detailWords } from './detail_words';
import { listWords } from './list_words';

/** Counting more claims after each event would keep the node busy. */
const RECOUNTED_MAX = 10_000;

/** While a year is typed, a date field passes through years such as 0020. */
const timeOf = (civilDay: string, laterMs = 0) => (startOfDay(civilDay) > 0 ? startOfDay(civilDay) + laterMs : undefined);

function ClaimList() {
  const { filter, field, note } = useFilters('claims', { state: '', reporter: '', from: '', to: '', due: '' });
  const members = useLoad(() => api.get('/v1/audit/members', { query: { limit: 1 } }), []);
  const hospitals = (members.data?.institutions ?? []).filter((one) => one.kinds.includes('hospital'));
  const { from, to, due, ...named } = filter;
  // Otherwise the day before `from` would give an empty period, which the node does not refuse.
  const end = timeOf(to, to < from ? 0 : DAY_MS);
  const times = { filed_from_ms: timeOf(from), filed_to_ms: end, due_before_ms: timeOf(due, DAY_MS) };
  const query = { newest: 1 as const, state: named.state, reporter: named.reporter, ...times };
  const counted = useLoad(async () => {
    const { total = 0 } = await api.get('/v1/claims', { query: { ...query, count: 1, limit: 1 } });
    return { total, ms: now() };
  }, Object.values(filter));
  useReloadOn(['claim.'], () => (counted.data?.total ?? 0) <= RECOUNTED_MAX && counted.reload());
  const claims = usePages(async (page) => {
    const answer = await api.get('/v1/claims', { query: { ...query, ...page } });
    return { rows: answer.claims.reverse(), next: answer.next };
  }, Object.values(filter));
  useReloadOn(['claim.'], claims.reload);
  const states = Object.entries(claimStateWords).filter(([state]) => state !== 'recovering');
  return (
    <ListPage title={listWords.allClaims} found={(text) => <FoundClaims text={text} />}>
      <div class="fields">
        <Select label={listWords.state} {...field('state')} options={[['', common.all], ...states]} />
        <Select
          label={listWords.hospital}
          {...field('reporter')}
          options={[['', common.all], ...ranked(hospitals, (one) => one.name).map((one) => [one.institution, one.name] as const)]}
        />
        <TextField type="date" label={listWords.filedFrom} {...field('from')} />
        <TextField type="date" label={listWords.filedTo} {...field('to')} />
        <TextField type="date" label={listWords.dueBy} {...field('due')} />
      </div>
      {note}
      <div class="row">
        <b class="grow">{counted.data && detailWords.total(counted.data.total, timeOfDay(counted.data.ms))}</b>
        <ClaimExport key={JSON.stringify(query)} query={query} />
      </div>
      {!claims.error && <ErrorNote error={counted.error} retry={counted.reload} />}
      <Panel>
        <ClaimTable claims={claims} empty={listWords.noClaims} />
      </Panel>
    </ListPage>
  );
}

/** The list stays behind an open claim, so that going back finds its filters and needs no second search. */
export function AllClaims({ route }: PageProps) {
  const [id] = route.parts;
  return (
    <>
      {id && (
        <a class="desk-back no-print" href={link('claims')}>
          ‹ {listWords.allClaims}
        </a>
      )}
      {id && <ClaimPage key={id} id={id} />}
      <div hidden={Boolean(id)}>
        <ClaimList />
      </div>
    </>
  );
}
