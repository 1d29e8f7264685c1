// Section 11 "Verification": the ten steps over one evidence file. The first that does not hold ends the verification.

import { canonicalFile, constant, struct, text, u8, version } from './codec.mjs';
import { decodeUtf8, parseJson } from './json.mjs';
import {
  Evidence, EvidenceAdditions, FactGroup, LogWindowProofs, LogWindowQuestion, OperationProofs, OperationQuestion, Sentence, SignerProofs,
  StateProofs, StateQuestion,
} from './schemas.mjs';
import { chainIdOf, checkCertificate, checkHeader, checkHistory, followTrail, readGenesis } from './chain.mjs';
import { checkLeaves, checkOperation, checkState, checkWindow } from './proofs.mjs';
import { knownOf, operationFacts, readLeaf, windowFacts } from './facts.mjs';
import { checkBlocks, checkNames, checkPerson } from './additions.mjs';
import { makeLimits, makeWords } from './words.mjs';
import { Refused, demand } from './refuse.mjs';

const MAX_FILE_BYTES = 268435456;
const FORMAT = 'baolian-evidence';
const VERSIONS = [1, 2, 3, 4];

const KINDS = new Map([
  ['log_window', [LogWindowQuestion, LogWindowProofs]],
  ['operation', [OperationQuestion, OperationProofs]],
  ['state', [StateQuestion, StateProofs]],
]);

// Keys are written in ascending order whatever their order here.
function fileType(kind, number) {
  const word = (only) => constant(text(1, 64), only);
  const [question, proofs] = KINDS.get(kind);
  return struct('evidence', [
    ['format', word(FORMAT)],
    ['version', version(number)],
    ['question', struct('question', [['kind', word(kind)], ...question.fields])],
    ['proofs', proofs],
    ...Evidence.fields,
    ...(number >= 2 ? EvidenceAdditions.fields : []),
    ...(number >= 4 ? SignerProofs.fields : []),
  ]);
}

// Step 1. Returns the type by which the file was read, and its values.
export function readEvidence(bytes) {
  demand(bytes.length <= MAX_FILE_BYTES, 'the file is too large');
  const node = parseJson(decodeUtf8(bytes));
  demand(node instanceof Map, 'the file is not an object');
  const question = node.get('question');
  demand(question instanceof Map, 'the file has no question');
  const kind = question.get('kind');
  demand(KINDS.has(kind), 'the question is of no known kind');
  const number = u8.fromJson(node.get('version'), 'version');
  demand(VERSIONS.includes(number), `version ${number} of evidence files is not known`);
  const type = fileType(kind, number);
  const evidence = type.fromJson(node, 'evidence');
  demand(evidence.texts === number, `a file of version ${number} has texts of version ${evidence.texts}`);
  return { type, kind, evidence };
}

function demandEqual(type, made, given, what) {
  const shown = (value) => JSON.stringify(type.toJson(value));
  const common = Math.min(made.length, given.length);
  for (let i = 0; i < common; i += 1) demand(shown(made[i]) === shown(given[i]), `${what} ${i} differs from what the proofs give`);
  demand(made.length === given.length, `${given.length} ${what} items are given, the proofs give ${made.length}`);
}

// What the proofs show, and the facts that follow: steps 8 and 9 by kind. Each step is [name, function of the state s].
const PROOF_STEPS = {
  log_window: [
    ['the window of the log is complete and in order', (s) => {
      s.windowEntries = checkWindow(s.header, s.question, s.evidence.proofs.window);
    }],
    ['the operations are those that the entries name', (s) => {
      s.positions = checkLeaves(s.windowEntries, s.evidence.proofs.leaves);
    }],
  ],
  operation: [
    ['the operation is under the operations root', (s) => checkOperation(s.header, s.question, s.evidence.proofs)],
  ],
  state: [
    ['the value is under the state root', (s) => {
      checkState(s.header, s.question, s.evidence.proofs);
      s.value = s.evidence.proofs.value;
    }],
  ],
};

const MAKE_FACTS = {
  log_window: windowFacts,
  operation(s) {
    s.receipt = readLeaf(s.evidence.proofs.leaf, 'the operation').receipt;
    return operationFacts(s);
  },
  state: () => [],
};

export function makeFacts(s) {
  if (s.evidence.texts >= 4) s.known = knownOf(s);
  s.facts = MAKE_FACTS[s.kind](s);
  return s.facts;
}

const FILE_STEPS = [
  ['the file is an evidence file of a known version', (s) => {
    Object.assign(s, readEvidence(s.evidenceBytes));
    s.question = s.evidence.question;
    s.header = s.evidence.header;
    s.certified = s.evidence.certified_header ?? s.header;
    s.signers = s.evidence.certificate.signatures.length;
  }],
  ['the file is in canonical form', (s) => {
    demand(canonicalFile(s.type, s.evidence).equals(s.evidenceBytes), 'written again, the values give other bytes');
  }],
  ['the file is of the chain of this genesis', (s) => {
    s.genesis = readGenesis(s.genesisBytes);
    s.chainId = chainIdOf(s.genesis);
    demand(s.evidence.chain_id === s.chainId, `the file is of chain ${s.evidence.chain_id}, the genesis of ${s.chainId}`);
  }],
  ['the validators follow from the genesis', (s) => {
    s.record = followTrail(s.genesis, s.chainId, s.evidence.trail);
  }],
  ['the certified header is of this chain and epoch', (s) => checkHeader(s.certified, s.chainId, s.record)],
  ['the certificate has enough valid signatures', (s) => {
    checkCertificate(s.evidence.certificate, s.certified, s.chainId, s.record);
  }],
  ["the proof's header belongs to the certified history", (s) => checkHistory(s.evidence, s.chainId)],
];

// Since version 2, for files that have them.
const ADDED_STEPS = [
  ['the names are those of the state', (s) => checkNames(s), (s) => s.evidence.names],
  ['a bureau signed whose list this is', (s) => checkPerson(s), (s) => s.evidence.person],
  ['the members and questions are those of the chain', (s) => checkBlocks(s), (s) => s.evidence.blocks?.[0]],
];

const ANSWER_STEPS = [
  ['the facts are those of the proved operations', (s) => demandEqual(FactGroup, makeFacts(s), s.evidence.facts, 'facts')],
  ['the words are those of the facts', (s) => {
    demandEqual(Sentence, makeWords(s), s.evidence.words, 'words');
    demandEqual(Sentence, makeLimits(s), s.evidence.limits, 'limits');
  }],
];

// Returns {ok, checks: [{name, ok, problem}], words}. Never throws for any input.
export function verifyEvidence(evidenceBytes, genesisBytes) {
  const s = { evidenceBytes, genesisBytes };
  const checks = [];
  const run = ([name, step]) => {
    try {
      step(s);
      checks.push({ name, ok: true, problem: null });
      return true;
    } catch (error) {
      const problem = error instanceof Refused ? error.message : `internal error of the verifier: ${error.message}`;
      checks.push({ name, ok: false, problem, internal: !(error instanceof Refused) });
      return false;
    }
  };
  const isThere = ([, , part]) => (part(s) ?? null) !== null;
  const ok = FILE_STEPS.every(run) && PROOF_STEPS[s.kind].every(run) && ADDED_STEPS.filter(isThere).every(run) && ANSWER_STEPS.every(run);
  return { ok, checks, sentences: ok ? [...s.evidence.words, ...s.evidence.limits] : [], state: s };
}
