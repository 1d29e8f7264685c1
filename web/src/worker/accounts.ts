// The signature of the member who saw that a month's money has arrived.

import { decode } from '../../../tests/verifier/codec.mjs';
import { AccountsSettle } from '../../../tests/verifier/operations.mjs';
import { fromHex, type Key, mustAgree, type Operation } from './key';

const ACCOUNTS_SETTLE = 501;

type Selected = { operation: Operation; sides: string[]; month: string; nonce: string; notAfterMs: number };

export function accountConfirmation(key: Key, { operation, sides, month, nonce, notAfterMs }: Selected) {
  mustAgree(operation.kind === ACCOUNTS_SETTLE, 'kind');
  const { account } = decode(AccountsSettle, fromHex(operation.content));
  mustAgree([account.insurer, account.reporter].sort().join() === [...sides].sort().join(), 'institutions');
  mustAgree(new Date(Date.UTC(1970, account.month)).toISOString().slice(0, 7) === month, 'month');
  return key.cosign(operation, 'originator', notAfterMs, BigInt(nonce));
}
