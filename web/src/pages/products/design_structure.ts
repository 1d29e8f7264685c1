// Adds, moves and removes liabilities. A product numbers them and its groups without gaps.

import { plainAmount } from '../../core';
import { type Design, type FileGroup, type FileLiability, SET_HERE } from './design';

/** The sources under this path described something else. */
function resetSource(design: Design, path: string, exists: boolean) {
  design.provenance = design.provenance.filter((one) => !`${one.path}/`.startsWith(`${path}/`));
  if (exists) design.provenance.push({ path, ...SET_HERE });
}

/** Returns the new numbers by the old ones. */
function renumber(design: Design, part: 'groups' | 'liabilities', kept: { id: number }[]) {
  const numbers = new Map(kept.map((one, at) => [one.id, at + 1]));
  for (const { id } of design[part]) if (numbers.get(id) !== id) resetSource(design, `${part}/${id}`, id <= kept.length);
  Object.assign(design, { [part]: kept.map((one, at) => ({ ...one, id: at + 1 })) });
  return numbers;
}

/** Keeps these liabilities in this order, and the groups that they use. Sublimits and the amounts of classes follow. */
export function arrange(design: Design, kept: FileLiability[]) {
  const hasOwnTiers = () => design.groups.some((one) => one.pre_existing_tiers?.length);
  const hadOwnTiers = hasOwnTiers();
  const used = design.groups.filter(({ id }) => kept.some((one) => one.group === id));
  const groups = renumber(design, 'groups', used.length ? used : design.groups.slice(0, 1));
  // The form shows these diseases only beside their tiers.
  if (hadOwnTiers && !hasOwnTiers()) design.pre_existing = undefined;
  const liabilities = renumber(design, 'liabilities', kept);
  for (const one of design.liabilities) one.group = groups.get(one.group) ?? 0;
  for (const one of design.sublimits ?? []) one.liabilities = one.liabilities.flatMap((id) => liabilities.get(id) ?? []);
  design.sublimits = design.sublimits?.filter((one) => one.liabilities.length);
  if (!design.sublimits?.length) design.sublimits = undefined;
  for (const one of design.classes ?? []) {
    one.deductibles = one.deductibles?.map((own) => ({ ...own, group: groups.get(own.group) ?? 0 })).filter((own) => own.group);
    one.limits = one.limits
      ?.map((own) => ({ ...own, liability: liabilities.get(own.liability) ?? 0 }))
      .filter((own) => own.liability);
  }
}

/** Each case has one ratio for each tier. A new one is that of the tier. */
export function fitCases({ cases = [], tiers = [], pre_existing_tiers: lower }: FileGroup) {
  for (const one of cases) {
    one.ratios = tiers.map(({ ratio }, at) => one.ratios[at] ?? ratio);
    one.pre_existing_ratios = lower?.map(({ ratio }, at) => one.pre_existing_ratios?.[at] ?? ratio);
  }
}

export function addGroup(design: Design): number {
  const [id, amount] = [design.groups.length + 1, plainAmount(1_000_000)];
  design.groups.push({ id, amount, scope: 'policy_year', tiers: [{ above: amount, ratio: '0.7' }] });
  resetSource(design, `groups/${id}`, true);
  return id;
}

export function addLiability(design: Design, isBenefit: boolean) {
  const id = design.liabilities.length + 1;
  let number = id;
  while (design.liabilities.some((one) => one.name.en === `Coverage ${number}`)) number++;
  const name = { zh: `保险责任 ${number}`, en: `Coverage ${number}` };
  const pays = isBenefit
    ? { group: 0, benefit: { per: 'day' as const, amount: plainAmount(5000) } }
    : { group: addGroup(design), base: 'outside_catalogue' };
  design.liabilities.push({ id, name, decider: 'engine', limit: design.total_limit, covered: [], not_covered: [], ...pays });
  resetSource(design, `liabilities/${id}`, true);
  arrange(design, design.liabilities);
}

/** An earlier liability that takes every item of this one. */
export function takenBy(design: Design, of: FileLiability) {
  const takesItems = (one: FileLiability) => one.decider === 'engine' && !one.benefit;
  const isNarrow = (one: FileLiability) =>
    one.covered.length ||
    one.not_covered.length ||
    one.diagnoses ||
    one.when ||
    (!one.reports && of.reports?.includes('outpatient')) ||
    (one.reports && !of.reports?.every((kind) => one.reports?.includes(kind)));
  const before = takesItems(of) ? design.liabilities.slice(0, of.id - 1) : [];
  return before.find((one) => takesItems(one) && !isNarrow(one) && ['whole_bill', of.base].includes(one.base));
}
