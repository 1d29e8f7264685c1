// The content of membership.propose, made from the form alone. Each proposal has one change.

import * as codec from '../../../tests/verifier/codec.mjs';
import { parseJson } from '../../../tests/verifier/json.mjs';
import { Institution, KeyCheck, Parameter } from '../../../tests/verifier/schemas.mjs';
import { type Key, toHex } from './key';

const { bool, encode, enumeration, fixed, list, struct, text, u8, u16, version } = codec;

export type Change =
  | { card: string }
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
  added: list(Institution, 0, 1),
  key_checks: list(KeyCheck, 0, 1),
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

function joining(card: string) {
  const { institution, subject_key_checks } = JSON.parse(card);
  // The network already has the keys that institutions share.
  return {
    added: [institution],
    key_checks: subject_key_checks.filter((check: { audience: string }) => check.audience === institution.id),
  };
}

/** Null if a value does not fit. The encoder alone would cut a number that is too large. */
export function proposalContent(_: Key, { reason, change }: Draft): string | null {
  try {
    const form = { ...UNCHANGED, reason, ...('card' in change ? joining(change.card) : change) };
    return toHex(encode(Propose, Propose.fromJson(parseJson(JSON.stringify(form)), 'proposal')));
  } catch {
    return null;
  }
}
