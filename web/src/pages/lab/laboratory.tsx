// The questions of all institutions, and the budget of each year.

import { useState } from 'preact/hooks';
import { api, day, go, type PageProps, useLoad } from '../../core';
import { Head, Loaded, Panel, Table } from '../../ui';
import { useRefresh } from '../administration/parts';
import { Ask } from './ask';
import { type Lab, State, titleOf } from './parts';
import { QuestionPage } from './question';
import { noiseWords, words } from './words';

const REFRESH_MS = 5000;

const Budgets = ({ lab }: { lab: Lab }) => (
  <Panel title={words.budget} padded>
    {lab.bureaus.map((bureau) => (
      <div key={bureau.bureau}>
        <h3>{bureau.name}</h3>
        {bureau.years.map((one) => (
          <p key={one.year}>{words.spent(one.year, one.spent_hundredths, bureau.budget_hundredths)}</p>
        ))}
        {bureau.unknown_files > 0 && <p class="small soft">{words.unknownFiles(bureau.unknown_files)}</p>}
      </div>
    ))}
    <p class="small soft">{words.aboutBudget}</p>
  </Panel>
);

function Questions({ lab }: { lab: Lab }) {
  const [isAsking, setAsking] = useState(false);
  return (
    <div class="lab stack">
      <Head title={words.title} note={words.about}>
        {lab.may_ask && lab.bureaus.length > 0 && (
          <button type="button" class="button main" onClick={() => setAsking(true)}>
            {words.ask}
          </button>
        )}
      </Head>
      <Budgets lab={lab} />
      <Panel title={words.questions} aside={lab.left_out > 0 && words.leftOut(lab.left_out)}>
        <Table
          rows={lab.questions}
          rowKey={(row) => row.question}
          empty={words.none}
          onOpen={(row) => go(`lab/${row.question}`)}
          columns={[
            {
              title: words.question,
              cell: (row) => (
                <>
                  <p class="strong">{titleOf(lab, row)}</p>
                  <p class="small soft">{row.choices.reason}</p>
                </>
              ),
            },
            { title: words.asker, cell: (row) => row.asker_name },
            { title: words.asked, class: 'nowrap', cell: (row) => day(row.asked_ms) },
            { title: words.noise, class: 'nowrap', cell: (row) => noiseWords[row.choices.noise] },
            { title: words.cost, class: 'num', cell: (row) => row.cost_hundredths / 100 },
            { title: words.state, cell: (row) => <State of={row} /> },
          ]}
        />
      </Panel>
      {isAsking && <Ask lab={lab} onClose={() => setAsking(false)} />}
    </div>
  );
}

function Screen({ id }: { id?: string }) {
  const load = useLoad(() => api.get('/v1/lab/questions'), []);
  useRefresh(load.reload, REFRESH_MS);
  return <Loaded of={load}>{(lab) => (id ? <QuestionPage lab={lab} id={id} /> : <Questions lab={lab} />)}</Loaded>;
}

export const Laboratory = ({ route }: PageProps) => <Screen key={route.parts[0] ?? ''} id={route.parts[0]} />;
