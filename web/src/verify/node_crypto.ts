// The three functions of node:crypto that tests/verifier calls, on libsodium and sm-crypto-v2. Await `ready` first.
import sodium from 'libsodium-wrappers-sumo';
import { sm3 } from 'sm-crypto-v2';

export const ready = sodium.ready;

export const sha256 = (bytes: Uint8Array) => sodium.to_hex(sodium.crypto_hash_sha256(bytes));

/** With a hexadecimal digest. */
export function createHash(name: 'sha256' | 'sm3') {
  const parts: Uint8Array[] = [];
  return {
    update: (part: Uint8Array | string) => parts.push(Buffer.from(part)),
    digest: () => ({ sha256, sm3 })[name](Buffer.concat(parts)),
  };
}

/** The DER form of an Ed25519 key ends with the raw key. */
export const createPublicKey = ({ key }: { key: Uint8Array }) => key.subarray(-32);

export const verify = (_: null, message: Uint8Array, key: Uint8Array, signature: Uint8Array) =>
  sodium.crypto_sign_verify_detached(signature, message, key);
