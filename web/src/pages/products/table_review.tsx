// For pages that send a table again when the user has said how to read it.

import { useLayoutEffect, useState } from 'preact/hooks';
import { defineWords, type Problem } from '../../core';
import { type Choices, Form, NodeText, noteInChinese, TableChoices } from '../../ui';

const words = defineWords({ again: ['按此设置重新读取', 'Read the table again'] });

type Props = { value: Choices; onChange: (value: Choices) => void; problem?: Problem | null; meanings: Record<string, string> };

export function TableReview({ value, onChange, ...about }: Props) {
  const [typed, setTyped] = useState(value);
  useLayoutEffect(() => setTyped(value), [value]);
  return (
    <Form onSubmit={() => onChange(typed)}>
      <TableChoices value={typed} onChange={setTyped} onAnswer={onChange} {...about} />
      {typed !== value && (
        <button type="submit" class="button">
          {words.again}
        </button>
      )}
    </Form>
  );
}

/** The names of the meanings are English, and the headings say the same. */
export const inChinese = (note: string) =>
  (note.includes('columns used') ? withQuotedTitles(note) : note).split('; ').map(noteInChinese).join('；');

/** The titles of columns are the user's text, in any language. */
function withQuotedTitles(note: string) {
  return note
    .replace(/ \([a-z_]+\)/g, '')
    .replace(/([:,] [A-Z]{1,3}) ([^;“]+?)(?=, [A-Z]{1,3}\b|;|$)/g, '$1“$2”')
    .replaceAll('”, ', '”、');
}

export const TableNotes = ({ notes }: { notes: readonly string[] }) => (
  <>
    {notes.map((note) => (
      <p class="small soft">
        <NodeText of={note} zh={inChinese(note)} />
      </p>
    ))}
  </>
);
