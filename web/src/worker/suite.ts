// The algorithms of the network (docs/spec/formats.md, Suites). sm_suite.ts has the other suite.

import sodium from 'libsodium-wrappers-sumo';

export type SigningKey = { publicKey: string; sign(message: Uint8Array): Uint8Array };

/** Public keys are hexadecimal, with the byte of the algorithm. */
export type Suite = {
  keystoreVersion: number;
  digest(message: Uint8Array): Uint8Array;
  hmac(key: Uint8Array, message: Uint8Array): Uint8Array;
  signingKey(seed: Uint8Array): SigningKey;
  encryptionKey(seed: Uint8Array): string;
  /** Returns what follows the salt of a keystore. `header` ends with the salt. */
  encrypt(key: Uint8Array, header: Uint8Array, plain: Uint8Array): Uint8Array;
  /** Throws for a wrong key or changed bytes. */
  decrypt(key: Uint8Array, header: Uint8Array, rest: Uint8Array): Uint8Array;
};

export const NONCE_BYTES = 24;

export let suite: Suite = {
  keystoreVersion: 1,
  digest: (message) => sodium.crypto_hash_sha256(message),
  hmac: (key, message) => sodium.crypto_auth_hmacsha256(message, key),
  signingKey(seed) {
    const { publicKey, privateKey } = sodium.crypto_sign_seed_keypair(seed);
    return { publicKey: `01${sodium.to_hex(publicKey)}`, sign: (message) => sodium.crypto_sign_detached(message, privateKey) };
  },
  encryptionKey: (seed) => `02${sodium.to_hex(sodium.crypto_box_seed_keypair(seed).publicKey)}`,
  encrypt(key, header, plain) {
    const nonce = sodium.randombytes_buf(NONCE_BYTES);
    const sealed = sodium.crypto_aead_xchacha20poly1305_ietf_encrypt(plain, Buffer.concat([header, nonce]), null, nonce, key);
    return Buffer.concat([nonce, sealed]);
  },
  decrypt(key, header, rest) {
    const [nonce, sealed] = [rest.subarray(0, NONCE_BYTES), rest.subarray(NONCE_BYTES)];
    return sodium.crypto_aead_xchacha20poly1305_ietf_decrypt(null, sealed, Buffer.concat([header, nonce]), nonce, key);
  },
};

export function selectSuite(selected: Suite) {
  suite = selected;
}
