// Who attested or revoked a consent, or withdrew a claim.

import { useState } from 'preact/hooks';
import { api, dayTime, type GetAnswer, go, link, shortId, useLoad } from '../../core';
import { Head, Height, Loaded, Panel, Table, TextField } from '../../ui';
import { chainWord } from './access_words';
import { employeeWords, involvementWords } from './employee_words';
import { TakeEvidence } from './evidence';
import { type Gapped, Gaps } from './gaps';
import { AskButton, Beside, EmployeeLink, explained, Question, Recorded, timeColumn, type WithTabs } from './parts';
import { consentWords, words } from './words';

type Act = GetAnswer<'/v1/audit/who-acted/{id}'>['acts'][number];

const actors = ({ employees, signed_by_person: byPerson }: Act) => (
  <>
    {byPerson ? employeeWords.ownKey : employees.length === 0 && employeeWords.notKnown}
    {employees.map((one) => (
      <p key={one.member}>
        <EmployeeLink id={one.member}>{one.member_name ?? shortId(one.member)}</EmployeeLink> {involvementWords[one.by]}
      </p>
    ))}
  </>
);

export function Acts({ answer }: { answer: Gapped & { acts: Act[]; access_height?: number } }) {
  const places = new Map(answer.acts.map(({ height, leaf }) => [`${height}/${leaf}`, { kind: 'operation', height, leaf }]));
  const side = (
    <>
      <TakeEvidence answer={{ ...answer, lists: [...places.values()] }} says={employeeWords.provesActs} />
      <Recorded height={answer.access_height} />
    </>
  );
  return (
    <Beside side={side}>
      <Gaps answer={answer} />
      <Panel>
        <Table<Act>
          rows={answer.acts}
          rowKey={(row) => `${row.height}/${row.leaf}/${row.about}`}
          empty={words.noEntry}
          columns={[
            timeColumn(),
            { title: words.step, cell: (row) => <Height of={row.height}>{chainWord('operation', row.operation)}</Height> },
            { title: words.about, cell: (row) => <a href={link('audit', { acted: row.about })}>{shortId(row.about)}</a> },
            { title: employeeWords.sender, cell: (row) => row.institution_name },
            { title: consentWords.grantee, cell: (row) => row.grantee_name ?? '–' },
            { title: consentWords.attestor, cell: (row) => row.attested_by_name ?? '–' },
            { title: employeeWords.who, cell: actors },
            { title: consentWords.revoked, cell: (row) => (row.revoked_ms ? dayTime(row.revoked_ms) : '–') },
          ]}
        />
      </Panel>
      {answer.acts.length > 0 && <p class="soft small">{employeeWords.stated}</p>}
    </Beside>
  );
}

const askNode = (id: string) =>
  api
    .get('/v1/audit/who-acted/{id}', { path: { id } })
    .catch(explained('bad_argument', employeeWords.unknownId))
    .catch(explained('not_found', employeeWords.unknownId))
    .catch(explained('not_authorized', employeeWords.noPart));

export function AskActed({ tabs, id }: WithTabs & { id: string }) {
  const [typed, setTyped] = useState(id);
  const load = useLoad(id ? () => askNode(id) : null, [id]);
  return (
    <>
      <Question tabs={tabs} onAsk={() => (typed.trim() === id ? load.reload() : go('audit', { acted: typed.trim() }))}>
        <TextField required label={employeeWords.id} value={typed} onChange={setTyped} />
        <AskButton />
      </Question>
      <Head title={load.data ? employeeWords.acts(load.data.acts.length) : employeeWords.actedQuestion} />
      <Loaded of={load}>{(answer) => <Acts answer={answer} />}</Loaded>
    </>
  );
}
