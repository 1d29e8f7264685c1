// A product file while it is edited. A value that cannot be read stays in it as it was typed.

import { config, normalized, parseAmount, plainAmount, today } from '../../core';
import { designWords as words } from './design_words';

type Name = { zh: string; en: string };
/** An empty end is open, and comes from a file. An end that is not typed is undefined; `last` then stands for `first`. */
export type FileRange = { system: string; first?: string; last?: string };
export type FileTier = { above: string; ratio: string };
export type TierTable = 'tiers' | 'pre_existing_tiers';
type Fact = 'settled' | 'basic_paid' | 'hospital_grade' | 'away' | 'referral' | 'emergency' | 'class';
export type When = { [F in Fact]?: (string | number)[] };
export type FileCase = { when?: When; ratios: string[]; pre_existing_ratios?: string[]; deductible?: string };
export type FileGroup = { id: number; amount: string; scope: 'claim' | 'policy_year' | 'family'; cases?: FileCase[] } & {
  [T in TierTable]?: FileTier[];
};
export type FileSublimit = {
  liabilities: number[];
  per: 'bill' | 'day' | 'month' | 'year' | 'bed_day';
  payout?: string;
  bills?: number | string;
  expense?: string;
  items?: FileRange[];
  when?: When;
};
export type FileLiability = {
  id: number;
  name: Name;
  decider: string;
  base?: string;
  reports?: string[];
  when?: When;
  covered: FileRange[];
  not_covered: FileRange[];
  group: number;
  limit: string;
  benefit?: { per: 'day' | 'year'; amount: string; days_of_stay?: number | string };
  diagnoses?: FileRange[] | string;
  lists?: Record<string, string>;
};
export type FileClass = {
  id: number;
  name: Name;
  age_from?: number | string;
  age_to?: number | string;
  premium?: string;
  deductibles?: { group: number; amount: string }[];
  limits?: { liability: number; amount: string }[];
};
/** The members that the form shows. All others stay as the file had them. */
export type Design = {
  name: Name;
  from: string;
  to: string;
  waiting_days: number | string;
  renewal_gap_days?: number | string;
  run_off_days?: number;
  premium_sources: string[];
  total_limit: string;
  groups: FileGroup[];
  liabilities: FileLiability[];
  sublimits?: FileSublimit[];
  classes?: FileClass[];
  sharers?: unknown[];
  pre_existing?: FileRange[];
  excluded_diagnoses: FileRange[];
  provenance: { path: string; kind: string; source: string }[];
};

export const RATIOS_OF = { tiers: 'ratios', pre_existing_tiers: 'pre_existing_ratios' } as const;
export const MEASURES = ['payout', 'bills', 'expense'] as const;
export const measureOf = (sublimit: FileSublimit) => MEASURES.find((one) => sublimit[one] !== undefined) ?? 'payout';

export const LETTERS = ['A', 'B'];
export const SET_HERE = { kind: 'assumed', source: 'entered in the console' };

export const usualClasses = (): FileClass[] => [
  { id: 0, name: { zh: '成年人', en: 'adult' }, age_from: 18 },
  { id: 1, name: { zh: '未成年人', en: 'minor' }, age_from: 0, age_to: 17 },
];

export const classesOf = (design: Design) => design.classes ?? usualClasses();

/** One deductible and one ratio, for next year. */
export function firstDesign(): Design {
  const year = Number(today().slice(0, 4)) + 1;
  const [deductible, limit] = [plainAmount(1_000_000), plainAmount(100_000_000)];
  const name = { zh: '住院医疗费用', en: 'Hospital expenses' };
  const values = {
    currency: config.currency,
    cover_basis: 'discharge',
    authorization: 'standing',
    payer_rank: 10,
    premium_sources: ['cash'],
    from: `${year}-01-01`,
    to: `${year}-12-31`,
    waiting_days: 0,
    rounding: 'half_up',
    total_limit: limit,
    groups: [{ id: 1, amount: deductible, scope: 'policy_year' as const, tiers: [{ above: deductible, ratio: '0.7' }] }],
    liabilities: [{ id: 1, name, decider: 'engine', base: 'whole_bill', group: 1, limit, covered: [], not_covered: [] }],
    excluded_diagnoses: [],
    classes: usualClasses(),
  };
  const frame = { name: { zh: `新产品 ${year}`, en: `New product ${year}` }, minor_digits: config.minor_digits };
  return { ...frame, ...values, provenance: Object.keys(values).map((path) => ({ path, ...SET_HERE })) };
}

