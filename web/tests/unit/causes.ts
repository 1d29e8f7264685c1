import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { test } from 'node:test';
import { language, Problem } from '../../src/core';
import { CAUSES, describeProblem } from '../../src/ui/problem_words';

const sourcesIn = (folder: string): string[] =>
  readdirSync(folder, { withFileTypes: true }).flatMap((one) => {
    const path = `${folder}/${one.name}`;
    return one.isDirectory() ? sourcesIn(path) : /\.(cpp|def)$/.test(path) ? [readFileSync(path, 'utf8')] : [];
  });

test('each translated cause is a message of the node', () => {
  const literals = sourcesIn('src')
    .flatMap((source) => source.replace(/"\s*\n\s*"/g, '').match(/"(?:[^"\\\n]|\\.)*"/g) ?? [])
    .join('\n');
  assert.deepEqual(
    CAUSES.filter(([part]) => !literals.includes(part)),
    [],
  );
});

test('the cause goes before the code, and the field before the fault of its number', () => {
  language.set('zh');
  const text = (code: string, message: string) => describeProblem(new Problem(code, message)).text;
  assert.match(text('already_exists', 'this code was scanned for another person; remove it'), /另一人名下.*不是我/);
  assert.match(text('not_authorized', 'line 1: the person is under 18: a guardian gives the consent'), /未满 18 岁/);
  assert.match(text('bad_argument', "'guardian': a resident number has 18 characters, this one has 14"), /^监护人/);
});
