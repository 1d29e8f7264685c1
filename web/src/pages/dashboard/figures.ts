// The figures of a row, as numbers and as texts. What the node does not know never becomes 0.

import { count, csvText, currency, dayTime, type GetAnswer, listed, money, plainAmount } from '../../core';
import { duration } from '../live/stays';
import { words } from './words';

export type Answer = GetAnswer<'/v1/dashboard'>;
export type Row = Answer['total'];

const FIGURES = [
  'insured',
  'stays',
  'claims',
  'automatic',
  'at_counter',
  'mean_payment_ms',
  'payouts',
  'overdue',
  'refused',
] as const;
export type Figure = (typeof FIGURES)[number];

/** Those that exist for rows of one hospital, of one insurer, of both or of neither. */
export const figuresFor = (oneHospital: boolean, oneInsurer: boolean): Figure[] =>
  FIGURES.filter((one) => !oneHospital || !(one === 'insured' || one === 'payouts' || (one === 'refused' && oneInsurer)));

const isShare = (figure: Figure) => figure === 'automatic' || figure === 'at_counter';

export function numberOf(row: Row, figure: Figure): number | null {
  if (figure === 'payouts') return row.payouts?.published_fen ?? null;
  const value = row[figure];
  if (value === null || !isShare(figure)) return value;
  // Rounded down, so that 100% means all.
  return row.claims ? Math.floor((1000 * value) / row.claims) / 10 : null;
}

export function textOf(row: Row, figure: Figure): string {
  const value = numberOf(row, figure);
  if (figure === 'payouts') {
    if (value !== null) return money(value);
    if (row.payouts?.has_unpublished) return words.notPublished;
    return row.payouts?.in_later_sum ? words.later : words.nonePublished;
  }
  if (value === null) return (figure === 'mean_payment_ms' ? row.paid : row[figure]) === null ? words.unknown : '–';
  if (figure === 'mean_payment_ms') return duration(value);
  return isShare(figure) ? `${value.toFixed(1)}%` : count(value);
}

export function payoutNote({ payouts }: Row): string {
  if (payouts?.published_fen == null) return '';
  const notes = [
    payouts.has_unpublished ? words.partly : '',
    payouts.in_later_sum ? words.partlyLater : '',
    payouts.with_earlier_months ? words.withEarlier : '',
  ];
  return listed(notes.filter(Boolean));
}

export function noteOf(row: Row, figure: Figure): string {
  if (figure === 'payouts') return payoutNote(row);
  if (figure === 'insured') return words.perPolicy;
  if (!isShare(figure) && figure !== 'mean_payment_ms') return '';
  const part = isShare(figure) ? row[figure] : row.paid;
  return part !== null && row.claims ? words.ofClaims(part, row.claims) + (isShare(figure) ? '' : words.withZero) : '';
}

export const gapsOf = (all: Answer) =>
  [
    all.counting ? words.counting : '',
    all.counted_until_ms === null ? '' : words.countedUntil(dayTime(all.counted_until_ms)),
    all.insured_until_ms === null ? '' : words.insuredUntil(dayTime(all.insured_until_ms)),
    all.unread_until === null ? '' : words.unread(all.unread_until),
  ].filter(Boolean);

type CsvColumn = [title: string, cell: (row: Row) => string | number];

/** For a spreadsheet: the headings name the unit, and an unknown figure is an empty cell. */
export function csvOf(all: Answer): string {
  const known = (value: number | null, shown: (value: number) => string) => (value === null ? '' : shown(value));
  const counted = (title: string, name: 'paid' | Exclude<Figure, 'payouts'>): CsvColumn => [title, (row) => row[name] ?? ''];
  const columns: CsvColumn[] = [
    [words.name, (row) => (row === all.total ? `${all.from} – ${all.to}` : row.name)],
    counted(words.insured, 'insured'),
    counted(words.stays, 'stays'),
    counted(words.claims, 'claims'),
    counted(words.automaticClaims, 'automatic'),
    counted(words.counterClaims, 'at_counter'),
    counted(words.settledClaims, 'paid'),
    [words.withUnit(words.mean_payment_ms, words.seconds), (row) => known(row.mean_payment_ms, (ms) => (ms / 1000).toFixed(1))],
    counted(words.overdue, 'overdue'),
    counted(words.refused, 'refused'),
    [words.withUnit(words.payouts, currency()), (row) => known(numberOf(row, 'payouts'), plainAmount)],
    [words.aboutPayouts, (row) => (row.payouts && row.payouts.published_fen === null ? textOf(row, 'payouts') : payoutNote(row))],
    [words.gaps, () => gapsOf(all).join(' ')],
  ];
  const lines = (by: string, rows: Row[]) => rows.map((row) => [by, ...columns.map(([, cell]) => cell(row))]);
  return csvText([
    [words.by, ...columns.map(([title]) => title)],
    ...lines(words.total, [all.total]),
    ...lines(words.month, all.months),
    ...lines(words.insurer, all.insurers),
    ...lines(words.hospital, all.hospitals),
  ]);
}
