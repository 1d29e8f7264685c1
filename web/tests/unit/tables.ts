import assert from 'node:assert/strict';
import { test } from 'node:test';
import { errorInChinese } from '../../src/pages/lab/file_errors';
import { doubtsIn, noteInChinese } from '../../src/ui/table_doubts';

test('each doubt about a table has its ways on, and Chinese words', () => {
  const doubts = doubtsIn(
    [
      'nothing was sent: the table may mean something else than is read',
      'sheet 1 甲 and sheet 2 乙: both have such a table (read one at a time: --sheet 1 or --sheet 2)',
      'lines 6, 8: below the title in line 4 (--rows ignore=6-8, or if the title changes nothing: --rows use=4)',
      'column C 状态 has a status in line 3 (to take only the rows with one text: --rows C=TEXT)',
      'column D 某日 has a day in line 2 (to use it: --columns from=D or to=D). To leave the columns out: --columns ignore=C,ignore=D',
    ].join('; '),
  );
  assert.deepEqual(
    doubts.map(({ ways }) => ways.map(({ value }) => value).join(' ')),
    ['1 2', 'ignore=6-8 use=4', 'ignore=C', 'from=D to=D ignore=D'],
  );
  for (const { text } of doubts) assert.doesNotMatch(noteInChinese(text), /[a-z]/);
  assert.deepEqual(doubtsIn('the list names no person'), []);
});

test('quoted cells stay as they are', () => {
  assert.match(noteInChinese('sheet “hidden line 3”: hidden'), /^工作表 “hidden line 3”：[^a-z]+$/);
});

test("errors about the laboratory's file are Chinese, and keep their places", () => {
  assert.match(
    errorInChinese('of 200 lines, 3 are unreadable and 9 are of another year; the limit is 1 %. Begin with line 7: total'),
    /^文件共 200 行，其中 3 行无法读取，9 行.*第 7 行开始核对。$/,
  );
  assert.match(
    errorInChinese(
      'the table may mean something else than is read; line 5: a masked number in column A (--rows ignore=5)' +
        "\nThe node's administrator writes such choices into 2025.choices.json, as in {}.",
    ),
    /^第 5 行：A 列 的号码已脱敏[^a-z]*2025.choices.json 中设置。$/,
  );
  assert.doesNotMatch(errorInChinese('something new'), /[a-z]/);
});
