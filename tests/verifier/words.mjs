// Section 11 "Words and limits": the sentences of an evidence file, made from its facts.

import { faulty, quorum } from './chain.mjs';
import { exactChainTime } from './civil.mjs';
import { digest, suite } from './crypto.mjs';
import { hexToBytes } from './codec.mjs';
import { fill, lookedUp, quoted, quotedUnlessPlain, speakerOf } from './speak.mjs';
import { WHOLE_TRANSACTION, timeOf } from './facts.mjs';
import { makeSummary, countErasures } from './summary.mjs';

const PIECE_OF_LABEL = { enforced: 40, agreed: 41, stated: 42, recomputed: 43 };
const ANSWER_OF_STATUS = { applied: 22, rejected: 23, transaction_rejected: 24 };
const SUBJECT_LOGS = ['reads_of_subject', 'denials_of_subject', 'consents_of_subject'];
const AMOUNT_LOGS = ['claim', 'claims_of_insurer', 'payouts_of_insurer'];
const LANGUAGES = ['en', 'zh'];
const SEPARATOR = { en: '; ', zh: '；' };

function piece(fact, language) {
  return fill(1, PIECE_OF_LABEL[fact.label], language, {
    name: lookedUp(fact.name, fact.name),
    value: lookedUp(`${fact.name}=${fact.value}`, quotedUnlessPlain(fact.value)),
    by: lookedUp(`by=${fact.by}`, quotedUnlessPlain(fact.by)),
  });
}

const sentence = speakerOf(1);

// Texts version 1 say every fact in a sentence.
function groupSentence(group) {
  const facts = Object.fromEntries(
    LANGUAGES.map((language) => [language, group.facts.map((fact) => piece(fact, language)).join(SEPARATOR[language])]),
  );
  return group.entry === null ? sentence(31, { facts }) : sentence(30, { entry: group.entry, facts });
}

// s: what was verified: {kind, question, header, certified, signers, record, genesis, chainId, windowEntries, receipt, value, facts}.

// The bounds of a window stand nowhere else in the words of version 2, so they are exact there too.
function questionSentence(s, civil) {
  const { question, evidence: { texts } } = s;
  const say = speakerOf(texts);
  if (s.kind === 'log_window') {
    const exact = texts === 1 ? civil : (time) => exactChainTime(time, s.genesis.utc_offset_minutes);
    const log = lookedUp(`log=${question.log.kind}`, question.log.kind, texts);
    return say(1, { log, id: question.log.id, from: exact(question.from), to: exact(question.to) });
  }
  if (s.kind === 'state') return say(4, { key: question.key, height: s.header.height });
  if (question.op_index === WHOLE_TRANSACTION) return say(3, { tx_hash: question.tx_hash });
  return say(2, { op_index: question.op_index, tx_hash: question.tx_hash });
}

// How many signers the genesis names as nodes, and of how many institutions: one institution signs with all of its nodes.
export function homesOfSigners(s) {
  const keys = new Set(s.evidence.certificate.signatures.map(({ validator }) => s.record.validators[validator]));
  const counts = s.genesis.institutions.map(({ nodes }) => nodes.filter((node) => keys.has(node.consensus_key)).length);
  return { known: counts.reduce((sum, count) => sum + count, 0), institutions: counts.filter((count) => count > 0).length };
}

function chainSentences(s, civil) {
  const { height, timestamp } = s.certified;
  const say = speakerOf(s.evidence.texts);
  const first = say(s.record.consensus_kind === 'pbft' ? 10 : 11, {
    height,
    time: civil(timestamp),
    chain: quoted(s.genesis.name),
    chain_id: s.chainId,
    signers: s.signers,
    validators: s.record.validators.length,
    quorum: quorum(s.record),
    ...homesOfSigners(s),
  });
  if (s.certified === s.header) return [first];
  return [first, say(12, { height: s.header.height, time: civil(s.header.timestamp) })];
}

function answerSentence(s) {
  if (s.kind === 'log_window') {
    if (s.evidence.proofs.window.frontier.count === 0n) return sentence(27, { height: s.header.height, id: s.question.log.id });
    return s.windowEntries.length > 0 ? sentence(20, { count: s.windowEntries.length }) : sentence(21, {});
  }
  if (s.kind === 'operation') return sentence(ANSWER_OF_STATUS[s.receipt.status], { code: s.receipt.code });
  if (s.value === null) return sentence(26, {});
  const value = hexToBytes(s.value);
  return sentence(25, { bytes: value.length, algorithm: suite.hashName, hash: digest(value) });
}

function civilOf(s) {
  return (time) => timeOf(s.evidence.texts, time, s.genesis.utc_offset_minutes);
}

export function makeWords(s) {
  const civil = civilOf(s);
  const asked = [questionSentence(s, civil), ...chainSentences(s, civil)];
  if (s.evidence.texts >= 2) return [...makeSummary(s, speakerOf(s.evidence.texts), civil), ...asked];
  return [...asked, answerSentence(s), ...s.facts.map(groupSentence)];
}

export function makeLimits(s) {
  const civil = civilOf(s);
  const say = speakerOf(s.evidence.texts);
  const isNamed = (s.evidence.person ?? null) !== null;
  const ofKind = {
    log_window: () => [
      say(61, {}),
      say(62, { from: civil(s.question.from), to: civil(s.question.to) }),
      ...(SUBJECT_LOGS.includes(s.question.log.kind) && !isNamed ? [say(70, {})] : []),
      ...(isNamed ? [say(74, {})] : []),
      ...(SUBJECT_LOGS.includes(s.question.log.kind) && s.record.protocol_version >= 3 ? [say(77, {})] : []),
      ...(s.evidence.texts >= 2 && AMOUNT_LOGS.includes(s.question.log.kind) ? [say(75, {})] : []),
    ],
    operation: () => [say(63, {})],
    state: () => [say(64, { height: s.header.height })],
  };
  const validators = s.record.validators.length;
  return [
    say(60, {}),
    ...ofKind[s.kind](),
    ...(s.facts.some(({ facts }) => facts.some(({ name }) => name === 'report_number')) ? [say(78, {})] : []),
    ...(countErasures(s) > 0 ? [say(79, {})] : []),
    ...(s.evidence.texts >= 4 && s.facts.some(({ facts }) => facts.some(({ name }) => name === 'home')) ? [say(80, {})] : []),
    say(65, {}),
    ...(s.kind === 'state' ? [] : [say(71, {})]),
    say(66, {}),
    say(s.genesis.subject_id_scheme === 0 ? 67 : 76, {}),
    s.record.consensus_kind === 'pbft' ? say(68, { faulty: faulty(s.record), validators }) : say(69, {}),
    ...trailLimits(s, say),
  ];
}

function trailLimits({ genesis, evidence: { trail } }, say) {
  if (trail.length === 0) return [];
  const earlier = [genesis.epoch, ...trail.slice(0, -1).map((link) => link.next)];
  const hadRaft = earlier.some((record) => record.consensus_kind === 'raft');
  return [say(72, { changes: trail.length }), ...(hadRaft ? [say(73, {})] : [])];
}
