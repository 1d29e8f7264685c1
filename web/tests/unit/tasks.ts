import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { test } from 'node:test';
import { factWords, sentenceWords } from '../../src/ui/fact_words';
import { acceptWords, choiceWords, heldWords, kindAdvice, kindWords } from '../../src/ui/task_words';

const sources = ['src/node', 'src/formats/input/lists'].flatMap((folder) =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((path) => /\.(cpp|h)$/.test(path))
    .map((path) => readFileSync(`${folder}/${path}`, 'utf8')),
);
const ofTasks = sources.filter((text) => /\b(StaffTask|TaskFact|TaskKind|ClaimCase)\b/.test(text)).join('\n');

/** How the node writes the name of a kind or of a fact. */
const NAMES = [
  /\.kind = "(\w+)"/g,
  /\{\.name = "(\w+)",\s+\.(?:text|fen|at_ms|summary)\b/g,
  /facts\.push_back\(\s*\{"(\w+)",/g,
  /\{"(\w+)", "", /g,
  /\badd(?:_amount)?\((?:[\w.:() ]+, )*"(\w+)",/g,
  /\{"(\w+)",\s+"[A-Z][a-z]* /g,
];

test('each kind of task and each fact of the node has its texts', () => {
  const names = new Set(NAMES.flatMap((pattern) => [...ofTasks.matchAll(pattern)].map(([, name = '']) => name)));
  assert.ok(names.size > 70, `only ${names.size} names were found`);
  const isNamed = (name: string) => name.endsWith('_zh') || [kindWords, factWords, sentenceWords].some((words) => name in words);
  assert.deepEqual(
    [...names].filter((name) => !isNamed(name)),
    [],
  );
  assert.deepEqual(Object.keys(kindAdvice).sort(), Object.keys(kindWords).sort());
});

test('each text of a kind, fact or choice is for a name of the node', () => {
  const all = sources.join('\n');
  const names = [kindWords, acceptWords, factWords, sentenceWords, choiceWords, heldWords].flatMap((words) => Object.keys(words));
  const ofConsole = ['fault', 'deadline'];
  assert.deepEqual(
    names.filter((name) => !ofConsole.includes(name) && !all.includes(`"${name}"`)),
    [],
  );
});
