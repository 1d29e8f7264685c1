// The three functions of node:crypto that tests/verifier calls, on libsodium. Await `ready` first.
import sodium from 'libsodium-wrappers-sumo';

export const ready = sodium.ready;

/** SHA-256, with a hexadecimal digest. */
export function createHash() {
  const state = sodium.crypto_hash_sha256_init();
  return {
    update: (part: Uint8Array | string) => sodium.crypto_hash_sha256_update(state, part),
    digest: () => sodium.to_hex(sodium.crypto_hash_sha256_final(state)),
  };
}

/** The DER form of an Ed25519 key ends with the raw key. */
export const createPublicKey = ({ key }: { key: Uint8Array }) => key.subarray(-32);

export const verify = (_: null, message: Uint8Array, key: Uint8Array, signature: Uint8Array) =>
  sodium.crypto_sign_verify_detached(signature, message, key);
