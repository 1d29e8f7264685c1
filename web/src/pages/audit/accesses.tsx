// The table of accesses, the newest first.

import { useMemo, useState } from 'preact/hooks';
import { config, link, shortDay, timeOfDay } from '../../core';
import { type Column, Id, Linked, rolesText, Table } from '../../ui';
import {
  type Access,
  accessWords,
  type Basis,
  basisText,
  type Erasure,
  erasureText,
  outcomeText,
  purposeText,
  readerRole,
  refusalText,
} from './access_words';
import { ConsentDialog } from './consent_dialog';
import { isAfterConsent, isRefused } from './findings';
import { EmployeeLink, isAuthority, RecordLink, timeColumn } from './parts';
import { kindWords, type Reported, reportWords } from './report_words';

export { accessSummary } from './findings';
export { Gaps } from './gaps';

/** `forAuditor`: with members, and with links to the questions about records and claims. */
type Props = { accesses: Access[]; reported?: Reported[]; erasures?: Erasure[]; bases?: Basis[]; forAuditor?: boolean };

function Reader({ access, withMember }: { access: Access; withMember?: boolean }) {
  // Only a person answers for an access, so the id of a program is left out.
  const member = withMember ? (access.asked_by ?? (access.read_by === 'program' ? undefined : access.member)) : undefined;
  const role = readerRole(access);
  return (
    <>
      {access.reader_name}{' '}
      <span class="soft audit-reader" title={member ?? undefined}>
        <EmployeeLink id={role && member} employer={access.reader}>
          {role}
        </EmployeeLink>{' '}
        {member && (
          <span class={role && !access.member_name ? 'small only-print' : 'small'}>
            {access.member_name ?? <Id of={member} />}
          </span>
        )}
      </span>
    </>
  );
}

/** The reason of a refusal says more than the basis that was named. */
const basisOrRefusal = (row: Access) =>
  (isRefused(row) && (row.basis_id || row.code !== 'consent_unknown') && refusalText(row)) || basisText(row);

function ReportedReader({ row, withMember }: { row: Reported; withMember?: boolean }) {
  const person = row.code ? rolesText(row.roles) || reportWords.staff : reportWords.unnamed;
  return (
    <>
      {row.reader_name}{' '}
      <span class="soft audit-reader">
        <EmployeeLink id={withMember ? (row.member ?? row.code) : null} employer={row.reader}>
          {row.read_by === 'program' ? accessWords.program : person}
        </EmployeeLink>{' '}
        {withMember && <span class="small">{row.member_name ?? row.code?.slice(0, 8)}</span>}
      </span>
    </>
  );
}

function Eraser({ row, withMember }: { row: Erasure; withMember?: boolean }) {
  return (
    <>
      {row.institution_name}{' '}
      <span class="soft audit-reader">
        {row.member ? rolesText(['data_officer']) : accessWords.program} {withMember && row.member && <Id of={row.member} />}
      </span>
    </>
  );
}

type Row = Access | Reported | Erasure;

const either =
  (enforced: Column<Access>['cell'], reported: Column<Reported>['cell'], erasure: Column<Erasure>['cell']) => (row: Row) =>
    'step' in row ? erasure(row) : 'system' in row ? reported(row) : enforced(row);

/** The node refuses the list of a record that this institution neither keeps nor has a claim for. */
const isOfOthers = ({ custodian, basis }: Access) =>
  !isAuthority() && custodian !== undefined && custodian !== config.institution && basis !== 'claim';

function columnsOf(basis: Column<Access>['cell'], forAuditor?: boolean): Column<Row>[] {
  const tone = (row: Access) =>
    isRefused(row) || row.basis === 'break_glass'
      ? 'bad'
      : ['read', 'received', 'exported'].includes(row.outcome)
        ? 'ok'
        : 'warn';
  const record = ({ record: id = '' }: Access | Erasure) => (forAuditor ? <RecordLink id={id} /> : <Id of={id} />);
  return [
    timeColumn(),
    {
      title: accessWords.who,
      cell: either(
        (row) => <Reader access={row} withMember={forAuditor} />,
        (row) => <ReportedReader row={row} withMember={forAuditor} />,
        (row) => <Eraser row={row} withMember={forAuditor} />,
      ),
    },
    {
      title: accessWords.purpose,
      cell: either(
        purposeText,
        () => '–',
        () => accessWords.erasure,
      ),
    },
    {
      title: accessWords.basis,
      cell: either(
        basis,
        () => <span class="chip">{reportWords.onlyReported}</span>,
        (row) => (row.step === 'erased' ? accessWords.signedForm : accessWords.receipt),
      ),
    },
    {
      title: accessWords.record,
      cell: either(
        (row) => (
          <>
            {isOfOthers(row) ? <Id of={row.record} plain /> : record(row)}
            {row.basis === 'break_glass' && <p class="small soft">{row.custodian_name}</p>}
            {row.corrected && <p class="small warn">{accessWords[row.corrected]}</p>}
          </>
        ),
        (row) => (
          <>
            {row.system}
            {row.corrected && <p class="small warn">{accessWords[row.corrected]}</p>}
          </>
        ),
        record,
      ),
    },
    {
      title: accessWords.outcome,
      cell: either(
        (row) => <b class={tone(row)}>{outcomeText(row)}</b>,
        (row) => reportWords.times(kindWords[row.kind], row.count),
        (row) => <b>{erasureText(row)}</b>,
      ),
    },
  ];
}

export function AccessTable({ accesses, reported, erasures, bases = [], forAuditor }: Props) {
  const rows = useMemo(
    () =>
      [...accesses, ...(reported ?? []), ...(erasures ?? [])]
        .sort((a, b) => a.time_ms - b.time_ms)
        .map((access, place) => ({ ...access, place }))
        .reverse(),
    [accesses, reported, erasures],
  );
  const [opened, setOpened] = useState<Basis>();
  const linked = (row: Access) => {
    const consent = bases.find((one) => one.kind === 'consent' && one.basis_id === row.basis_id);
    const revoked = row.code === 'consent_revoked' && consent?.ended_ms;
    const text = revoked
      ? accessWords.consentRevoked(`${shortDay(revoked)} ${timeOfDay(revoked).slice(0, 5)}`)
      : basisOrRefusal(row);
    if (row.basis === 'claim' && row.basis_id) return <a href={link('audit', { claim: row.basis_id })}>{text}</a>;
    return consent ? (
      <button type="button" class="audit-link" onClick={() => setOpened(consent)}>
        {text}
      </button>
    ) : (
      <Linked text={text} ids={[row.basis_id]} />
    );
  };
  const basis = (row: Access) => (
    <>
      <span class={row.basis === 'break_glass' ? 'chip bad' : undefined} title={basisText(row)}>
        {forAuditor ? linked(row) : basisOrRefusal(row)}
      </span>{' '}
      {row.basis === 'care' && (
        <span class="small soft nowrap">{row.basis_id ? accessWords.unchecked : accessWords.unregistered}</span>
      )}
      {basisOrRefusal(row) !== basisText(row) && <p class="only-print">{basisText(row)}</p>}
      {isAfterConsent(row, bases) && <p class="small warn">{accessWords.afterEnd}</p>}
    </>
  );
  const columns = columnsOf(basis, forAuditor);
  return (
    <div class="audit-accesses">
      <Table<(typeof rows)[number]> rows={rows} rowKey={(row) => row.place} columns={columns} empty={accessWords.none} />
      {opened && <ConsentDialog consent={opened} onClose={() => setOpened(undefined)} />}
    </div>
  );
}
