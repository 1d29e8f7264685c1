import assert from 'node:assert/strict';
import { test } from 'node:test';
import { config, language, startOfDay } from '../../src/core';
import { type Access, type Basis, outcomeText } from '../../src/pages/audit/access_words';
import { notInEvidence } from '../../src/pages/audit/evidence';
import { accessSummary, personSummary } from '../../src/pages/audit/findings';
import { type Gapped, gapTexts } from '../../src/pages/audit/gaps';
import type { Reported, System } from '../../src/pages/audit/report_words';
import { logPeriod } from '../../src/pages/audit/reported';

const access = (more: Partial<Access>) =>
  ({ reader: 'a', reader_name: 'A', outcome: 'read', time_ms: 10, height: 1, ...more }) as Access;

test('a look at a decision is only stated', () => {
  language.set('en');
  const look = access({ height: null, opened: 'decision' });
  const reported = [{ kind: 'opened', count: 1 } as Reported];
  assert.match(outcomeText(look), /the decision/);
  assert.match(accessSummary({ accesses: [access({}), look], reported }), /^1 access checked by the chain.*2 only reported/);
});

test("a log's period never runs backwards", () => {
  language.set('en');
  const from = startOfDay('2027-03-05');
  const until = (ms: number) => logPeriod({ complete_from_ms: from, complete_until_ms: from + ms } as System);
  assert.equal(until(3_600_000), 'log from 2027-03-05 until 2027-03-05 01:00');
  assert.equal(until(-3_600_000), 'no period is completely reported yet');
});

test('each gap of an answer has its warning', () => {
  language.set('en');
  config.utc_offset_minutes = 480;
  const cases: [Gapped, RegExp][] = [
    [
      {
        left_out: [
          { what: 'bills_without_claim', institution_name: 'A' },
          { what: 'bills_without_claim', institution_name: 'B', standing: 'removed' },
        ],
      },
      /no claim was filed.*Ask A, B .*cannot answer/,
    ],
    [{ left_out: [{ what: 'letters_and_decisions', institution_name: 'A' }] }, /letters.*Ask A/],
    [{ left_out: [{ what: 'denials_elsewhere' }] }, /refused to others/],
    [{ left_out: [{ what: 'own_denials_of_version_1' }] }, /protocol version 2/],
    [{ left_out: [{ what: 'reads_of_copies' }] }, /accesses to copies/],
    [{ left_out: [{ what: 'staff_entries_lost', from_ms: 0, to_ms: 60_000 }] }, /staff log until 1970-01-01 08:01/],
    [{ left_out: [{ what: 'of_a_newer_node' }] }, /of_a_newer_node/],
    [{ accesses: [access({ for_unnamed_person: true })] }, /For whom.*ask A/],
    [{ hospitals_without_log: 52 }, /52 hospitals without an access log/],
    [{ to_ms: 2, systems: [{ complete_until_ms: 1, missing: 1, unassigned: 2 } as System] }, /not reported yet.*3 log lines/],
    [{ missing: 2 }, /2 entries older/],
    [{ first_index_here: 3 }, /3 entries older/],
    [{ unreadable: 4 }, /4 entries.*archived/],
    [{ consents_left_out: 5 }, /5 further consents/],
    [{ more_from_ms: 60_000 }, /goes on after 1970/],
    [{ left_out: [], missing: 0, unreadable: 0, more_from_ms: null }, /^$/],
  ];
  for (const [answer, warning] of cases) assert.match(gapTexts(answer).join(), warning);
  const accesses = [access({ height: null }), access({ asked_by: 'b', asked_by_not_in_evidence: true })];
  assert.match(
    notInEvidence({ lists: [], accesses, not_in_evidence: 2, lists_elsewhere: ['B'] }).join(),
    /2 refused.*staff log.*for whom.*bill of B/,
  );
});

test('the headline denies a read after a consent only if the list shows that', () => {
  language.set('en');
  const bases = [{ kind: 'consent', institution: 'a', from_ms: 0, to_ms: 99, ended_ms: 20 } as Basis];
  const headline = (one: Partial<Access>, gaps: Gapped = {}) =>
    personSummary({ ...gaps, accesses: [access(one)], bases, to_ms: 50 });
  for (const one of [{}, { time_ms: 30, reader: 'b' }, { time_ms: 30, outcome: 'denied' as const }])
    assert.match(headline(one), /No institution read/);
  for (const one of [{ time_ms: 20 }, { delivered_ms: 25 }]) assert.match(headline(one), /1 came after/);
  assert.match(headline({}, { missing: 1 }), /No listed access/);
});
