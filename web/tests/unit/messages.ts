import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { language, Problem } from '../../src/core';
import { hasEnglishSentence } from '../../src/ui/english';
import { CAUSES, MESSAGES, REMARKS } from '../../src/ui/messages';
import { nodeText } from '../../src/ui/node_text';
import { describeProblem, textOfCode } from '../../src/ui/problem_words';
import { withoutCommands } from '../../src/ui/without_commands';

const CODES = ['core/errc.def', 'node/runtime/base/api_codes.def', 'contracts/codes.def'].flatMap((file) =>
  [...readFileSync(`src/${file}`, 'utf8').matchAll(/^\w+\((\w+)/gm)].map(([, code = '']) => code),
);
const COMMAND = /baoliand? [a-z]|--[a-z]/;

test('each code has both texts once in each language, and each text has a code', () => {
  assert.equal(new Set(CODES).size, CODES.length);
  for (const messages of Object.values(MESSAGES)) {
    const complete = messages.filter(([, texts]) => texts.every(Boolean));
    assert.deepEqual(complete.map(([code]) => code).sort(), [...CODES].sort());
  }
  for (const [code, texts] of MESSAGES.zh) {
    for (const text of texts) assert.ok(/\p{Script=Han}.*。$/u.test(text) && !hasEnglishSentence(text), code);
  }
});

test('an error with a code gets the text of the catalogue', () => {
  language.set('zh');
  for (const code of [...CODES, 'of_a_newer_node']) {
    assert.equal(describeProblem(new Problem(code, 'nobody has translated this')).text, textOfCode(code));
    assert.equal(nodeText('nobody has translated this', code), textOfCode(code));
  }
  assert.equal(textOfCode('consent_revoked'), '该授权已撤回。如有需要，请被保险人重新签授权书。');
  language.set('en');
  assert.equal(describeProblem(new Problem('consent_revoked')).text, 'The consent was revoked. Ask the person for a new one.');
  assert.equal(textOfCode('vault_corrupt'), 'A file of the vault is damaged. Restore it from the backup.');
});

test('a page leaves out the clause with a command or a flag, and keeps the cause', () => {
  for (const [message = '', shown] of [
    ["the claim has no such case; 'baolian claim cases' lists them", 'the claim has no such case'],
    ["held after a correction: see 'baolian claim lower-payment'", 'held after a correction'],
    ['It is too high. Correct it, or confirm it with --above-bill (above_bill in a request).', 'It is too high. Correct it.'],
    ['a guardian consents (baolian consent give --guardian) at the counter', 'a guardian consents at the counter'],
    ['line 4 has a title; if it changes nothing: --rows use=4', 'line 4 has a title'],
    ['Run `baoliand --reindex`. Then wait.', 'Then wait.'],
    ['该人员已登记死亡；如登记有误，请用 baolian policy enrol --again 单独投保。', '该人员已登记死亡。'],
    ['a--b.csv: line 2: -3.00 is negative', 'a--b.csv: line 2: -3.00 is negative'],
  ]) {
    assert.equal(withoutCommands(message), shown);
  }
});

test('no error names a command or a flag, in either language', () => {
  const ownTexts = [...CAUSES, ...REMARKS].flatMap(({ zh, en }) => [zh, en]);
  assert.deepEqual(
    [...ownTexts, ...MESSAGES.zh.flat(2)].filter((text) => COMMAND.test(text ?? '')),
    [],
  );
  const errors = [
    ...MESSAGES.en.map(([code, [happened, advice]]) => new Problem(code, happened, advice)),
    ...['input', 'login_is_profile', ...CODES].map(
      (code) => new Problem(code, 'give it with --paid=3', 'see `baolian task list`'),
    ),
  ];
  for (const chosen of ['zh', 'en'] as const) {
    language.set(chosen);
    for (const error of errors) {
      const { text, detail, original } = describeProblem(error);
      assert.ok(text, error.code);
      assert.doesNotMatch([text, detail, original, nodeText(error.message, error.code)].join(' '), COMMAND);
    }
  }
});

test('a remark keeps its warning without the command', () => {
  language.set('en');
  assert.equal(
    nodeText("reversed (do not collect twice: 'baolian counter show' says what is to be paid or paid back for it)"),
    'reversed (do not collect twice: the page of that stay says what is to be paid or paid back)',
  );
});
