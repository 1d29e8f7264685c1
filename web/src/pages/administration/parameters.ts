// Parameters of the chain in the units in which people think.

import { count, DAY_MS, defineWords, type GetAnswer, normalized, plural } from '../../core';

type Network = Pick<GetAnswer<'/v1/governance'>, 'parameters' | 'next_parameters' | 'proposals'>;
type Proposal = Network['proposals'][number];
type Setting = { id: number; value: string };

const UNIT_MS = { days: DAY_MS, hours: 3_600_000, minutes: 60_000, seconds: 1000, ms: 1 };
export type Unit = keyof typeof UNIT_MS;

export const unitWords = defineWords({
  days: ['天', 'days'],
  hours: ['小时', 'hours'],
  minutes: ['分钟', 'minutes'],
  seconds: ['秒', 'seconds'],
  ms: ['毫秒', 'ms'],
});

const words = defineWords({
  time: (n: number, unit: Unit) => [
    `${count(n)} ${unitWords[unit]}`,
    unit === 'ms' ? `${count(n)} ms` : plural(n, unit.slice(0, -1)),
  ],
});

/** A change that is decided and not yet in force counts. */
export const parametersOf = (network: Network) => network.next_parameters ?? network.parameters;
export const isTime = (name = '') => name.endsWith('_ms');
export const unitOf = (ms: number) => (Object.keys(UNIT_MS) as Unit[]).find((unit) => ms % UNIT_MS[unit] === 0) ?? 'ms';

export function valueText(name: string, value: number) {
  return isTime(name) ? words.time(value / UNIT_MS[unitOf(value)], unitOf(value)) : count(value);
}

/** What is no whole number stays as it is, and is refused later. */
export function inMs(typed: string, unit: Unit) {
  const text = normalized(typed);
  return /^\d+$/.test(text) ? String(BigInt(text) * BigInt(UNIT_MS[unit])) : text;
}

export const settingsOf = (proposal: Proposal) => (proposal.changes.parameters ?? []) as Setting[];

/** Once a proposal has ended, the node no longer knows the value before it. */
export function settingTexts(network: Network, settings: Setting[], isOpen: boolean): string[] {
  return settings.flatMap(({ id, value }) => {
    const now = parametersOf(network).find((one) => one.id === id);
    if (!now?.name) return [];
    return `${now.name}: ${isOpen ? `${valueText(now.name, now.value)} ` : ''}→ ${valueText(now.name, Number(value))}`;
  });
}

/** The proposals that set one of these parameters too. */
export const rivalsOf = (network: Network, settings: Setting[]) =>
  network.proposals.filter((other) => settingsOf(other).some(({ id }) => settings.some((one) => one.id === id)));

/** The chain keeps an older proposal open, and applying it would undo the newer one. */
export const replacementOf = (network: Network, proposal: Proposal) =>
  proposal.outcome === 'open'
    ? rivalsOf(network, settingsOf(proposal)).find(
        (other) => other.proposed_ms > proposal.proposed_ms && ['open', 'applied'].includes(other.outcome),
      )
    : undefined;