/** The values that the form can change, as texts, by their paths in `provenance`. */
function valuesOf(design: Design): Map<string, string | undefined> {
  const of = <T extends object>(prefix: string, holder: T, names: (keyof T & string)[]) =>
    names.map((name) => [prefix + name, JSON.stringify(holder[name])] as const);
  return new Map([
    ...of('', design, ['from', 'to', 'waiting_days', 'renewal_gap_days', 'premium_sources', 'total_limit', 'pre_existing']),
    ...of('', design, ['excluded_diagnoses', 'sublimits']),
    ...design.groups.flatMap((one) => of(`groups/${one.id}/`, one, ['amount', 'scope', 'tiers', 'pre_existing_tiers', 'cases'])),
    ...design.liabilities.flatMap((one) => [
      ...of(`liabilities/${one.id}/`, one, [
        'limit',
        'benefit',
        'decider',
        'reports',
        'when',
        'covered',
        'not_covered',
        'diagnoses',
      ]),
      ...of(`liabilities/${one.id}/`, one, one.benefit ? [] : one.group ? ['base', 'group'] : ['base']),
    ]),
    ...(design.classes ?? []).map((one) => [`classes/${one.id}`, JSON.stringify(one)] as const),
  ]);
}

/** The text of the file. A changed value no longer has the source that `original` states for it. */
export function fileOf(design: Design, original: Design): string {
  const [now, before] = [valuesOf(design), valuesOf(original)];
  const changed = [...new Set([...now.keys(), ...before.keys()])].filter((path) => now.get(path) !== before.get(path));
  const outdated = design.classes ? changed : [...changed, 'classes'];
  const provenance = [
    ...design.provenance.filter(({ path }) => !outdated.some((one) => `${path}/`.startsWith(`${one}/`))),
    ...changed.filter((path) => now.get(path)).map((path) => ({ path, ...SET_HERE })),
  ];
  const closed = (_: string, value?: FileRange) =>
    value?.first === undefined ? value : { ...value, last: value.last ?? value.first };
  return `${JSON.stringify({ ...design, provenance }, closed, 1)}\n`;
}

/** The lists that the product names by their files. */
export function listFilesOf({ liabilities }: Design): string[] {
  const named = liabilities.flatMap((one) => [one.diagnoses, ...Object.values(one.lists ?? {})]);
  return [...new Set(named.filter((one): one is string => typeof one === 'string' && !/^[0-9a-f]{64}$/i.test(one)))];
}

/** "0.705" for "70.5 %". Null if it is no percentage, or if it may be meant as a fraction: "0.8" and "1". */
export function parseRatio(typed: string): string | null {
  const [, whole, fraction = '', sign] = /^(\d{1,3})(?:[.。](\d{0,4}))?\s*(%?)$/.exec(normalized(typed)) ?? [];
  const ratio = Number(whole + fraction.padEnd(4, '0')) / 1e6;
  return whole && (sign || ratio === 0 || ratio > 0.01) ? String(ratio) : null;
}

export function parseCount(typed: string): number | null {
  return /^(\d{1,10}|\d{1,3}(,\d{3}){1,2})$/.test(normalized(typed)) ? Number(normalized(typed).replaceAll(',', '')) : null;
}

export const fenOf = (value: string | undefined) => parseAmount(String(value ?? ''));

export type Faults = Map<string, string>;

function tierFaults(faults: Faults, at: string, tiers: FileTier[], deductible: number) {
  let lowest = deductible;
  for (const [index, { above, ratio }] of tiers.entries()) {
    const fen = fenOf(above);
    if (fen === null) faults.set(`${at}/${index}/above`, words.badAmount);
    else if (fen < lowest) faults.set(`${at}/${index}/above`, words.notAscending);
    lowest = (fen ?? lowest) + 1;
    if (!(Number(ratio) > 0 && Number(ratio) <= 1)) faults.set(`${at}/${index}/ratio`, words.badRatio);
  }
}

function caseFaults(faults: Faults, at: string, one: FileCase) {
  if (!one.when) faults.set(`${at}/when`, words.conditionMissing);
  if (one.deductible !== undefined && fenOf(one.deductible) === null) faults.set(`${at}/deductible`, words.badAmount);
  for (const [table, member] of Object.entries(RATIOS_OF)) {
    for (const [tier, ratio] of (one[member] ?? []).entries()) {
      if (!(Number(ratio) <= 1)) faults.set(`${at}/${table}/${tier}`, words.badRatio);
    }
  }
}

