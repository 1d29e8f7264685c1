// The two signatures on a request for a bill under a legal order.

import { decode } from '../../../tests/verifier/codec.mjs';
import { RecordsRequest } from '../../../tests/verifier/operations.mjs';
import { digest, fromHex, type Key, mustAgree, toHex } from './key';

const RECORDS_REQUEST = 203;

/** The first person signs with a nonce, the second without. */
type Selected = { content: string; record: string; order: string; salt: string; notAfterMs: number; nonce?: number };

export function legalRequest(key: Key, { content, record, order, salt, notAfterMs, nonce }: Selected) {
  const request = decode(RecordsRequest, fromHex(content));
  mustAgree(request.basis.kind === 'legal' && request.purpose === 'HLEGAL', 'legal basis');
  mustAgree(fromHex(salt).length === 32 && request.basis.id === toHex(digest('salted', fromHex(salt), order)), 'order');
  mustAgree(request.originator.institution === key.node.institution, 'institution');
  mustAgree(request.record.record === record, 'record');
  return key.cosign({ kind: RECORDS_REQUEST, content }, nonce ? 'originator' : 'second_approver', notAfterMs, BigInt(nonce ?? 0));
}
