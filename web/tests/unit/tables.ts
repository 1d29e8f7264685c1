import assert from 'node:assert/strict';
import { test } from 'node:test';
import { askingAgain, doubtsIn, NO_CHOICES, noteInChinese, wayForAll } from '../../src/ui/table_doubts';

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

test('questions keep their quotes, and only they have one answer for all', () => {
  const rest = 'the table may mean something else than is read; sheet “hidden line 3”: a note that may matter (--rows sheet=use)';
  assert.equal(wayForAll(`nothing was sent (if none of this matters: --rows unread=ignore): ${rest}`)?.value, 'unread=ignore');
  assert.equal(wayForAll(`nothing was sent: ${rest}`), undefined);
  assert.match(noteInChinese(doubtsIn(rest)[0]?.text ?? ''), /^工作表 “hidden line 3”：[^a-z]+$/);
  assert.equal(askingAgain({ ...NO_CHOICES, rows: 'C=是,unread=ignore' }).rows, 'C=是');
});
