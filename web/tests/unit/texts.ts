import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { test } from 'node:test';
import {
  amount,
  config,
  csvText,
  dayTime,
  language,
  money,
  Problem,
  parseAmount,
  readBase64,
  readTextFile,
  startOfDay,
} from '../../src/core';
import { ruleName, ruleWords } from '../../src/pages/flags/words';
import { describeProblem } from '../../src/ui/problem_words';

Object.assign(config, { currency: 'CNY', minor_digits: 2, utc_offset_minutes: 480 });

test('sums are shown exactly', () => {
  assert.deepEqual([0, 5, -228000, Number.MAX_SAFE_INTEGER].map(amount), ['0.00', '0.05', '−2,280.00', '90,071,992,547,409.91']);
  language.set('zh');
  assert.equal(money(5943000), '59,430.00 元');
  language.set('en');
  assert.equal(money(5943000), 'CNY 59,430.00');
});

test('typed sums are read exactly or refused', () => {
  for (const typed of ['1234.1', ' 1,234.10 ', '￥１，２３４。１', '1234.10 元']) assert.equal(parseAmount(typed), 123410, typed);
  for (const typed of ['', '-1', '1.234', '12,34', '1e3', '9'.repeat(17)]) assert.equal(parseAmount(typed), null, typed);
});

test("days are those of the chain's time zone", () => {
  const midnight = Date.parse('2026-12-31T16:00:00Z');
  assert.equal(startOfDay('2027-01-01'), midnight);
  assert.deepEqual([midnight - 1, midnight, 2 ** 64].map(dayTime), ['2026-12-31 23:59', '2027-01-01 00:00', '9999-12-31 23:59']);
});

test('a file has the same text in every ordinary encoding', async () => {
  const read = (bytes: Uint8Array) =>
    readTextFile({ name: 'x', size: bytes.length, arrayBuffer: async () => Uint8Array.from(bytes).buffer });
  const variants = ['保链,1\r\n', '\uFEFF保链,1\n'].flatMap((text) => [
    Buffer.from(text),
    Buffer.from(text, 'utf16le'),
    Buffer.from(text, 'utf16le').swap16(),
  ]);
  const gb18030 = Buffer.from('b1a3c1b42c310d', 'hex');
  for (const bytes of [...variants, gb18030]) assert.equal(await read(bytes), '保链,1\n', bytes.toString('hex'));
  await assert.rejects(read(Buffer.from('504b0304140000000800', 'hex')), { code: 'file_not_text' });
  await assert.rejects(read(Buffer.alloc(17 << 20)), { code: 'file_too_large' });
});

test('a file keeps its bytes in base64', async () => {
  const bytes = Uint8Array.from({ length: 20_000 }, (_, index) => index * 7);
  const file = { name: 'x', size: bytes.length, arrayBuffer: async () => bytes.buffer };
  assert.equal(await readBase64(file, 1), Buffer.from(bytes).toString('base64'));
});

test('a cell of a CSV file stays text', () => {
  assert.equal(csvText([['=1+1', '-2.50', 'a,"b"', '-2+3']]), `\uFEFF'=1+1,-2.50,"a,""b""",'-2+3\r\n`);
});

test("an error of the node has a sentence in the user's language", () => {
  const problem = new Problem('not_found', 'no such claim here', 'check the id', 404);
  language.set('en');
  assert.deepEqual(describeProblem(problem), { text: 'No such claim here.', detail: 'Check the id.' });
  language.set('zh');
  assert.match(describeProblem(problem).text, /^查无此理赔/);
  assert.equal(describeProblem(problem).original, 'no such claim here (not_found).');
  assert.match(describeProblem(new Problem('not_found', 'it is not there')).text, /^未找到/);
  assert.match(describeProblem(new Problem('of_a_newer_node')).text, /^节点未受理/);
});

test('each default risk rule has a name, and an own rule is marked as one', () => {
  const { rules } = JSON.parse(readFileSync('examples/risk/default.json', 'utf8'));
  assert.deepEqual(Object.keys(ruleWords), [...rules.map(({ id }: { id: string }) => id), 'sample', 'emergency']);
  language.set('en');
  assert.deepEqual(['at-night', 'oxygen'].map(ruleName), ['Many records opened at night', 'Own rule “oxygen”']);
});

const PRIVATE_WORDS =
  /\b(let go|open amounts?|open after|open points?|sharers?|evaluators?|liabilit(y|ies)|(?<!baolian )members?)\b|假名|未结事项|医保经办机构|医保结算后余额|成员/i;

/** The strings of a source file that are prose, without the values in them. A name of the API is one word in lower case. */
const proseOf = (source: string) =>
  (source.replace(/^\s*(\/\/|\/?\*|import ).*/gm, '').match(/'(\\.|[^'\n])*'|"(\\.|[^"\n])*"|`[^`]*`/g) ?? [])
    .map((text) => text.slice(1, -1).replace(/\$\{[^}]*\}/g, ''))
    .filter((text) => /\p{sc=Han}|^[A-Z]| /u.test(text));

test("the texts use the trade's words, and name no flag", () => {
  // The others repeat or translate sentences of evidence files and of the node.
  const isOwn = (file: string) => !/^(verify|worker)\/|simulation_warnings/.test(file);
  const texts = readdirSync('web/src', { recursive: true, encoding: 'utf8' })
    .filter((file) => /\.tsx?$/.test(file) && isOwn(file))
    .flatMap((file) => proseOf(readFileSync(`web/src/${file}`, 'utf8')).map((text) => ({ file, text })));
  assert.ok(texts.length > 4000, `${texts.length} texts`);
  assert.deepEqual(
    texts.filter(({ text }) => PRIVATE_WORDS.test(text) || /baolian [a-z -]+ --/.test(text)),
    [],
  );
});
