// The keystore of docs/spec/formats.md.

import sodium from 'libsodium-wrappers-sumo';
import { bytes, decode, encode, list, struct, text } from '../../../tests/verifier/codec.mjs';
import { Problem } from '../core/problem';
import { NONCE_BYTES, suite } from './suite';

type Entry = { name: string; secret: string };

const Entries = list(
  struct('Entry', [
    ['name', text(1, 128)],
    ['secret', bytes(1, 8192)],
  ]),
  0,
  1024,
);
const SALT_AT = 2;
const HEADER_BYTES = 18;
const INTERACTIVE = 2;
const COSTS = new Map([
  [1, { passes: 3, memory: 256 << 20 }],
  [INTERACTIVE, { passes: 2, memory: 64 << 20 }],
  [3, { passes: 1, memory: 8 << 10 }],
]);

function deriveKey(header: Uint8Array, passphrase: string): Uint8Array {
  const cost = COSTS.get(header[1] ?? 0);
  if (header[0] !== suite.keystoreVersion || !cost) throw new Problem('bad_login_file');
  const salt = header.subarray(SALT_AT);
  return sodium.crypto_pwhash(32, passphrase, salt, cost.passes, cost.memory, sodium.crypto_pwhash_ALG_ARGON2ID13);
}

export function openKeystore(file: Uint8Array, passphrase: string): Entry[] {
  if (file.length < HEADER_BYTES + NONCE_BYTES) throw new Problem('bad_login_file');
  const header = file.subarray(0, HEADER_BYTES);
  const key = deriveKey(header, passphrase);
  try {
    return decode(Entries, Buffer.from(suite.decrypt(key, header, file.subarray(HEADER_BYTES))));
  } catch {
    throw new Problem('bad_passphrase');
  }
}

/** With a cost that a phone can bear. */
export function sealKeystore(entries: Entry | Entry[], passphrase: string): Uint8Array {
  const header = Uint8Array.of(suite.keystoreVersion, INTERACTIVE, ...sodium.randombytes_buf(HEADER_BYTES - SALT_AT));
  const key = deriveKey(header, passphrase);
  const plain = encode(Entries, [entries].flat());
  return Buffer.concat([header, suite.encrypt(key, header, plain)]);
}
