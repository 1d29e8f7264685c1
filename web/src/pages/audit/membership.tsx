// Who the institutions and members were on a day.

import { useState } from 'preact/hooks';
import {
  api,
  config,
  DAY_MS,
  day,
  fits,
  type GetAnswer,
  listed,
  startOfDay,
  today,
  useLoad,
  usePages,
  wordFor,
} from '../../core';
import { ranked } from '../../core/order';
import { FirstRows, Head, Id, institutionKindWords, Loaded, rolesText, SearchField, Table, TextField } from '../../ui';
import { accessWords } from './access_words';
import { Gaps } from './gaps';
import { memberWords, standingWords } from './list_words';
import { AskButton, Filtered, type Period, periodOf, Question } from './parts';
import { words } from './words';

type Institution = GetAnswer<'/v1/audit/members'>['institutions'][number];

function Members({ of, period, typed }: { of: Institution; period: Period; typed: string }) {
  const members = usePages(
    async ({ after, limit }) => {
      const query = { ...period, institution: of.institution, after, limit: typed ? undefined : limit };
      const [page] = (await api.get('/v1/audit/members', { query })).institutions;
      return {
        rows: page?.members.filter((one) => fits(typed, one.member, rolesText(one.roles), one.software, of.name)) ?? [],
        next: page?.next,
      };
    },
    [of, typed],
  );
  return (
    <Table
      rows={members}
      rowKey={(row) => row.member + row.valid_from_ms + row.valid_to_ms}
      empty={typed ? memberWords.noMatch : memberWords.none}
      columns={[
        { title: words.member, cell: (row) => <Id of={row.member} /> },
        {
          title: memberWords.kind,
          cell: (row) => (row.software ? `${accessWords.program} · ${row.software}` : memberWords.person),
        },
        { title: memberWords.roles, cell: (row) => rolesText(row.roles) },
        {
          title: memberWords.from,
          class: 'nowrap',
          cell: (row) => (row.valid_from_ms ? day(row.valid_from_ms) : memberWords.beginning),
        },
        {
          title: memberWords.to,
          class: 'nowrap',
          cell: (row) => (day(row.valid_to_ms) < '9999' ? day(row.valid_to_ms) : memberWords.noEnd),
        },
      ]}
    />
  );
}

function OneInstitution(props: Parameters<typeof Members>[0]) {
  const { name, kinds, region, standing } = props.of;
  const [isOpen, setOpen] = useState(Boolean(props.typed) || props.of.institution === config.institution);
  return (
    <details class="panel audit-institution" open={isOpen} onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary class="padded">
        <b>{name}</b>{' '}
        <span class="soft">
          {listed(kinds.map((kind) => wordFor(institutionKindWords, kind)))} {region && `· ${region}`}
        </span>{' '}
        {standing !== 'active' && <span class="chip warn">{wordFor(standingWords, standing)}</span>}
      </summary>
      {isOpen && <Members {...props} />}
    </details>
  );
}

function Institutions({ all, period, typed }: { all: Institution[]; period: Period; typed: string }) {
  const counts = Object.entries({ ...institutionKindWords, ...standingWords })
    .map(([name, text]) => ({ text, n: all.filter((one) => [one.standing, ...one.kinds].some((has) => has === name)).length }))
    .filter(({ n }) => n > 0);
  const comesFirst = (one: Institution) => (typed ? fits(typed, one.name) : !['active', 'removed'].includes(one.standing));
  const rank = (one: Institution) => (comesFirst(one) ? 0 : one.institution === config.institution ? 1 : 2);
  return (
    <>
      <div class="row">
        {counts.map(({ text, n }) => (
          <span class="chip">
            {text} <b>{n}</b>
          </span>
        ))}
      </div>
      <FirstRows of={ranked(all, (one) => one.name, rank)} atLeast={typed ? all.length : all.filter(comesFirst).length}>
        {(rows) => rows.map((one) => <OneInstitution key={one.institution + typed} of={one} period={period} typed={typed} />)}
      </FirstRows>
    </>
  );
}

export function Membership() {
  const [date, setDate] = useState(today());
  const [asked, setAsked] = useState({ from: date, to: date });
  const [typed, setTyped] = useState('');
  const load = useLoad(async () => {
    const period = { ...periodOf(asked), to_ms: startOfDay(asked.to) + DAY_MS };
    return { period, left_out: [], ...(await api.get('/v1/audit/members', { query: { ...period, limit: 1 } })) };
  }, [asked]);
  return (
    <div class="stack">
      <Question onAsk={() => setAsked({ from: date, to: date })}>
        <TextField type="date" required max={today()} label={memberWords.day} value={date} onChange={setDate} />
        <AskButton />
      </Question>
      <Head
        title={load.data ? memberWords.headline(load.data.institutions.length, asked.to) : memberWords.title}
        note={memberWords.noNames}
      />
      <SearchField label={memberWords.search} onSearch={setTyped} />
      <Filtered by={typed} />
      <Loaded of={load}>
        {(answer) => (
          <>
            <Gaps answer={answer} />
            <Institutions all={answer.institutions} period={answer.period} typed={typed} />
          </>
        )}
      </Loaded>
    </div>
  );
}
