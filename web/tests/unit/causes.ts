import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { test } from 'node:test';
import { language, Problem } from '../../src/core';
import { hasEnglishSentence } from '../../src/ui/chinese/phrases';
import { REMARKS } from '../../src/ui/chinese/remarks';
import { nodeText } from '../../src/ui/node_text';
import { ALL_CAUSES, describeProblem } from '../../src/ui/problem_words';

const sourcesIn = (folder: string): string[] =>
  readdirSync(folder, { withFileTypes: true }).flatMap((one) => {
    const path = `${folder}/${one.name}`;
    return one.isDirectory() ? sourcesIn(path) : /\.(cpp|def|h)$/.test(path) ? [readFileSync(path, 'utf8')] : [];
  });

test('each translated cause is a message of the node', () => {
  const literals = sourcesIn('src')
    .flatMap((source) => source.replace(/"\s*\n\s*"/g, '').match(/"(?:[^"\\\n]|\\.)*"/g) ?? [])
    .join('\n');
  assert.deepEqual(
    [...ALL_CAUSES, ...REMARKS].filter(([part]) => part.split(/\{\}|…/).some((piece) => !literals.includes(piece.trim()))),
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

test('each phrase gives its own Chinese sentence, with all its values', () => {
  language.set('zh');
  for (const [part, zh] of [...ALL_CAUSES, ...REMARKS]) {
    let values = 0;
    const message = part.replaceAll('…', ' ').replaceAll('{}', () => `${++values},000.50`);
    const isRemark = REMARKS.some(([one]) => one === part);
    const text = isRemark ? nodeText(message) : describeProblem(new Problem('rejected', message)).text;
    assert.equal(text, zh.replace(/\$(\d)/g, '$1,000.50'), part);
    assert.equal(text.split(',000.50').length - 1, values, part);
    assert.ok(!hasEnglishSentence(text), part);
  }
});

test('joined remarks are translated one by one, and an unknown one keeps its values', () => {
  const known = 'no bureau has confirmed the public settlement: 医保局（观察节点）: its node is not connected';
  language.set('zh');
  assert.equal(nodeText(known), '医保部门未确认本次医保结算。医保局（观察节点）：其节点未连接。');
  assert.match(
    nodeText(`${known}; 甲保险 wants 1,200.50 back by 2027-03-01; the earlier bill of this stay is reversed`),
    /未连接。[^a-z]*英文原文[^a-z]*甲保险、1,200.50、2027-03-01）。原账单已冲红。$/,
  );
  assert.equal(
    nodeText('entry 3 (Claim) and 2 more: no bill of its stay, since a credit note cancels it'),
    '条目 3 Claim 及另外 2 处：未计入账单：已被红字票据冲销。',
  );
  language.set('en');
  assert.equal(nodeText(known), known);
});

test('an unknown error keeps its place, its values and its original', () => {
  language.set('zh');
  const message = "bills.csv: line 7: total: the person's share of -12.30 isn't what 'paid' says";
  const { detail, original } = describeProblem(new Problem('bad_amount', message, 'correct it'));
  assert.equal(detail, '涉及：bills.csv、第 7 行、total、-12.30、paid');
  assert.equal(original, `${message} (bad_amount). Correct it.`);
});

test('a fault of a product file says what is wrong, and where', () => {
  language.set('zh');
  assert.match(nodeText('product: liability 2: its limit is above the total limit'), /^责任限额不能高于总限额.*责任 2/);
  assert.match(nodeText('liabilities[0].limit is missing'), /^缺少.*liabilities\[0\]\.limit/);
});
