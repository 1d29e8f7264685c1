// An answer as a chart above its table. The node draws the chart, so the screen and the saved file are the same.

import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { api, count, download, language, shortId, useLoad } from '../../core';
import { Checkbox, common, Loaded, Panel, Select, Table } from '../../ui';
import { type Shown, textOf } from './parts';
import { words } from './words';

type Counts = NonNullable<Shown['table']>;
/** The key of a cell by its dimension. A dimension without one is summed. */
type Selection = Record<string, string>;

/** A row for each cell of the first dimension, and the standard deviation of such a sum. */
function sumsOf({ axes: [first, ...further], counts, deviation_hundredths }: Counts, selection: Selection) {
  const isSelected = further.reduce<boolean[]>(
    (outer, { title, cells }) => outer.flatMap((is) => cells.map(({ key }) => is && key === (selection[title.key] || key))),
    [true],
  );
  const rows = (first?.cells ?? []).map((cell, row) => ({
    cell,
    persons: isSelected.reduce((sum, is, at) => sum + (is ? (counts[row * isSelected.length + at] ?? 0) : 0), 0),
  }));
  return { rows, title: first?.title, deviation: (Math.sqrt(isSelected.filter(Boolean).length) * deviation_hundredths) / 100 };
}

/** The page's security policy allows no image from memory, so the chart becomes part of the page. */
function Chart({ svg }: { svg: string }) {
  const box = useRef<HTMLDivElement>(null);
  useLayoutEffect(
    () => box.current?.replaceChildren(new DOMParser().parseFromString(svg, 'image/svg+xml').documentElement),
    [svg],
  );
  // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it
  return <div ref={box} class="lab-chart" role="img" aria-label={words.chart} tabIndex={0} />;
}

export function Answer({ id, table }: { id: string; table: Counts }) {
  const [selection, setSelection] = useState<Selection>({});
  const [logarithmic, setLogarithmic] = useState(false);
  const select = Object.entries(selection)
    .flatMap(([name, key]) => (key ? `${name}=${key}` : []))
    .join();
  const query = { language: language.value, select, logarithmic: logarithmic ? 1 : 0 } as const;
  const files = useLoad(() => api.get('/v1/lab/questions/{id}', { path: { id }, query }), [id, ...Object.values(query)]);
  const { rows, title, deviation } = useMemo(() => sumsOf(table, selection), [table, selection]);
  const saveButton = (label: string, extension: string, text?: string | null) => (
    <button type="button" class="button" disabled={!text} onClick={() => download(`lab-${shortId(id)}.${extension}`, text ?? '')}>
      {label}
    </button>
  );
  return (
    <>
      <Panel padded>
        <p>{words.aboutNoise(deviation)}</p>
        <div class="fields">
          {table.axes.slice(1).map((axis) => (
            <Select<string>
              key={axis.title.key}
              label={textOf(axis.title)}
              value={selection[axis.title.key] ?? ''}
              onChange={(key) => setSelection({ ...selection, [axis.title.key]: key })}
              options={[['', common.all], ...axis.cells.map((cell) => [cell.key, textOf(cell)] as const)]}
            />
          ))}
          <Checkbox label={words.logarithmic} value={logarithmic} onChange={setLogarithmic} />
          {saveButton(words.saveChart, 'svg', files.data?.chart_svg)}
          {saveButton(words.saveTable, 'csv', files.data?.csv)}
        </div>
        <Loaded of={files}>{({ chart_svg }) => chart_svg && <Chart svg={chart_svg} />}</Loaded>
      </Panel>
      <Panel title={words.table} aside={words.aboutGrey}>
        <Table
          rows={rows}
          rowKey={(row) => row.cell.key}
          empty=""
          rowClass={(row) => (row.persons < 3 * deviation ? 'soft' : 'strong')}
          columns={[
            { title: title ? textOf(title) : '', cell: (row) => textOf(row.cell) },
            { title: words.persons, class: 'num', cell: (row) => count(row.persons) },
          ]}
        />
      </Panel>
    </>
  );
}
