import assert from 'node:assert/strict';
import { test } from 'node:test';
import { language, Problem } from '../../src/core';
import { hasEnglishSentence } from '../../src/ui/english';
import { CAUSES, REMARKS } from '../../src/ui/messages';
import { nodeText } from '../../src/ui/node_text';
import { describeProblem } from '../../src/ui/problem_words';

test('the cause goes before the code, and the field before the fault of its number', () => {
  language.set('zh');
  const text = (code: string, message: string) => describeProblem(new Problem(code, message)).text;
  assert.match(text('already_exists', 'this code was scanned for another person; remove it'), /另一人名下.*不是我/);
  assert.match(text('not_authorized', 'line 1: the person is under 18: a guardian gives the consent'), /未满 18 岁/);
  assert.match(text('bad_argument', "'guardian': a resident number has 18 characters, this one has 14"), /^监护人/);
});

test('each cause gives its own Chinese sentence, with all its details', () => {
  language.set('zh');
  const wrong = [...CAUSES, ...REMARKS].flatMap((cause) => {
    const names = [...cause.pattern.matchAll(/\{(\w+)/g)].map(([, name]) => name);
    const filled = (text: string) => text.replace(/\{(\w+)(:number)?\}/g, (_, name) => `${names.indexOf(name) + 1},000.50`);
    const message = filled(cause.pattern).replaceAll('…', ' ');
    const text = REMARKS.includes(cause) ? nodeText(message) : describeProblem(new Problem('rejected', message)).text;
    const hasAll = names.every((name) => cause.zh.includes(`{${name}}`)) && !text.includes('0,000.50');
    return text === filled(cause.zh) && hasAll && !hasEnglishSentence(text) ? [] : [[cause.pattern, text]];
  });
  assert.deepEqual(wrong, []);
});

test('joined remarks are translated one by one, and an unknown one keeps its values', () => {
  const known = 'no bureau has confirmed the public settlement: 医保局（观察节点）: its node is not connected';
  language.set('zh');
  assert.equal(nodeText(known), '医保局未确认本次医保结算。医保局（观察节点）：其节点未连接。');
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
