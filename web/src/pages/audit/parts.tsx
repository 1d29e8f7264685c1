// Pieces that several of the auditor's pages have.

import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import {
  api,
  badInput,
  config,
  DAY_MS,
  day,
  dayTime,
  hasRole,
  isKind,
  link,
  now,
  type Problem,
  shortDay,
  startOfDay,
  timeOfDay,
  today,
  useLoad,
} from '../../core';
import { AUDIT_ROLES, type Column, Form, Height, Id, Select, TextField } from '../../ui';
import { accessWords } from './access_words';
import { periodWords, words } from './words';

export { AUDIT_ROLES };
export const isAuthority = () => isKind('medical_insurance', 'regulator');

/** Both days are included. An empty one leaves the period open. */
export type Days = { from: string; to: string };
export type Period = { from_ms?: number; to_ms?: number };
export const ALL_DAYS: Days = { from: '', to: '' };

export function periodOf({ from, to }: Days): Period {
  if (from && to && from > to) throw badInput(words.reversed);
  if (from > today()) throw badInput(words.notBegun);
  const start = (civilDay: string) => Math.max(0, startOfDay(civilDay));
  return { from_ms: from ? start(from) : undefined, to_ms: to && to < today() ? start(to) + DAY_MS : undefined };
}

export const periodText = ({ from_ms: from, to_ms: to }: { from_ms?: number; to_ms?: number | null }) =>
  words.period(from ? day(from) : '', to ? dayTime(to - 1) : day(now()));

export function usualDays() {
  const to = today();
  const month = `${to.slice(0, 7)}-01`;
  const before = day(startOfDay(month) - 1);
  return {
    all: ALL_DAYS,
    thisMonth: { from: month, to },
    lastMonth: { from: `${before.slice(0, 7)}-01`, to: before },
    thisYear: { from: `${to.slice(0, 4)}-01-01`, to },
  };
}

export function DayFields({ value, onChange }: { value: Days; onChange: (days: Days) => void }) {
  const usual: Record<string, Days> = usualDays();
  const [choice, setChoice] = useState(
    Object.keys(usual).find((name) => usual[name]?.from === value.from && usual[name].to === value.to) ?? 'other',
  );
  const choose = (name: string) => {
    setChoice(name);
    onChange(usual[name] ?? value);
  };
  return (
    <>
      <Select label={words.periodField} options={Object.entries(periodWords)} value={choice} onChange={choose} />
      {choice === 'other' &&
        (['from', 'to'] as const).map((end) => (
          <TextField
            key={end}
            type="date"
            max="9999-12-31"
            label={words[end]}
            value={value[end]}
            onChange={(date) => onChange({ ...value, [end]: date })}
          />
        ))}
    </>
  );
}

/** The row of a system's report has no seconds. */
export const timeColumn = (): Column<{ time_ms: number; report?: number }> => ({
  title: accessWords.time(config.time_zone),
  class: 'nowrap',
  cell: ({ time_ms: time, report }) => (
    <span title={day(time)}>
      <span class="only-print">{day(time).slice(0, -shortDay(time).length)}</span>
      {`${shortDay(time)} ${timeOfDay(time).slice(0, report ? 5 : undefined)}`}
    </span>
  ),
});

export const RecordLink = ({ id }: { id: string }) => (
  <a href={link('audit', { record: id })}>
    <Id of={id} />
  </a>
);

export function EmployeeLink({ id, employer, children }: { id?: string | null; employer?: string; children: ComponentChildren }) {
  const mayAsk = hasRole(...AUDIT_ROLES) && (!employer || employer === config.institution || isAuthority());
  if (!id || !mayAsk) return <>{children}</>;
  return (
    <a class="audit-employee" href={link('audit', employer ? { employee: id, employer } : { employee: id })}>
      {children}
    </a>
  );
}

export function ClaimLink({ id }: { id?: string | null }) {
  if (!id) return null;
  return (
    <a href={hasRole(...AUDIT_ROLES) ? link('audit', { claim: id }) : link(`claims/${id}`)}>
      <Id of={id} />
    </a>
  );
}

export const Beside = ({ side, children }: { side: ComponentChildren; children: ComponentChildren }) => (
  <div class="audit-beside">
    <div class="stack">{children}</div>
    <div class="stack audit-side">{side}</div>
  </div>
);

export const Card = ({ title, children }: { title: string; children: ComponentChildren }) => (
  <section class="panel padded audit-card">
    <h2>{title}</h2>
    {children}
  </section>
);

export function Recorded({ height }: { height?: number }) {
  return height ? (
    <Card title={words.recorded}>
      <p class="soft">
        <Height of={height}>{words.recordedAt(height)}</Height>
      </p>
    </Card>
  ) : null;
}

/** All that ever took part. */
export const useInstitutions = () =>
  useLoad(async () => (await api.get('/v1/audit/members', { query: { limit: 1 } })).institutions, []);

/** Replaces a refusal whose meaning matters here, because the node says it in English or names a command. */
export const explained = (code: string, text: string) => (error: Problem) =>
  Promise.reject(error.code === code ? badInput(text) : error);

const PAGES_MAX = 20;

/** For answers that count or add their rows. `isCut`: the list has still more. */
export async function readPages<Cursor, Page extends { next: Cursor | null }>(ask: (after?: Cursor) => Promise<Page>) {
  const first = await ask();
  const pages = [first];
  let { next } = first;
  while (next && pages.length < PAGES_MAX) {
    const page = await ask(next);
    pages.push(page);
    next = page.next;
  }
  return { first, pages, isCut: Boolean(next) };
}

/** Paper has no search field, so a filtered list says that it is one. */
export const Filtered = ({ by }: { by: string }) => (by ? <p class="only-print strong">{words.filtered(by)}</p> : null);

export type WithTabs = { tabs?: ComponentChildren };

export const Question = ({ tabs, onAsk, children }: WithTabs & { onAsk: () => void; children: ComponentChildren }) => (
  <section class="panel audit-question no-print">
    {tabs}
    <Form class="fields" onSubmit={onAsk}>
      {children}
    </Form>
  </section>
);

export const AskButton = () => (
  <button type="submit" class="button main">
    {words.ask}
  </button>
);