function classFaults(faults: Faults, one: FileClass) {
  const at = `classes/${one.id}`;
  for (const part of ['zh', 'en'] as const) if (!one.name[part].trim()) faults.set(`${at}/name/${part}`, words.nameMissing);
  for (const part of ['age_from', 'age_to'] as const) {
    if (typeof one[part] === 'string' || Number(one[part]) > 255) faults.set(`${at}/${part}`, words.badAge);
  }
  if (Number(one.age_to) < Number(one.age_from)) faults.set(`${at}/age_to`, words.agesReversed);
  const amounts = [
    ['premium', one.premium],
    ...(one.deductibles ?? []).map(({ group, amount }) => [`deductibles/${group}`, amount]),
    ...(one.limits ?? []).map(({ liability, amount }) => [`limits/${liability}`, amount]),
  ];
  for (const [part, value] of amounts)
    if (value !== undefined && fenOf(value) === null) faults.set(`${at}/${part}`, words.badAmount);
}

function rangeFaults(faults: Faults, at: string, ranges: FileRange[]) {
  // Several codes in one field would match no bill.
  const isList = (code: string) => /[,;、~至]|^[A-Z]\d\d[.\dx]*[\s–—-]+[A-Z]\d\d/i.test(code);
  for (const [index, range] of ranges.entries()) {
    const { first = '', last = '' } = range;
    if ((!first && (range.first === undefined || range.last === undefined)) || isList(first))
      faults.set(`${at}/${index}/first`, words.oneCode);
    const isReversed = first.slice(0, last.length) > last && first.slice(0, last.length).toUpperCase() > last.toUpperCase();
    if (isList(last) || isReversed) faults.set(`${at}/${index}/last`, isList(last) ? words.oneCode : words.codesReversed);
  }
}

function liabilityFaults(faults: Faults, one: FileLiability) {
  const at = `liabilities/${one.id}`;
  for (const part of ['zh', 'en'] as const) if (!one.name[part].trim()) faults.set(`${at}/name/${part}`, words.nameMissing);
  for (const part of ['covered', 'not_covered', 'diagnoses'] as const) {
    const ranges = one[part];
    if (Array.isArray(ranges)) rangeFaults(faults, `${at}/${part}`, ranges);
  }
  const days = one.benefit?.days_of_stay ?? 1;
  if (typeof days === 'string' || days < 1 || days > 0xffff) faults.set(`${at}/days`, words.badDays);
}

/** The faults that belong to one field, by its path. The node checks the whole file. */
export function faultsOf(design: Design): Faults {
  const faults: Faults = new Map();
  const positive = (path: string, value: string) =>
    fenOf(value) || faults.set(path, fenOf(value) === 0 ? words.notZero : words.badAmount);
  for (const group of design.groups) {
    for (const table of ['tiers', 'pre_existing_tiers'] as const) {
      tierFaults(faults, `groups/${group.id}/${table}`, group[table] ?? [], fenOf(group.amount) ?? 0);
    }
    for (const [at, one] of (group.cases ?? []).entries()) caseFaults(faults, `groups/${group.id}/cases/${at}`, one);
  }
  for (const [index, one] of (design.sublimits ?? []).entries()) {
    const [at, measure] = [`sublimits/${index}`, measureOf(one)];
    if (measure !== 'bills') positive(`${at}/${measure}`, one[measure] ?? '');
    else if (one.bills === 0) faults.set(`${at}/bills`, words.notZero);
    else if (typeof one.bills === 'string') faults.set(`${at}/bills`, words.badCount);
    if (one.liabilities.length === 0) faults.set(`${at}/liabilities`, words.liabilityMissing);
    rangeFaults(faults, `${at}/items`, one.items ?? []);
  }
  positive('total_limit', design.total_limit);
  for (const { id, limit, benefit } of design.liabilities) {
    positive(`liabilities/${id}/limit`, limit);
    if ((fenOf(limit) ?? 0) > (fenOf(design.total_limit) || Infinity)) faults.set(`liabilities/${id}/limit`, words.aboveTotal);
    if (benefit) positive(`liabilities/${id}/benefit`, benefit.amount);
  }
  for (const one of design.liabilities) liabilityFaults(faults, one);
  rangeFaults(faults, 'excluded_diagnoses', design.excluded_diagnoses);
  for (const one of design.classes ?? []) classFaults(faults, one);
  for (const part of ['zh', 'en'] as const) if (!design.name[part].trim()) faults.set(`name/${part}`, words.nameMissing);
  for (const part of ['waiting_days', 'renewal_gap_days'] as const) {
    if (typeof design[part] === 'string' || Number(design[part]) > 0xffff) faults.set(part, words.badDays);
  }
  if (!design.from) faults.set('from', words.dayMissing);
  if (design.to < design.from || !design.to) faults.set('to', design.to ? words.daysReversed : words.dayMissing);
  if (design.premium_sources.length === 0) faults.set('premium_sources', words.sourceMissing);
  if (design.groups.some((one) => one.pre_existing_tiers?.length) && !design.pre_existing?.length) {
    faults.set('pre_existing', words.diseasesMissing);
  }
  return faults;
}
