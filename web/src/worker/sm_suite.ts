// The suite sm. Only sm_worker.ts includes it, so the default's worker does not load its library.

import sodium from 'libsodium-wrappers-sumo';
import { sm2, sm3, sm4 } from 'sm-crypto-v2';
import { encode, u64 } from '../../../tests/verifier/codec.mjs';
import { fromHex, toHex } from './key';
import { NONCE_BYTES, type Suite } from './suite';

const ORDER = 0xfffffffeffffffffffffffffffffffff7203df6b21c6052b53bbf40939d54123n;
const BLOCK_BYTES = 16;
const TAG_BYTES = 32;

const hmac = (key: Uint8Array, ...parts: (Uint8Array | string)[]) =>
  fromHex(sm3(Buffer.concat(parts.map((part) => Buffer.from(part))), { key }));

/** `evenByte` begins the public key if y is even. */
function keyPair(seed: Uint8Array, label: string, evenByte: number) {
  const wide = BigInt(`0x${[1, 2].map((half) => toHex(hmac(seed, label, Uint8Array.of(half)))).join('')}`);
  const secret = (1n + (wide % (ORDER - 2n))).toString(16).padStart(64, '0');
  const point = sm2.getPublicKeyFromPrivateKey(secret);
  return { secret, point, publicKey: `0${evenByte + Number(BigInt(`0x${point}`) % 2n)}${point.slice(2, 66)}` };
}

/** The library has no counter mode, and silently uses ECB if one asks for it. */
function applySm4(key: Uint8Array, nonce: Uint8Array, text: Uint8Array) {
  const blocks = Math.ceil(text.length / BLOCK_BYTES);
  const counters = Buffer.alloc(blocks * BLOCK_BYTES);
  for (let block = 0; block < blocks; block += 1) counters.writeUInt32BE(block, (block + 1) * BLOCK_BYTES - 4);
  const pad = sm4.encrypt(counters, hmac(key, 'enc', nonce).subarray(0, 16), { mode: 'ecb', padding: 'none', output: 'array' });
  return pad.subarray(0, text.length).map((byte, at) => byte ^ (text[at] ?? 0));
}

const tagOf = (key: Uint8Array, nonce: Uint8Array, header: Uint8Array, body: Uint8Array) =>
  hmac(hmac(key, 'mac', nonce), encode(u64, header.length), header, body);

export const smSuite: Suite = {
  keystoreVersion: 2,
  digest: (message) => fromHex(sm3(message)),
  hmac,
  signingKey(seed) {
    const { secret, point, publicKey } = keyPair(seed, 'sm2 sign', 3);
    const options = { hash: true, publicKey: point, userId: '1234567812345678' };
    return { publicKey, sign: (message) => fromHex(sm2.doSignature(message, secret, options)) };
  },
  encryptionKey: (seed) => keyPair(seed, 'sm2 seal', 5).publicKey,
  encrypt(key, header, plain) {
    const nonce = sodium.randombytes_buf(NONCE_BYTES);
    const body = applySm4(key, nonce, plain);
    return Buffer.concat([nonce, body, tagOf(key, nonce, header, body)]);
  },
  decrypt(key, header, rest) {
    const [nonce, body] = [rest.subarray(0, NONCE_BYTES), rest.subarray(NONCE_BYTES, -TAG_BYTES)];
    if (!sodium.memcmp(tagOf(key, nonce, header, body), rest.subarray(-TAG_BYTES))) throw new Error('the tag differs');
    return applySm4(key, nonce, body);
  },
};
