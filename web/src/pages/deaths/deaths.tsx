// The bureau's register of deaths.

import {
  api,
  badInput,
  type Client,
  dayTime,
  normalized,
  refreshCounts,
  today,
  useInAddress,
  useKept,
  usePages,
} from '../../core';
import { Checkbox, factWords, Head, Id, Panel, PersonField, Table, Tabs, TextField, valueWords } from '../../ui';
import { FormAction } from '../counter/visit';
import { type Task, Upload } from '../products/person_lists';
import { carriedOut } from '../products/policy_approval';
import { words } from './words';

const ALIVE = 'alive';

function EnterOne({ onEntered }: { onEntered: () => void }) {
  const empty = { person: '', day: '', isAlive: false };
  const [typed, setTyped] = useKept('deaths/entry', empty);
  const enter = async (client: Client) => {
    const died_on = typed.isAlive ? ALIVE : typed.day;
    if (!died_on) throw badInput(words.dayMissing);
    const lines = [{ person: { value: normalized(typed.person) }, died_on }];
    carriedOut(await client.post('/v1/deaths', { body: { lines, stops_at_change: true } }));
    setTyped(empty);
    onEntered();
  };
  const field = <K extends keyof typeof typed>(name: K) => ({
    value: typed[name],
    onChange: (value: (typeof typed)[K]) => setTyped({ ...typed, [name]: value }),
  });
  return (
    <FormAction label={words.enterOne} confirm={typed.isAlive ? words.enterAlive : words.enterDeath} needsNoForm act={enter}>
      <PersonField label={words.person} required {...field('person')} />
      <TextField label={factWords.died_on} type="date" max={today()} disabled={typed.isAlive} {...field('day')} />
      <Checkbox label={words.isAlive} {...field('isAlive')} />
      <p class="small soft">{words.effect}</p>
    </FormAction>
  );
}

function Register() {
  const entries = usePages(async (query) => {
    const answer = await api.get('/v1/deaths', { query });
    return { rows: answer.deaths, next: answer.next };
  }, []);
  return (
    <Panel title={words.register} aside={<EnterOne onEntered={entries.reload} />}>
      <Table
        rows={entries}
        rowKey={(row) => row.person}
        empty={words.none}
        columns={[
          { title: words.person, cell: (row) => row.person },
          { title: factWords.died_on, cell: (row) => (row.died_on === ALIVE ? valueWords.alive : row.died_on) },
          { title: words.enteredAt, cell: (row) => dayTime(row.entered_ms) },
          { title: words.enteredBy, cell: (row) => row.member && <Id of={row.member} plain /> },
        ]}
      />
    </Panel>
  );
}

const send: Task['send'] = async (client, part) => {
  const lines = part.map(({ person, died_on = '' }) => ({ person: { value: person }, died_on }));
  const { tasks, ...answer } = await client.post('/v1/deaths', { body: { lines } });
  refreshCounts();
  return { ...answer, asked: tasks.length };
};

export function Deaths() {
  const [tab, setTab] = useInAddress('tab', 'register', ['register', 'list']);
  return (
    <div class="products stack">
      <Head title={words.title} note={words.note} />
      <Tabs
        value={tab}
        onChange={setTab}
        options={[
          ['register', words.register],
          ['list', words.list],
        ]}
      />
      {tab === 'register' ? (
        <Register />
      ) : (
        <Upload
          reading={{ purpose: 'deaths' }}
          inputs={[]}
          about={words.aboutList}
          meanings={{ number: words.person, to: factWords.died_on }}
          task={{ linesOfCall: 1000, send, unchanged: words.unchanged, later: `${words.effect} ${words.later}` }}
        />
      )}
    </div>
  );
}
