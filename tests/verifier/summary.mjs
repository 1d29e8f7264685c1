// Section 11, "Summary": the five lines with which evidence begins since version 2.

import { hexToBytes } from './codec.mjs';
import { digest, suite } from './crypto.mjs';
import { signerOf } from './additions.mjs';
import { WHOLE_TRANSACTION } from './facts.mjs';
import { membersOf } from './signers.mjs';
import { lookedUp, quoted, quotedUnlessPlain } from './speak.mjs';

const NOT_PROVED = {
  payouts_of_insurer: 142, claim: 143, claims_of_insurer: 143, reports_of_institution: 143, consents_of_subject: 144, alarms: 145,
};
const LOGS_OF = {
  reads_of_subject: 'person', denials_of_subject: 'person', consents_of_subject: 'person', alarms: 'all', reads_of_record: 'record', claim: 'claim',
};

const valueOf = (group, name) => group.facts.find((fact) => fact.name === name)?.value;

// Granted, released and received are one access.
function countRows(facts) {
  const grants = facts.map((group) => valueOf(group, 'grant'));
  return new Set(grants.filter((grant) => grant !== undefined)).size + grants.filter((grant) => grant === undefined).length;
}

export const countErasures = (s) => (s.evidence.texts >= 4 ? s.facts.filter((group) => valueOf(group, 'erasure') !== undefined).length : 0);

function institutionName(s, id) {
  const all = [...s.genesis.institutions, ...(s.evidence.names?.institutions ?? [])];
  return all.find((institution) => institution.id === id)?.name;
}

// The line "About", and whether the id of the list is certainly one that is used.
function whoseList(s, say, time) {
  const { kind, id } = s.question.log;
  const { person } = s.evidence;
  switch (LOGS_OF[kind]) {
    case 'all': return [say(117, { chain: quoted(s.genesis.name) }), true];
    case 'record': return [say(112, { id }), false];
    case 'claim': return [say(113, { id }), false];
    case 'person': {
      if (person === null) return [say(114, { id }), false];
      const args = { name: signerOf(s.genesis, person.link.signer).institution.name, time: time(person.link.made_at) };
      if (person.number === null) return [say(116, args), true];
      return [say(115, { ...args, number: quotedUnlessPlain(person.number.number) }), true];
    }
    default: {
      const name = institutionName(s, id);
      return [name === undefined ? say(118, { id }) : say(111, { name }), name !== undefined];
    }
  }
}

// A bill belongs to its person's lists only since its first claim.
function completeness(s, mayBeMistyped) {
  const { kind } = s.question.log;
  if (kind.endsWith('_of_subject') && s.record.protocol_version >= 3) return kind === 'consents_of_subject' ? 140 : 139;
  const lacksBills = s.evidence.texts >= 3 && ['reads_of_subject', 'denials_of_subject'].includes(s.question.log.kind);
  if (lacksBills) return mayBeMistyped ? 136 : 135;
  if (s.evidence.texts >= 3 && s.question.log.kind === 'reads_of_record' && !mayBeMistyped) return 137;
  if (s.evidence.texts >= 3 && s.question.log.kind === 'reads_at_institution' && !mayBeMistyped) return 138;
  return mayBeMistyped ? 132 : 131;
}

function summaryOfList(s, say, time) {
  const { log, from, to } = s.question;
  const erasures = countErasures(s);
  const rows = countRows(s.facts) - erasures;
  const [about, isKnown] = whoseList(s, say, time);
  const isUnused = s.evidence.proofs.window.frontier.count === 0n;
  return [
    say(erasures > 0 ? 109 : rows > 0 ? 101 : 102, { log: lookedUp(`log=${log.kind}`, log.kind, s.evidence.texts), rows, erasures }),
    about,
    say(from <= s.genesis.created ? 122 : 121, { from: time(from), to: time(to) }),
    say(completeness(s, isUnused && !isKnown), {}),
    say(NOT_PROVED[log.kind] ?? 141, {}),
  ];
}

function answerNumber(s, group) {
  if (s.question.op_index === WHOLE_TRANSACTION) return 105;
  if (valueOf(group, 'code') !== undefined) return 104;
  return valueOf(group, 'denied_because') === undefined ? 103 : 108;
}

function summaryOfOperation(s, say, time) {
  const [group] = s.facts;
  const { sender } = s.evidence.proofs.leaf;
  const name = valueOf(group, 'operation');
  const code = valueOf(group, 'denied_because') ?? valueOf(group, 'code_name') ?? valueOf(group, 'code');
  const institution = institutionName(s, membersOf(s).ofKey(sender)?.institution);
  const isBare = name === 'records.report' && code !== undefined;
  const words = isBare ? name : lookedUp(`operation=${name}`, name, s.evidence.texts);
  return [
    say(answerNumber(s, group), {
      operation: name === undefined ? say(148, { kind: valueOf(group, 'operation_kind') }) : words,
      reason: lookedUp(`reason=${code}`, code, s.evidence.texts),
    }),
    institution === undefined ? say(118, { id: sender }) : say(111, { name: institution }),
    say(123, { time: time(s.header.timestamp), height: s.header.height }),
    say(133, {}),
    say(146, {}),
  ];
}

function summaryOfState(s, say, time) {
  const value = s.value === null ? null : hexToBytes(s.value);
  return [
    value === null ? say(107, {}) : say(106, { bytes: value.length, algorithm: suite.hashName, hash: digest(value) }),
    say(119, { key: s.question.key }),
    say(123, { time: time(s.header.timestamp), height: s.header.height }),
    say(134, {}),
    say(147, {}),
  ];
}

const SUMMARY = { log_window: summaryOfList, operation: summaryOfOperation, state: summaryOfState };

export const makeSummary = (s, say, time) => SUMMARY[s.kind](s, say, time);
