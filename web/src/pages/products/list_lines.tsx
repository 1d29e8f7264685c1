// The lines of a list that the node has read, with a tab for each result.

import { useState } from 'preact/hooks';
import { count } from '../../core';
import { type Column, Table, Tabs } from '../../ui';
import { importWords as words } from './import_words';

type Props<State extends string, Line> = {
  lines: Line[];
  /** In the order of the tabs. */
  names: Readonly<Record<State, string>>;
  tones: Partial<Record<State, string>>;
  /** They follow the line's number and its result. */
  columns: Column<Line>[];
};

/** `row` is a line that names no person. */
const ROW_CLASSES: Record<string, string> = { refused: 'refused', row: 'soft' };

export function ListLines<State extends string, Line extends { line: number; state: State }>({
  lines,
  names,
  tones,
  columns,
}: Props<State, Line>) {
  const [chosen, choose] = useState('');
  const of = (state: string) => lines.filter((line) => !state || line.state === state);
  // Recording can empty the chosen tab.
  const shown = of(chosen).length ? chosen : '';
  const tabs = [['', words.allLines] as const, ...Object.entries<string>(names).filter(([state]) => of(state).length)];
  return (
    <>
      <Tabs
        value={shown}
        onChange={choose}
        options={tabs.map(([state, text]) => [state, `${text} ${count(of(state).length)}`])}
      />
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it */}
      <section class="list-lines" tabIndex={0} aria-label={words.allLines}>
        <Table
          key={shown}
          rows={of(shown)}
          rowKey={(line) => line.line}
          rowClass={({ state }) => ROW_CLASSES[state] ?? ''}
          empty={words.noLines}
          columns={[
            { title: words.line, class: 'num soft', cell: (line) => line.line },
            { title: words.result, cell: ({ state }) => <span class={`chip ${tones[state] ?? ''}`}>{names[state]}</span> },
            ...columns,
          ]}
        />
      </section>
    </>
  );
}
