// The lists that the chain keeps about an institution.

import { useState } from 'preact/hooks';
import { api, config, dayTime, type GetAnswer, hasRole, useKept, useLoad, usePages, wordFor } from '../../core';
import { common, Dialog, ErrorNote, Facts, Head, Height, Id, Loaded, Panel, Select, Table } from '../../ui';
import { AccessAnswer } from './access_answer';
import { chainWord } from './access_words';
import { useClaimFilter } from './claim_search';
import { TakeEvidence } from './evidence';
import { accessSummary } from './findings';
import { Gaps } from './gaps';
import {
  ALL_DAYS,
  AskButton,
  Beside,
  ClaimLink,
  DayFields,
  type Days,
  isAuthority,
  periodOf,
  periodText,
  Question,
  timeColumn,
  useInstitutions,
  type WithTabs,
} from './parts';
import { listWords, topicWords, words } from './words';

type Kind = keyof typeof listWords;
type Asked = { id: string; name: string; kind: Kind; days: Days };
type Log = GetAnswer<'/v1/audit/log'>;
type Entry = Log['entries'][number];

function Denials({ asked }: { asked: Asked }) {
  const institution = (isAuthority() && asked.id) || undefined;
  const load = useLoad(() => api.get('/v1/audit/denials', { query: { institution, ...periodOf(asked.days) } }), [asked]);
  return (
    <Loaded of={load}>
      {(answer) => (
        <AccessAnswer
          title={answer.accesses.length ? accessSummary(answer) : words.noneRefused}
          about={asked.name}
          answer={answer}
        />
      )}
    </Loaded>
  );
}

function KeptQuestion({ entry: { height, leaf }, onClose }: { entry: Entry; onClose: () => void }) {
  const load = useLoad(() => api.get('/v1/audit/questions/{height}/{leaf}', { path: { height, leaf } }), []);
  return (
    <Dialog title={words.openQuestion} onClose={onClose}>
      <Loaded of={load}>
        {(kept) => (
          <Facts
            rows={[
              [
                words.member,
                <>
                  <Id of={kept.member} /> · {dayTime(kept.time_ms)}
                </>,
              ],
              [
                words.about,
                <>
                  {wordFor(topicWords, kept.question)} · {kept.about}
                </>,
              ],
              [words.statedReason, kept.reason || '–'],
            ]}
          />
        )}
      </Loaded>
    </Dialog>
  );
}

function Steps({ asked }: { asked: Asked }) {
  const { kind, id } = asked;
  const [log, setLog] = useState<Log>();
  const [opened, setOpened] = useState<Entry>();
  const filter = useClaimFilter();
  const entries = usePages(
    async ({ after, limit }) => {
      const page = await api.get('/v1/audit/log', {
        query: { kind, id, limit, after: Number(after ?? 0), ...periodOf(asked.days) },
      });
      setLog(page);
      return { rows: page.entries, next: page.next?.toString() };
    },
    [asked],
  );
  if (!log || !entries.data) return <Loaded of={entries}>{() => null}</Loaded>;
  const period = periodOf(asked.days);
  const opensQuestions = id === config.institution && hasRole('data_officer', 'audit_admin');
  const detail = (row: Entry) =>
    opensQuestions && row.operation === 'records.list' ? (
      <button type="button" class="button small" onClick={() => setOpened(row)}>
        {words.openQuestion}
      </button>
    ) : (
      <ClaimLink id={row.claim} />
    );
  return (
    <>
      <Head
        title={words.entries(listWords[kind], entries.data.length, entries.hasMore)}
        note={`${asked.name} · ${periodText(period)}`}
      />
      <Beside side={<TakeEvidence answer={{ ...log, ...period, lists: [{ kind, id }] }} />}>
        <Gaps answer={log} />
        {kind === 'claims_of_insurer' && filter.field}
        <Panel>
          <Table<Entry>
            rows={{ ...entries, data: entries.data.filter(filter.keeps) }}
            rowKey={(row) => row.index}
            empty={filter.isOn ? words.noMatch : words.noEntry}
            columns={[
              timeColumn(),
              { title: words.institution, cell: (row) => row.institution_name },
              { title: words.step, cell: (row) => chainWord('operation', row.operation) },
              { title: words.block, class: 'num', cell: (row) => <Height of={row.height} /> },
              { title: kind === 'claims_of_insurer' ? words.claim : '', cell: detail },
            ]}
          />
        </Panel>
      </Beside>
      {opened && <KeptQuestion entry={opened} onClose={() => setOpened(undefined)} />}
    </>
  );
}

export function AskInstitution({ tabs }: WithTabs) {
  const institutions = useInstitutions();
  const [form, setForm] = useKept('audit/institution', { id: '', kind: 'reads_by_institution' as Kind, days: ALL_DAYS });
  const [asked, setAsked] = useState<Asked>();
  const options = (institutions.data ?? [])
    .filter((one) => isAuthority() || one.institution === config.institution)
    .map((one): [string, string] => [one.institution, one.name]);
  if (isAuthority() && form.kind === 'denials_by_institution') options.unshift(['', common.all]);
  const [id, name] = options.find(([one]) => one === form.id) ?? [config.institution, config.institution_name];
  return (
    <>
      <Question tabs={tabs} onAsk={() => setAsked({ ...form, id, name })}>
        <Select label={words.institution} options={options} value={id} onChange={(chosen) => setForm({ ...form, id: chosen })} />
        <Select
          label={words.list}
          options={Object.entries(listWords) as [Kind, string][]}
          value={form.kind}
          onChange={(kind) => setForm({ ...form, kind })}
        />
        <DayFields value={form.days} onChange={(days) => setForm({ ...form, days })} />
        <AskButton />
      </Question>
      <ErrorNote error={institutions.error} retry={institutions.reload} />
      {!asked && <Head title={words.institutionQuestion} />}
      {asked && (asked.kind === 'denials_by_institution' ? <Denials asked={asked} /> : <Steps key={asked.kind} asked={asked} />)}
    </>
  );
}
