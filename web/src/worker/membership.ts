// Votes and changes of members. The worker makes these operations from the user's selection: the node prepares nothing.

import * as codec from '../../../tests/verifier/codec.mjs';
import { codeName } from '../../../tests/verifier/codes.mjs';
import { parseJson } from '../../../tests/verifier/json.mjs';
import { Member, Transaction, TransactionBody } from '../../../tests/verifier/schemas.mjs';
import { digest, fromHex, type Key, mustAgree, toHex } from './key';
import { outletMember } from './outlet';
import { type Draft, proposalContent } from './proposal';

const { bool, bytes, decode, encode, enumeration, fixed, list, struct, u8, u16, u32, u64, version } = codec;

const KINDS = { propose: 10, approve: 11, reject: 12, enrol: 13, outlet: 13, suspend: 14, rotate: 15, withdraw: 16 };
const VERSION = Buffer.from([1]);

/** `file`: the text of a request of `baolian member new` or `member new-keys`, or an outlet's card. `shown`: the content that the screen explains. */
export type Act =
  | { act: 'propose'; draft: Draft; shown: string }
  | { act: 'approve' | 'reject' | 'withdraw' | 'suspend'; id: string }
  | { act: 'enrol'; id: string; file: string; roles: string[] }
  | { act: 'outlet'; id: string; file: string; responsible: string }
  | { act: 'rotate'; id: string; file: string; stolen: boolean };

type MemberRequest = {
  institution: string;
  member: { id: string; signing_key: string; encryption_key: string; roles: string[]; valid_to: bigint; software: string };
};

const RequestFile = struct('MemberRequest', Object.entries({ version: version(1), institution: fixed(32), member: Member }));
const Outcome = struct(
  'TransactionOutcome',
  Object.entries({
    fate: enumeration('TransactionFate', { 1: 'certified', 2: 'refused', 3: 'open' }),
    error: u16,
    height: u64,
    leaf: u32,
    block_time: u64,
    status: u8,
    codes: list(u16, 0, 1000),
  }),
);
const Outcomes = struct('TransactionOutcomes', Object.entries({ version: version(1), outcomes: list(Outcome, 1, 1) }));

/** Null if the text is no such request. */
export function readMemberRequest(_: Key, file: string): MemberRequest | null {
  try {
    return RequestFile.fromJson(parseJson(file), 'request') as MemberRequest;
  } catch {
    return null;
  }
}

function fieldsOf(key: Key, selected: Act): Uint8Array[] {
  if (selected.act === 'propose') {
    mustAgree(proposalContent(key, selected.draft) === selected.shown, 'proposal');
    return [fromHex(selected.shown).subarray(VERSION.length)];
  }
  mustAgree(/^[0-9a-f]{64}$/.test(selected.id), 'id');
  if (!('file' in selected)) return [fromHex(selected.id)];
  if (selected.act === 'outlet') {
    const outlet = outletMember(key, selected.file, selected.responsible);
    mustAgree(outlet?.id === selected.id, 'member');
    return [encode(Member, outlet)];
  }
  const request = readMemberRequest(key, selected.file);
  mustAgree(request?.institution === key.node.institution, 'institution');
  const { member } = request;
  mustAgree(member.id === selected.id, 'member');
  if (selected.act === 'rotate') {
    return [fromHex(member.id + member.signing_key + member.encryption_key), encode(bool, selected.stolen)];
  }
  mustAgree(member.roles.join() === selected.roles.join(), 'roles');
  return [encode(Member, member)];
}

/** The body for POST /v1/transactions. */
export function membership(key: Key, selected: Act & { request_id: string; nonce: number; notAfterMs: number }): Uint8Array {
  const content = toHex(Buffer.concat([VERSION, ...fieldsOf(key, selected)]));
  const body = {
    version: 1,
    chain_id: key.node.chain_id,
    sender: key.publicKey,
    nonce: selected.nonce,
    expires_at: selected.notAfterMs,
    operations: [{ kind: KINDS[selected.act], request_id: selected.request_id, content, cosignatures: [] }],
  };
  const signed = encode(Transaction, { body, signature: key.sign('transaction', digest(encode(TransactionBody, body))) });
  return Buffer.concat([VERSION, encode(list(bytes(1, signed.length), 1, 1), [toHex(signed)])]);
}

/** Its answer. `code`: the name of the receipt's code. */
export function readOutcome(_: Key, answer: Uint8Array): { fate: string; error: number; code: string } {
  const [{ fate, error, codes }] = decode(Outcomes, Buffer.from(answer)).outcomes;
  return { fate, error, code: codeName(codes[0] ?? 0, 2) ?? `code ${codes[0]}` };
}
