// node verify.mjs EVIDENCE GENESIS [--json]
//
// Verifies one evidence file with nothing but a genesis file that you trust. Exit: 0 it holds, 5 it does not verify, 2 wrong usage.

import { readFileSync } from 'node:fs';
import { isAnswer, verifyAnswer } from './answer.mjs';
import { canonicalFile } from './codec.mjs';
import { readEvidence, verifyEvidence } from './evidence.mjs';
import { checkOpened, readOpened } from './opened.mjs';

const EXIT_OK = 0;
const EXIT_USAGE = 2;
const EXIT_INVALID = 5;

function readOrNull(path) {
  try {
    return readFileSync(path);
  } catch (error) {
    process.stdout.write(`FAIL ${path} cannot be read: ${error.code ?? error.message}\n`);
    return null;
  }
}

const MARK = Buffer.from([0xef, 0xbb, 0xbf]);
const withoutMark = (bytes) => (bytes.subarray(0, 3).equals(MARK) ? bytes.subarray(3) : bytes);

// An editor or a mail program may have saved the file with other line ends or spaces. Its values, written as a node writes them, must hold.
function verifyValues(file, genesis) {
  const first = verifyEvidence(file, genesis);
  if (first.ok) return first;
  try {
    const { type, evidence } = readEvidence(withoutMark(file));
    const second = verifyEvidence(canonicalFile(type, evidence), genesis);
    if (second.ok) return second;
  } catch {
    // The first answer names what is wrong.
  }
  return first;
}

function verifyFile(file, genesis) {
  const content = withoutMark(file).toString('utf8');
  if (isAnswer(content)) return verifyAnswer(content, genesis);
  let opened = null;
  try {
    opened = readOpened(content);
  } catch {
    // Not a file of that format: the verifier of evidence says what is wrong.
  }
  if (opened === null) return verifyValues(file, genesis);
  const result = verifyValues(opened.evidence, genesis);
  return result.ok ? checkOpened(opened, result) : result;
}

// Details come from an untrusted file: no control characters, no screenfuls.
function oneLine(problem) {
  const safe = problem.replace(/[\p{Cc}\p{Cf}\u2028\u2029]/gu, '?');
  return safe.length > 300 ? `${safe.slice(0, 300)}...` : safe;
}

function printText(result) {
  for (const check of result.checks) {
    process.stdout.write(check.ok ? `ok   ${check.name}\n` : `FAIL ${check.name}: ${oneLine(check.problem)}\n`);
  }
}

function printJson(result) {
  const checks = result.checks.map(({ name, ok, problem }) => ({ name, ok, problem: problem === null ? null : oneLine(problem) }));
  process.stdout.write(`${JSON.stringify({ ok: result.ok, checks, sentences: result.sentences }, null, 1)}\n`);
}

function main(args) {
  const paths = args.filter((arg) => !arg.startsWith('--'));
  const options = args.filter((arg) => arg.startsWith('--'));
  if (paths.length !== 2 || options.some((option) => option !== '--json')) {
    process.stderr.write('usage: node verify.mjs EVIDENCE GENESIS [--json]\n');
    return EXIT_USAGE;
  }
  const [evidence, genesis] = paths.map(readOrNull);
  if (evidence === null || genesis === null) return EXIT_USAGE;
  const result = verifyFile(evidence, withoutMark(genesis));
  (options.length > 0 ? printJson : printText)(result);
  return result.ok ? EXIT_OK : EXIT_INVALID;
}

process.exitCode = main(process.argv.slice(2));
