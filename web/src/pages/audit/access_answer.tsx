// An answer that is a list of accesses: a sentence, the chart, the table, the evidence.

import { useMemo, useState } from 'preact/hooks';
import { download, fits, today } from '../../core';
import { Empty, Head, Linked, Panel, SearchField } from '../../ui';
import { accessesCsv } from './access_csv';
import {
  type Access,
  type Basis,
  basisText,
  type Erasure,
  erasureText,
  outcomeText,
  purposeText,
  readerRole,
} from './access_words';
import { AccessTable } from './accesses';
import { Chart } from './chart';
import { TakeEvidence } from './evidence';
import type { Provable } from './evidence_files';
import { type Gapped, Gaps, gapTexts } from './gaps';
import { type KeyChange, KeyChanges } from './key_changes';
import { Beside, Card, Filtered, periodText, Recorded } from './parts';
import { Readers } from './readers';
import { kindWords, reportWords } from './report_words';
import { reportsOf, useReported, type WithReported } from './reported';
import { answeredText, WhoAsked, type WithQuestions } from './who_asked';
import { words } from './words';

const ROWS_AT_A_GLANCE = 10;

type Answer = Provable &
  Gapped &
  WithQuestions &
  WithReported & { accesses: Access[]; erasures?: Erasure[]; bases?: Basis[]; keys?: KeyChange[]; recorded?: { height: number } };

const searchedTexts = (row: Access) => [
  row.reader_name,
  row.asked_by ?? row.member ?? '',
  row.member_name,
  row.record,
  row.basis_id ?? '',
  readerRole(row),
  purposeText(row),
  basisText(row),
  outcomeText(row),
];

/** `about` names the subject, because the form above may have changed since. `says`: what the evidence covers. */
type Props = { title: string; about: string; answer: Answer; says?: string };

export function AccessAnswer({ title, about, answer, says }: Props) {
  const { accesses, bases } = answer;
  const [typed, setTyped] = useState('');
  const found = useMemo(
    () => (typed ? accesses.filter((row) => fits(typed, ...searchedTexts(row))) : accesses),
    [accesses, typed],
  );
  const { rows, note } = useReported(answer);
  const reported = useMemo(
    () =>
      rows.filter(
        (row) =>
          !typed ||
          fits(
            typed,
            row.reader_name,
            row.code ?? '',
            row.member_name,
            row.system,
            kindWords[row.kind],
            reportWords.onlyReported,
          ),
      ),
    [rows, typed],
  );
  const erasures = useMemo(
    () =>
      (answer.erasures ?? []).filter(
        (row) => !typed || fits(typed, row.institution_name, row.member, row.record, erasureText(row)),
      ),
    [answer, typed],
  );
  const provable = useMemo(() => ({ ...answer, lists: [...answer.lists, ...reportsOf(rows)] }), [answer, rows]);
  const saveCsv = () => {
    const notes = [
      `${about} · ${periodText(answer)}`,
      ...(typed ? [words.filtered(typed)] : []),
      ...gapTexts(answer).map(words.notInList),
    ];
    download(`accesses-${today()}.csv`, accessesCsv(found, reported, notes), 'text/csv');
  };
  const side = (
    <>
      <TakeEvidence answer={provable} says={says} />
      {found.length + reported.length > 0 && (
        <Card title={words.asTable}>
          <p class="soft">{words.aboutCsv}</p>
          <button type="button" class="button" onClick={saveCsv}>
            {words.saveCsv}
          </button>
        </Card>
      )}
      <Recorded height={answer.recorded?.height} />
      <Card title={words.notProved}>
        <p class="soft">{words.outside}</p>
        {rows.length > 0 && <p class="soft">{reportWords.notProved}</p>}
        <p class="soft">{words.refusedElsewhere}</p>
      </Card>
    </>
  );
  return (
    <>
      <Head
        title={title}
        note={
          <Linked
            text={[about, periodText(answer), answeredText(answer)].filter(Boolean).join(' · ')}
            ids={['record' in answer ? String(answer.record) : null]}
          />
        }
      />
      <Beside side={side}>
        {bases && <Readers accesses={accesses} reported={answer.reported} />}
        <Gaps answer={answer} asked={answer.institutions?.asked} />
        {bases && <Chart accesses={accesses} bases={bases} />}
        {accesses.length + rows.length > ROWS_AT_A_GLANCE && <SearchField label={words.filterAccesses} onSearch={setTyped} />}
        <Filtered by={typed} />
        <Panel>
          {typed && found.length + reported.length + erasures.length === 0 ? (
            <Empty>{words.noMatch}</Empty>
          ) : (
            <AccessTable accesses={found} reported={reported} erasures={erasures} bases={bases} forAuditor />
          )}
        </Panel>
        {note}
        {answer.keys && <WhoAsked rows={answer.questions} />}
        <KeyChanges rows={answer.keys} />
      </Beside>
    </>
  );
}
