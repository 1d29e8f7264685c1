// Records with their tasks and the answers of their holders.

import type { ComponentChildren } from 'preact';
import { day, dayRange, dayTime, type PostAnswer, wordFor } from '../../core';
import { Id, Notice, Table } from '../../ui';
import { classWords } from '../person/words';
import { copyWords, gapWords, reasonWords, stepWords, words } from './words';

export type Erasures = Pick<PostAnswer<'/v1/audit/erasure'>, 'records' | 'left_out'>;
export type Erasure = Erasures['records'][number];

const STEP_TONES = { not_asked: '', waits: 'accent', stopped: 'bad', sent: 'warn', cancelled: '', erased: 'ok' };
const COPY_TONES = { destroyed: 'ok', kept: '', waits: 'warn', overdue: 'bad', unconfirmed: 'bad' };

export function nameOf(row: Erasure) {
  const kind = row.source_of ? words.source : wordFor(classWords, row.record_class);
  const { stay_number: stay, admitted, discharged = '' } = row;
  const days = admitted && dayRange(admitted, discharged);
  const parts = [`${day(row.registered_ms)} ${kind}`, stay && words.stay(stay), days, row.lacks_claim && words.noClaim];
  return parts.filter(Boolean).join(' · ');
}

const stateOf = (row: Erasure) => (
  <>
    <span class={`chip ${STEP_TONES[row.state]}`}>{stepWords[row.state]}</span> {row.erased_ms && dayTime(row.erased_ms)}
    {row.not_before_ms && words.notBefore(dayTime(row.not_before_ms))}
    {row.reason && !row.source_of && <p class="small soft">{reasonWords[row.reason]}</p>}
    {row.form && !row.source_of && <p class="small soft">{words.form(row.form)}</p>}
  </>
);

const answersOf = (row: Erasure) =>
  row.copies.map((copy) => (
    <p key={copy.institution}>
      {copy.institution_name} <span class={`chip ${COPY_TONES[copy.state]}`}>{copyWords[copy.state]}</span>{' '}
      {copy.kept_until && words.keptUntil(copy.kept_until)} {copy.has_left && words.hasLeft}
    </p>
  ));

export const ErasureTable = ({ rows, label = nameOf }: { rows: Erasure[]; label?: (row: Erasure) => ComponentChildren }) => (
  <Table
    rows={rows}
    rowKey={(row) => row.record}
    empty={words.noneLate}
    columns={[
      {
        title: words.record,
        cell: (row) => (
          <>
            <div>{label(row)}</div>
            <Id of={row.record} />
          </>
        ),
      },
      { title: words.custodian, class: 'nowrap', cell: (row) => row.custodian_name },
      { title: words.state, cell: stateOf },
      { title: words.answers, cell: answersOf },
    ]}
  />
);

export const LeftOut = ({ gaps }: { gaps: Erasures['left_out'] }) =>
  gaps.length === 0 ? null : (
    <Notice tone="warn">
      {[...new Set(gaps)].map((gap) => (
        <p key={gap}>{gapWords[gap]}</p>
      ))}
    </Notice>
  );
