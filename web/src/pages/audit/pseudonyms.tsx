// The questions that an evaluator has counted, and the wrong answers that this node got.

import { useState } from 'preact/hooks';
import { api, count, dayTime, download, type GetAnswer, today, useLoad } from '../../core';
import { Head, Loaded, Notice, Panel, Select, Table } from '../../ui';
import { Beside, Card } from './parts';
import { keyStateWords, pseudonymWords as words } from './pseudonym_words';

type Answer = GetAnswer<'/v1/audit/pseudonyms'>;
type Row = Answer['questions'][number];

const COUNTS = ['persons', 'customers', 'enrolled', 'accesses', 'tags', 'refused'] as const;

function lastMonths() {
  const [year = 0, month = 0] = today().split('-').map(Number);
  return Array.from({ length: 36 }, (_, back) => new Date(Date.UTC(year, month - 1 - back)).toISOString().slice(0, 7));
}

function byInstitution({ questions, limits }: Answer) {
  const sums = new Map<string, Row & { peak: number }>();
  for (const row of questions) {
    const before = sums.get(row.institution);
    const shares = [
      Math.max(row.persons, row.accesses) / limits.persons,
      row.tags / limits.tags,
      row.customers / (limits.ahead + row.enrolled),
    ];
    const sum = { ...row, peak: Math.max(before?.peak ?? 0, ...shares.filter(Number.isFinite)) };
    for (const name of COUNTS) sum[name] += before?.[name] ?? 0;
    sums.set(row.institution, sum);
  }
  return [...sums.values()].sort((a, b) => b.refused - a.refused || b.peak - a.peak);
}

function Counts({ answer }: { answer: Answer }) {
  const sums = byInstitution(answer);
  const columns = [
    { title: words.institution, cell: (row: Row) => row.institution_name },
    ...COUNTS.map((name) => ({
      title: words[name],
      class: 'num',
      cell: (row: Row) => (name === 'refused' && row.refused > 0 ? <b class="bad">{count(row.refused)}</b> : count(row[name])),
    })),
  ];
  return (
    <>
      <Panel title={words.byInstitution}>
        <Table<(typeof sums)[number]>
          rows={sums}
          rowKey={(row) => row.institution}
          empty={answer.is_evaluator ? words.none : words.elsewhere}
          columns={[...columns, { title: words.peak, class: 'num', cell: (row) => `${Math.round(row.peak * 100)} %` }]}
        />
      </Panel>
      {sums.length > 0 && (
        <Panel title={words.byDay}>
          <Table<Row>
            rows={[...answer.questions].reverse()}
            rowKey={(row) => row.day + row.institution}
            empty={words.none}
            columns={[{ title: words.day, cell: (row) => row.day }, ...columns]}
          />
        </Panel>
      )}
    </>
  );
}

function Month({ answer }: { answer: Answer }) {
  if (answer.evaluators.length === 0) return <Notice>{words.noEvaluators}</Notice>;
  const { persons, ahead, tags } = answer.limits;
  const side = (
    <>
      <Card title={words.evaluators}>
        {answer.evaluators.map((one, place) => (
          <p key={place}>{one.institution_name}</p>
        ))}
        <p class="soft">{words.anyTwo}</p>
      </Card>
      <Card title={words.keys}>
        {answer.keys.map((one) => (
          <p key={one.from}>
            {one.from} <span class="chip">{keyStateWords[one.state]}</span>
          </p>
        ))}
      </Card>
      <Card title={words.limits}>
        <p class="soft">{words.limitsAre(count(persons), count(ahead), count(tags))}</p>
      </Card>
    </>
  );
  return (
    <Beside side={side}>
      {answer.wrong_answers.map((one) => (
        <Notice tone="bad" key={one.institution + one.time_ms}>
          {words.wrong(one.institution_name, dayTime(one.time_ms))}{' '}
          <button type="button" class="button" onClick={() => download('wrong-answer.json', JSON.stringify(one))}>
            {words.save}
          </button>
        </Notice>
      ))}
      {answer.uncounted.map(({ from_ms, to_ms }) => (
        <Notice tone="warn" key={to_ms}>
          {from_ms === null ? words.uncountedBefore(dayTime(to_ms)) : words.uncounted(dayTime(from_ms), dayTime(to_ms))}
        </Notice>
      ))}
      <Counts answer={answer} />
    </Beside>
  );
}

export function Pseudonyms() {
  const [month, setMonth] = useState(today().slice(0, 7));
  const load = useLoad(() => api.get('/v1/audit/pseudonyms', { query: { month } }), [month]);
  return (
    <div class="stack">
      <Head title={words.question} note={words.note}>
        <Select label={words.month} options={lastMonths().map((one) => [one, one])} value={month} onChange={setMonth} />
      </Head>
      <Loaded of={load}>{(answer) => <Month answer={answer} />}</Loaded>
    </div>
  );
}
