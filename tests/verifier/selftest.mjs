// node selftest.mjs DIRECTORY
//   Verifies every evidence file in DIRECTORY (all its *.json but genesis.json) with that genesis, then demands that changed files fail:
//   single flipped bits, structured forgeries, other texts.
// node selftest.mjs --document PAGE...
//   Does the same with a generated chain that has all kinds of questions and operations, and checks the document's examples and tables.
//
// The last line is `N passed, N failed`; exit 1 if anything failed.

import { execFileSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { fileURLToPath } from 'node:url';
import { join } from 'node:path';
import { readEvidence, verifyEvidence } from './evidence.mjs';
import { readGenesis } from './chain.mjs';
import { canonicalFile, decode, hexToBytes } from './codec.mjs';
import { digest, isValidSignature, selectSuite, ZERO_HASH } from './crypto.mjs';
import { stateRoot } from './merkle.mjs';
import { leafFacts, readLeaf } from './facts.mjs';
import { Refused } from './refuse.mjs';
import { Genesis, OperationLeaf } from './schemas.mjs';
import { FORGERIES, GENESIS_FORGERIES, GENESIS_MISTAKES, TEXT_FORGERIES } from './forge.mjs';
import { remake, reword } from './remake.mjs';
import { randomOf } from './samples.mjs';
import { attributed } from './signers.mjs';
import { asVersion, genesisFile, makeAdditions, makeBadLeaves, makeChain, makeEvidence, makeHostile } from './synthetic.mjs';
import { runTables, runVectors } from './vectors.mjs';

const SEED = 20261122;
const FLIPS_GIVEN = 300;
const FLIPS_SYNTHETIC = 60;
const SHAPES = 200;
const VERIFY = fileURLToPath(new URL('./verify.mjs', import.meta.url));

const total = { passed: 0, failed: 0 };

function count(passed, what) {
  total[passed ? 'passed' : 'failed'] += 1;
  if (!passed) console.log(`FAIL ${what}`);
}

function section(name, run) {
  const before = { ...total };
  run();
  console.log(`${name}: ${total.passed - before.passed} passed, ${total.failed - before.failed} failed`);
}

const failure = (result) => result.checks.find((check) => !check.ok);

function expectOk(file, genesis, what) {
  const result = verifyEvidence(file, genesis);
  count(result.ok, `${what} does not verify: ${JSON.stringify(failure(result))}`);
}

// A refusal must be one of ours: an internal error of the verifier is a bug even where the file is wrong.
function expectRefused(file, genesis, what, step = '') {
  const result = verifyEvidence(file, genesis);
  const failed = failure(result);
  const right = !result.ok && !failed.internal && failed.name.startsWith(step);
  count(right, `${what}: ${result.ok ? 'verifies' : JSON.stringify(failed)}`);
}

function flipBits(file, genesis, name, flips) {
  const random = randomOf(SEED);
  for (let i = 0; i < flips; i += 1) {
    const changed = Buffer.from(file);
    const at = random.below(file.length);
    const bit = random.below(8);
    changed[at] ^= 1 << bit;
    expectRefused(changed, genesis, `${name}: bit ${bit} of byte ${at}`);
  }
}

function forge(file, genesisBytes, name) {
  const genesis = readGenesis(genesisBytes);
  const { kind } = readEvidence(file);
  for (const { name: what, step, mode, change } of FORGERIES[kind]) {
    const { type, evidence } = readEvidence(file);
    if (change(evidence, genesis) === false) continue;
    try {
      if (mode === 'remake') remake(evidence, genesis);
      if (mode === 'reword') reword(evidence, genesis);
    } catch {
      // What was changed does not even decode: the old texts stay.
    }
    const changed = canonicalFile(type, evidence);
    if (changed.equals(file)) continue;
    expectRefused(changed, genesisBytes, `${name}: ${what} (${mode})`, step);
  }
}

// With the forged genesis alone, and with an evidence file that says what the forged genesis would make it say.
function forgeGenesis(file, genesisBytes, name) {
  for (const [what, change] of GENESIS_FORGERIES) {
    const genesis = readGenesis(genesisBytes);
    change(genesis);
    const changed = canonicalFile(Genesis, genesis);
    expectRefused(file, changed, `${name}: genesis with ${what}`, 'the file is of the chain');
    const { type, evidence } = readEvidence(file);
    try {
      remake(evidence, genesis);
    } catch {
      continue;
    }
    const oldId = evidence.chain_id;
    const newId = evidence.words.map(({ en }) => en.match(/\(([0-9a-f]{64})\)/)).find((match) => match !== null)[1];
    const text = canonicalFile(type, evidence).toString('utf8').replaceAll(oldId, newId);
    expectRefused(Buffer.from(text), changed, `${name}: evidence for the genesis with ${what}`);
  }
}

function forgeText(file, genesis, name) {
  const text = file.toString('utf8');
  for (const [what, change] of TEXT_FORGERIES) {
    const changed = Buffer.from(change(text), 'utf8');
    if (!changed.equals(file)) expectRefused(changed, genesis, `${name}: ${what}`, 'the file is');
    if (what.startsWith('nested') || what.startsWith('half')) expectRefused(file, changed, `${name}: genesis that is ${what}`);
  }
  const overlong = Buffer.concat([file.subarray(0, 40), Buffer.from([0xc0, 0xaf]), file.subarray(40)]);
  expectRefused(overlong, genesis, `${name}: overlong UTF-8`);
  expectRefused(file, Buffer.from('{"a":1,"a":2}'), `${name}: genesis with a key twice`, 'the file is of the chain');
}

// Every value of the wrong shape, at seeded places: the file must be refused, and by a message, not by an exception.
function forgeShapes(file, genesis, name) {
  const random = randomOf(SEED + 1);
  const shapes = [null, true, '', 'zz', 0, -1, 1e300, [], {}, [null], { a: 1 }, '18446744073709551616'];
  for (let i = 0; i < SHAPES; i += 1) {
    const object = JSON.parse(file.toString('utf8'));
    let node = object;
    for (;;) {
      const keys = Object.keys(node);
      const key = keys[random.below(keys.length)];
      const inner = node[key];
      if (inner !== null && typeof inner === 'object' && Object.keys(inner).length > 0 && random.below(5) > 0) {
        node = inner;
        continue;
      }
      node[key] = shapes[random.below(shapes.length)];
      break;
    }
    const changed = Buffer.from(`${JSON.stringify(object, null, 1)}\n`);
    if (!changed.equals(file)) expectRefused(changed, genesis, `${name}: wrong shape ${i}`);
    expectRefused(file, changed, `${name}: evidence of wrong shape ${i} as a genesis`);
  }
}

// The program itself: exit codes and no stack traces.
function runProgram(args) {
  try {
    return { code: 0, out: execFileSync(process.execPath, [VERIFY, ...args], { stdio: 'pipe' }).toString() };
  } catch (error) {
    return { code: error.status, out: `${error.stdout}${error.stderr}` };
  }
}

function testProgram(evidence, genesis) {
  const cases = [
    [[evidence, genesis], 0], [[evidence, genesis, '--json'], 0], [[genesis, genesis], 5], [[evidence, evidence], 5],
    [[genesis, genesis, '--json'], 5], [[evidence], 2], [[evidence, genesis, '--what'], 2], [['/nonexistent', genesis], 2], [['/', genesis], 2],
  ];
  for (const [args, code] of cases) {
    const result = runProgram(args);
    count(result.code === code && !/\n {4}at /.test(result.out), `verify.mjs ${args.join(' ')}: exit ${result.code} instead of ${code}`);
  }
  count(JSON.parse(runProgram([evidence, genesis, '--json']).out).ok === true, 'verify.mjs --json is no JSON');
  const directory = mkdtempSync(join(tmpdir(), 'verifier-'));
  const resaved = [evidence, genesis].map((path, i) => {
    const copy = join(directory, `${i}.json`);
    writeFileSync(copy, `\ufeff${readFileSync(path, 'utf8').replaceAll('\n', '\r\n')}\r\n`);
    return copy;
  });
  count(runProgram(resaved).code === 0, 'files that an editor saved again do not verify');
  rmSync(directory, { recursive: true });
}

function testSynthetic() {
  const chain = makeChain();
  const genesis = genesisFile(chain.genesis);
  const given = makeEvidence(chain);
  const all = [
    ...given, ...given.map(({ name, evidence }) => ({ name: `${name}, version 2`, evidence: asVersion(evidence, 2) })), ...makeAdditions(chain),
  ];
  const files = all.map(({ name, evidence }) => {
    remake(evidence, chain.genesis);
    return { name: `own chain, ${name}`, kind: evidence.question.kind, file: typedFile(evidence) };
  });
  section('own chain: files verify', () => files.forEach(({ file, name }) => expectOk(file, genesis, name)));
  section('own chain: hostile but well-signed files', () => {
    for (const { name, evidence, step } of makeHostile(chain)) {
      expectRefused(typedFile(remake(evidence, chain.genesis)), genesis, `own chain, ${name}`, step);
    }
    const emptyEnd = { siblings: ['11'.repeat(32), ZERO_HASH], other_leaf: null };
    count(isRefused(() => stateRoot('00', '11', emptyEnd)), 'state path that ends in an empty sibling');
    // H(00) begins with bit 0 (6e...): a leaf under bit 1 is off its path.
    const offPath = { siblings: ['11'.repeat(32)], other_leaf: { key_hash: 'ff'.repeat(32), value_hash: ZERO_HASH } };
    count(isRefused(() => stateRoot('00', null, offPath)), 'another leaf that is not on the path');
  });
  section('own chain: leaves that contradict themselves', () => {
    makeBadLeaves().forEach(([what, leaf]) => count(isRefused(() => readLeaf(leaf, 'leaf')), what));
  });
  section('own chain: mistakes in a genesis', () => testGenesis(chain.genesis));
  const some = files.filter(({ kind }, i) => kind !== 'operation' || i % 9 === 0 || i % 9 === 1);
  section('own chain: structured forgeries', () => some.forEach(({ file, name }) => forge(file, genesis, name)));
  section('own chain: forged genesis', () => forgeGenesis(files[given.length - 1].file, genesis, files[given.length - 1].name));
  section('own chain: flipped bits', () => some.forEach(({ file, name }) => flipBits(file, genesis, name, FLIPS_SYNTHETIC)));
}

// leaves.txt: operations of a real chain from the decision of a claim to its end, each with the facts that the node's program gives.
// A fact of a line belongs to that line alone: asked for one line, the others are left out.
function testLeaves(file, fewest, form) {
  const blocks = readFileSync(new URL(file, import.meta.url), 'utf8').split('leaf\t').slice(1).map((block) => block.replace(/\n$/, '').split('\n'));
  const asText = ({ name, value, label, by }) => [label, name, value, by].join('\t');
  for (const [hex, ...rows] of blocks) {
    const read = readLeaf(decode(OperationLeaf, hexToBytes(hex)), 'leaf', form);
    const wanted = rows.map((row) => row.split('\t').slice(1));
    const textOf = (chosen) => chosen.map(([, ...fact]) => fact.join('\t')).join('\n');
    const what = `facts of ${read.kind.name} ${hex.slice(0, 8)}`;
    count(leafFacts(read, null).map(asText).join('\n') === textOf(wanted), what);
    const lines = new Set(wanted.map(([line]) => line).filter((line) => line !== '-'));
    for (const line of [...lines].slice(0, 5)) {
      const own = wanted.filter(([at]) => at === '-' || at === line);
      count(leafFacts(read, Number(line)).map(asText).join('\n') === textOf(own), `${what}, line ${line}`);
    }
  }
  count(blocks.length >= fewest, `${file} has few leaves`);
}

function testStatedAsker() {
  const values = { operation: 'records.read', reader: 'a', mode: 'automatic', trigger: 'audit', asked_by: 'stated' };
  const facts = Object.entries(values).map(([name, value]) => ({ name, value, label: 'enforced', by: '' }));
  const read = { leaf: { tx_hash: 't', op_index: 1 }, operation: { cosignatures: [] } };
  const questions = [{ leaf: { tx_hash: 't', op_index: 0 }, reader: 'a', member: 'asking' }];
  const askers = (given) => attributed(given, read, { questions }).filter((one) => one.name === 'asked_by').map((one) => one.value).join();
  count(askers(facts) === 'stated', 'an access that states its member has no question');
  count(askers(facts.slice(0, -1)) === 'asking', 'another access has the member of its question');
}

function testAgreed() {
  const homes = { sender: 'a', own: 'a', other: 'b' };
  const members = { ofKey: (key) => homes[key] && { institution: homes[key] } };
  for (const [by, capacity, key, wanted] of [
    ['institution a and institution a', 'countersigner', 'own', 'stated institution a'],
    ['institution a and institution b', 'countersigner', 'other', 'agreed institution a and institution b'],
    ['sender and the bureau', 'countersigner', 'own', 'stated institution a'],
    ['sender and the bureau', 'countersigner', 'other', 'agreed institution a and institution b'],
    ['sender and attestor', 'attestor', 'unknown', 'stated unknown signers'],
    ['sender and the person', 'person', 'other', 'stated institution a and person key'],
  ]) {
    const read = { leaf: { sender: 'sender' }, operation: { cosignatures: [{ capacity, key }] } };
    const [fact] = attributed([{ name: 'giver', value: 'self', label: 'agreed', by }], read, { members, questions: [] });
    count(`${fact.label} ${fact.by}` === wanted, `${by}, signed by ${key}`);
  }
}

function testGenesis(genesis) {
  const { nodes } = genesis.institutions[1];
  nodes[1].address = '[::1]:65535';
  nodes[0].address = 'h:1';
  count(!isRefused(() => readGenesis(genesisFile(genesis))), 'a genesis without mistake');
  const zeros = '00'.repeat(32);
  const third = {
    ...genesis, version: 2, epoch: { ...genesis.epoch, protocol_version: 3 }, subject_id_scheme: 1, subject_key_checks: [],
    invoice_tag_check: zeros, day_tag_check: zeros, evaluators: Array(3).fill(genesis.institutions[0].id),
  };
  count(!isRefused(() => readGenesis(genesisFile(third))), 'a genesis with evaluators');
  for (const field of ['version', 'epoch', 'subject_id_scheme', 'subject_key_checks']) {
    count(isRefused(() => readGenesis(genesisFile({ ...third, [field]: genesis[field] }))), `evaluators and the old ${field}`);
  }
  GENESIS_MISTAKES.forEach(([number, change], i) => {
    const changed = structuredClone(genesis);
    change(changed);
    const file = genesisFile(changed);
    count(isRefused(() => readGenesis(file)), `mistake ${i} of a genesis, rule ${number}`);
  });
  const text = genesisFile(genesis).toString('utf8');
  for (const [what, changed] of [
    ['a byte order mark', `\ufeff${text}`],
    ['-0', text.replace('"subject_id_scheme": 0', '"subject_id_scheme": -0')],
    ['0.0', text.replace('"subject_id_scheme": 0', '"subject_id_scheme": 0.0')],
    ['a key twice', text.replace('"currency"', '"currency": "USD", "currency"')],
  ]) {
    count(changed !== text && isRefused(() => readGenesis(Buffer.from(changed))), `genesis with ${what}`);
  }
}

function isRefused(action) {
  try {
    action();
    return false;
  } catch (error) {
    return error instanceof Refused;
  }
}

// readEvidence knows the type of a file by its kind; a first writing with any JSON suffices to learn it.
function typedFile(evidence) {
  const plain = JSON.stringify(evidence, (key, value) => (typeof value === 'bigint' ? value.toString() : value));
  const { type } = readEvidence(Buffer.from(plain));
  return canonicalFile(type, evidence);
}

function testDirectory(directory) {
  const genesisPath = join(directory, 'genesis.json');
  const genesis = readFileSync(genesisPath);
  const names = readdirSync(directory).filter((name) => name.endsWith('.json') && name !== 'genesis.json').sort();
  for (const name of names) {
    const file = readFileSync(join(directory, name));
    section(`${name}: verifies`, () => expectOk(file, genesis, name));
    section(`${name}: flipped bits`, () => flipBits(file, genesis, name, FLIPS_GIVEN));
    section(`${name}: structured forgeries`, () => forge(file, genesis, name));
    section(`${name}: forged genesis`, () => forgeGenesis(file, genesis, name));
    section(`${name}: other texts`, () => forgeText(file, genesis, name));
    section(`${name}: wrong shapes`, () => forgeShapes(file, genesis, name));
  }
  if (names.length > 0) section('the program', () => testProgram(join(directory, names[0]), genesisPath));
  count(names.length > 0, 'no evidence file in the directory');
}

// The node's verifier gets the same list.
function testSm() {
  selectSuite({ hash_algorithm: 2, signature_algorithm: 3 });
  count(digest('abc') === '66c7f0f462eeedd9d1f2d46bdc10e4e24167c4875cf2f7a2297da02b8f4ba8e0', 'SM3 of abc');
  for (const line of readFileSync(new URL('../golden/sm/signatures.txt', import.meta.url), 'utf8').trim().split('\n')) {
    const [verdict, key, signature, ...about] = line.split(' ');
    count(isValidSignature(key, Buffer.from('message digest'), signature) === (verdict === 'valid'), about.join(' '));
  }
}

function testDocument(document) {
  testSynthetic();
  section('facts of decided, paid and swept claims', () => testLeaves('leaves.txt', 21));
  section('facts of protocol version 3', () => testLeaves('leaves3.txt', 10, { texts: 3, offset: 480, protocol: 3 }));
  section('facts of corrections and accounts', () => testLeaves('leaves_settlement.txt', 10, { texts: 3, offset: 480, protocol: 3 }));
  section('facts of reopened claims', () => testLeaves('leaves_reopening.txt', 4, { texts: 3, offset: 480, protocol: 4 }));
  section('facts of exports', () => testLeaves('leaves_export.txt', 4, { texts: 4, offset: 480, protocol: 4 }));
  section('facts of emergencies and erasures', () => testLeaves('leaves_erasure.txt', 7, { texts: 4, offset: 480, protocol: 4 }));
  section('facts of products and policies', () => testLeaves('leaves_policies.txt', 10, { texts: 3, offset: 480, protocol: 3 }));
  section('agreed needs two institutions', testAgreed);
  section('for whom a program reads', testStatedAsker);
  section('examples of formats.md', () => runVectors(document).forEach(([name, ok]) => count(ok, `example ${name}`)));
  section('tables of formats.md', () => runTables(document).forEach(([name, ok]) => count(ok, `table ${name}`)));
  section('SM2 and SM3', testSm);
}

const [first, ...pages] = process.argv.slice(2);
const ofDocument = first === '--document';
if (first === undefined || ofDocument !== pages.length > 0) {
  process.stderr.write('usage: node selftest.mjs DIRECTORY | --document PAGE...\n');
  process.exitCode = 2;
} else {
  if (ofDocument) testDocument(pages.map((page) => readFileSync(page, 'utf8')).join(''));
  else testDirectory(first);
  console.log(`${total.passed} passed, ${total.failed} failed`);
  process.exitCode = total.failed === 0 ? 0 : 1;
}
