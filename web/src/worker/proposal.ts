// The content of membership.propose, made from the form alone. Each proposal has one change.

import * as codec from '../../../tests/verifier/codec.mjs';
import { parseJson } from '../../../tests/verifier/json.mjs';
import { Institution, KeyCheck, Parameter } from '../../../tests/verifier/schemas.mjs';
import { type Key, toHex } from './key';

const { bool, encode, enumeration, fixed, list, struct, text, u8, u16, version } = codec;

export type Change =
  | { cards: string[] }
  | { changed: [{ id: string; name: string; kinds: string[]; region: string }] }
  | { standings: [{ id: string; standing: string }] }
  | { nodes_changed: [{ node: string; address: string; votes: boolean }] }
  | { nodes_removed: [string] }
  | { parameters: [{ id: number; value: string }] }
  | { protocol_version: number };
export type Draft = { reason: string; change: Change };

const one = (fields: object) => list(struct('Change', Object.entries(fields)), 0, 1);
const none = list(u8, 0, 0);
const LISTS = {
  added: list(Institution, 0, 100),
  key_checks: list(KeyCheck, 0, 100),
  changed: one(Object.fromEntries(Institution.fields.slice(0, 4))),
  standings: one({
    id: fixed(32),
    standing: enumeration('Standing', { 1: 'active', 2: 'leaving', 3: 'suspended', 4: 'removed' }),
  }),
  nodes_added: none,
  nodes_changed: one({ node: fixed(33), address: text(0, 255), votes: bool }),
  nodes_removed: list(fixed(33), 0, 1),
  member_keys: none,
  parameters: list(Parameter, 0, 1),
  attestor_kinds: none,
};
const Propose = struct(
  'MembershipPropose',
  Object.entries({ version: version(1), reason: text(0, 200), ...LISTS, protocol_version: u16 }),
);
const UNCHANGED = { version: 1, ...Object.fromEntries(Object.keys(LISTS).map((name) => [name, []])), protocol_version: 0 };

type Card = { institution: { id: string }; subject_key_checks: { audience: string }[] };

function joining(texts: string[]) {
  const cards = texts.map((card): Card => JSON.parse(card));
  // The network already has the keys that institutions share.
  const checks = cards.flatMap((card) => card.subject_key_checks.filter((check) => check.audience === card.institution.id));
  return {
    added: cards.map((card) => card.institution),
    // A set on the chain. If a card is selected twice, the node names it.
    key_checks: [...new Map(checks.map((check) => [check.audience, check])).values()].sort((a, b) =>
      a.audience < b.audience ? -1 : 1,
    ),
  };
}

/** Null if a value does not fit. The encoder alone would cut a number that is too large. */
export function proposalContent(_: Key, { reason, change }: Draft): string | null {
  try {
    const form = { ...UNCHANGED, reason, ...('cards' in change ? joining(change.cards) : change) };
    return toHex(encode(Propose, Propose.fromJson(parseJson(JSON.stringify(form)), 'proposal')));
  } catch {
    return null;
  }
}
