// A list of accesses for a spreadsheet, the oldest first. Unlike evidence, it proves nothing.

import { config, csvText, day, dayTime, timeOfDay } from '../../core';
import { rolesText } from '../../ui';
import { type Access, accessWords, basisText, outcomeText, purposeText, readerRole, refusalText } from './access_words';
import { kindWords, type Reported, reportWords } from './report_words';
import { words } from './words';

const enforcedCells = (row: Access) => [
  `${day(row.time_ms)} ${timeOfDay(row.time_ms)}`,
  row.reader_name,
  row.member_name ?? '',
  row.asked_by ?? row.member ?? '',
  readerRole(row),
  purposeText(row),
  basisText(row),
  row.record,
  row.custodian_name ?? '',
  outcomeText(row),
  [refusalText(row), row.corrected && accessWords[row.corrected]].filter(Boolean).join(' · '),
  row.height ?? '',
];

const reportedCells = (row: Reported) => [
  dayTime(row.time_ms),
  row.reader_name,
  row.member_name ?? '',
  row.member ?? row.code ?? '',
  row.read_by === 'program' ? accessWords.program : rolesText(row.roles),
  '',
  reportWords.onlyReported,
  row.system,
  row.reader_name,
  reportWords.times(kindWords[row.kind], row.count),
  row.corrected ? accessWords[row.corrected] : '',
  row.height,
];

/** `notes` follow the rows: whom the list is about, and what it lacks. */
export function accessesCsv(accesses: Access[], reported: Reported[], notes: string[]): string {
  const { time, who, memberId, role, purpose, basis, record, custodian, outcome, remark } = accessWords;
  const rows = [...accesses, ...reported].sort((a, b) => a.time_ms - b.time_ms);
  return csvText([
    [
      time(config.time_zone),
      words.institution,
      who,
      memberId,
      role,
      purpose,
      basis,
      record,
      custodian,
      outcome,
      remark,
      words.block,
    ],
    ...rows.map((row) => ('system' in row ? reportedCells(row) : enforcedCells(row))),
    [],
    ...notes.map((note) => [note]),
  ]);
}
