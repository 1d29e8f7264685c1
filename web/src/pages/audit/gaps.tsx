// Every warning of `baolian audit` that an answer is incomplete.

import { useMemo } from 'preact/hooks';
import { answeredUpTo, dayTime, listed, ranked } from '../../core';
import { Linked, Notice } from '../../ui';
import { gapWords, type PersonAnswer } from './access_words';
import { employeeGapWords, employeeWords } from './employee_words';
import { reportWords, type System } from './report_words';

type LeftOut = Partial<Omit<PersonAnswer['left_out'][number], 'what'>> & { what: string };
export type Gapped = Partial<Pick<PersonAnswer, 'accesses' | 'missing' | 'unreadable' | 'more_from_ms' | 'consents_left_out'>> & {
  left_out?: LeftOut[];
  unattributed?: number;
  lacksPages?: boolean;
  first_index_here?: number;
  reported_more_from_ms?: number;
  from_ms?: number;
  to_ms?: number | null;
  systems?: System[];
  hospitals_without_log?: number;
};

const UNFOLDED_MAX = 5;

const name = ({ institution_name: text, standing }: LeftOut) =>
  standing === 'suspended' || standing === 'removed' ? gapWords.mute(text ?? '') : (text ?? '');
const namesOf = (all: LeftOut[]) => listed(ranked(all, name).map(name));

function leftOutTexts(all: LeftOut[]): string[] {
  return all.map(({ what, from_ms: from, to_ms: to, records }) => {
    switch (what) {
      case 'no_answer':
      case 'questions_lost':
      case 'questions_cut':
      case 'late_accesses':
      case 'looks_at_log_lines':
      case 'bills_without_claim':
      case 'letters_and_decisions':
        return gapWords[what](namesOf(all.filter((one) => one.what === what)));
      case 'reversed_bills':
        return gapWords.reversed_bills(listed((records ?? []).map((id) => id.slice(0, 8))));
      case 'other_hospitals':
      case 'denials_elsewhere':
      case 'visits_under_old_keys':
      case 'visits_under_destroyed_keys':
      case 'own_denials_of_version_1':
      case 'reads_of_copies':
        return gapWords[what];
      case 'reported_in_older_blocks':
        return reportWords[what];
      case 'older_blocks':
      case 'unlinked_logins':
      case 'no_member':
      case 'staff_log_elsewhere':
      case 'acts_of_others':
      case 'earlier_questions':
        return employeeGapWords[what];
      case 'staff_entries_lost':
        return gapWords.lost(from ? dayTime(from) : '', dayTime(to ?? 0));
      default:
        return what;
    }
  });
}

/** The note below the table names the logs. */
function logGapTexts({ systems = [], hospitals_without_log: without, from_ms: from, to_ms: to }: Gapped) {
  const lines = systems.reduce((sum, one) => sum + (one.missing ?? 0) + (one.unassigned ?? 0), 0);
  const behind = systems.filter((one) => one.state !== 'ended' && (!to || one.complete_until_ms < to));
  const shorter = systems.filter(
    (one) => (from && one.complete_from_ms > from) || (one.state === 'ended' && (!to || one.complete_until_ms < to)),
  );
  return [
    without && reportWords.withoutLog(without),
    shorter.length && reportWords.shorter(shorter.length),
    behind.length && reportWords.behind(behind.length),
    lines && reportWords.lostLines(lines),
  ];
}

export function gapTexts(answer: Gapped): string[] {
  const unnamed = new Set(answer.accesses?.filter((one) => one.for_unnamed_person).map((one) => one.reader_name));
  const missing = answer.missing || answer.first_index_here;
  return [
    ...new Set(leftOutTexts(answer.left_out ?? [])),
    ...logGapTexts(answer),
    unnamed.size && gapWords.unnamed(listed([...unnamed])),
    answer.unattributed && employeeWords.unattributed(answer.unattributed),
    answer.lacksPages && gapWords.tooLong,
    missing && gapWords.missing(missing),
    answer.unreadable && gapWords.unreadable(answer.unreadable),
    answer.consents_left_out && gapWords.consents(answer.consents_left_out),
    answer.more_from_ms && gapWords.goesOn(dayTime(answer.more_from_ms)),
    answer.reported_more_from_ms && gapWords.goesOn(dayTime(answer.reported_more_from_ms)),
  ].filter((text) => typeof text === 'string');
}

/** The warning about a node that was behind stays with its answer, also when the node has caught up. */
export function Gaps({ answer, asked, also = [] }: { answer: Gapped; asked?: number; also?: (string | false)[] }) {
  const upToMs = useMemo(answeredUpTo, [answer]);
  const silent = answer.left_out?.filter((one) => one.what === 'no_answer') ?? [];
  const folded = silent.length > UNFOLDED_MAX ? gapWords.no_answer(namesOf(silent)) : undefined;
  const texts = [upToMs !== undefined && gapWords.behind(dayTime(upToMs)), ...gapTexts(answer), ...also].filter(Boolean);
  if (texts.length === 0) return null;
  return (
    <Notice tone="warn">
      <b>{gapWords.title}</b>
      {folded && (
        <details>
          <summary>{gapWords.silent(silent.length, asked ?? 0)}</summary>
          <p class="no-print">{folded}</p>
        </details>
      )}
      {texts.map((text) => (
        <p key={text} class={text === folded ? 'only-print' : undefined}>
          <Linked text={text || ''} ids={answer.left_out?.flatMap((one) => one.records ?? [])} />
        </p>
      ))}
    </Notice>
  );
}
