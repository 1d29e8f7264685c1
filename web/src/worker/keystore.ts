// The keystore of docs/spec/formats.md.

import sodium from 'libsodium-wrappers-sumo';
import { bytes, decode, encode, list, struct, text } from '../../../tests/verifier/codec.mjs';
import { Problem } from '../core/problem';

export type Entry = { name: string; secret: string };

const Entries = list(
  struct('Entry', [
    ['name', text(1, 128)],
    ['secret', bytes(1, 8192)],
  ]),
  0,
  1024,
);
const SALT_AT = 2;
const NONCE_AT = 18;
const HEADER_BYTES = 42;
const INTERACTIVE = 2;
const COSTS = new Map([
  [1, { passes: 3, memory: 256 << 20 }],
  [INTERACTIVE, { passes: 2, memory: 64 << 20 }],
  [3, { passes: 1, memory: 8 << 10 }],
]);

function deriveKey(header: Uint8Array, passphrase: string): Uint8Array {
  const cost = COSTS.get(header[1] ?? 0);
  if (header.length < HEADER_BYTES || header[0] !== 1 || !cost) throw new Problem('bad_login_file');
  const salt = header.subarray(SALT_AT, NONCE_AT);
  return sodium.crypto_pwhash(32, passphrase, salt, cost.passes, cost.memory, sodium.crypto_pwhash_ALG_ARGON2ID13);
}

export function openKeystore(file: Uint8Array, passphrase: string): Entry[] {
  const header = file.subarray(0, HEADER_BYTES);
  const key = deriveKey(header, passphrase);
  try {
    const sealed = file.subarray(HEADER_BYTES);
    const plain = sodium.crypto_aead_xchacha20poly1305_ietf_decrypt(null, sealed, header, header.subarray(NONCE_AT), key);
    return decode(Entries, Buffer.from(plain));
  } catch {
    throw new Problem('bad_passphrase');
  }
}

/** With a cost that a phone can bear. */
export function sealKeystore(entries: Entry | Entry[], passphrase: string): Uint8Array {
  const header = Uint8Array.of(1, INTERACTIVE, ...sodium.randombytes_buf(HEADER_BYTES - SALT_AT));
  const key = deriveKey(header, passphrase);
  const plain = encode(Entries, [entries].flat());
  return Buffer.concat([
    header,
    sodium.crypto_aead_xchacha20poly1305_ietf_encrypt(plain, header, null, header.subarray(NONCE_AT), key),
  ]);
}
