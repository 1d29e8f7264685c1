// docs/spec/person-answer.md, "The evidence file": all evidence about a person, under an authority's signature.

import { constant, decode, encode, fixed, hexToBytes, list, option, struct, text, u32, version } from './codec.mjs';
import { isValidSignature, digest } from './crypto.mjs';
import { verifyEvidence } from './evidence.mjs';
import { parseJson } from './json.mjs';
import { Refused, demand } from './refuse.mjs';
import { InstitutionState } from './schemas.mjs';
import { membersOf } from './signers.mjs';

const ITEMS_MAX = 10000000;
const Lines = list(struct('line', [['en', text(0, 4096)], ['zh', text(0, 4096)]]), 0, ITEMS_MAX);
const Statement = struct('statement', [
  ['version', version(1)],
  ['person', fixed(32)],
  ['visits', u32],
  ['parts', list(struct('part', [['query', text(0, 256)], ['proves', text(0, 256)]]), 0, ITEMS_MAX)],
  ['summary', Lines],
  ['rows', Lines],
  ['gaps', Lines],
]);
const Question = struct('question', [['version', version(1)], ['question', text(0, 32)], ['about', text(0, 512)], ['reason', text(0, 512)]]);
const AnswerFile = struct('file', [
  ['format', constant(text(1, 64), 'baolian-signed-answer')],
  ['statement', Statement],
  ['signature', fixed(64)],
  ['person', option(struct('person', [['number', text(1, 128)], ['salt', fixed(32)]]))],
  ['parts', list(text(0, 268435456), 0, ITEMS_MAX)],
]);

export const isAnswer = (content) => /"format"\s*:\s*"baolian-signed-answer"/.test(content);

function partName({ kind, question }) {
  if (kind === 'log_window') return `${question.log.kind}/${question.log.id}/${question.from}/${question.to}`;
  return kind === 'operation' ? `${question.tx_hash}/${question.op_index}` : kind;
}

// Returns the name of the authority.
function checkSigner({ statement, signature }, state) {
  const id = hexToBytes(digest(encode(Statement, statement)));
  const recorded = digest('salted', id, encode(Question, { version: 1, question: 'evidence-file', about: '', reason: '' }));
  const isRecorded = state.kind === 'operation' && state.facts[0]?.facts.some(({ name, value }) => name === 'query_commitment' && value === recorded);
  demand(isRecorded, 'the first part does not record this statement');
  const key = state.evidence.proofs.leaf.sender;
  const signer = membersOf(state).ofKey(key);
  demand(signer?.member.roles.includes('gateway'), 'no gateway sent the question');
  const message = Buffer.concat([Buffer.from('baolian answer 1'), id]);
  demand(isValidSignature(key, message, signature), 'the signature of the statement is not valid');
  const later = (state.evidence.names?.institutions ?? []).map(({ id, value }) => ({ id, ...decode(InstitutionState, hexToBytes(value)) }));
  const home = [...state.genesis.institutions, ...later].find(({ id }) => id === signer.institution);
  demand(home?.kinds.some((kind) => kind === 'medical_insurance' || kind === 'regulator'), 'the signer is of no bureau or regulator');
  return home.name;
}

// As verifyEvidence(), with `parts`: the results so far. If it holds, also `file` and `authority`.
export function verifyAnswer(content, genesisBytes) {
  const name = 'an authority signed these parts and rows';
  const parts = [];
  try {
    const file = AnswerFile.fromJson(parseJson(content), 'file');
    const { statement, person } = file;
    demand(file.parts.length === statement.parts.length + 1, 'a part was removed or added');
    for (const [i, part] of file.parts.entries()) {
      const result = verifyEvidence(Buffer.from(part, 'utf8'), genesisBytes);
      parts.push(result);
      demand(result.ok, `part ${i + 1}: ${result.checks.at(-1).problem}`);
      demand(i === 0 || partName(result.state) === statement.parts[i - 1].proves, `part ${i + 1} is not the one that was signed`);
    }
    const authority = checkSigner(file, parts[0].state);
    const visits = parts.map(({ state }) => state.question.log).filter((log) => log?.kind === 'denials_of_subject');
    demand(new Set(visits.map(({ id }) => id)).size === statement.visits, 'a visit has no list');
    const isOpened = person === null || digest('subject', hexToBytes(person.salt), Buffer.from(person.number, 'utf8')) === statement.person;
    demand(isOpened, 'the number is not the one that was signed');
    const gaps = statement.gaps.map(({ en, zh }) => ({ en: `NOT INCLUDED: ${en}`, zh: `未列入：${zh}` }));
    const stated = [...statement.summary, ...statement.rows, ...gaps].map((line) => ({ text: 0, ...line }));
    const sentences = [...stated, ...parts.flatMap((part) => part.sentences)];
    return { ok: true, checks: [{ name, ok: true, problem: null }], sentences, parts, file, authority };
  } catch (error) {
    return { ok: false, checks: [{ name, ok: false, problem: error.message, internal: !(error instanceof Refused) }], sentences: [], parts };
  }
}
