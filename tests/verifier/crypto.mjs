// Sections 2 and 3: hashes, keys, signatures. Hashes are lower-case hexadecimal text outside of this file.

import { createHash, createPublicKey, verify } from 'node:crypto';
import { encode, hexToBytes, u64, u8 } from './codec.mjs';
import { Header, EpochRecord, ExecVote, OperationLeaf } from './schemas.mjs';
import { demand } from './refuse.mjs';
import { isValidSm2Signature } from './sm2.mjs';

export const ZERO_HASH = '00'.repeat(32);
export const OBJECT_EXEC = 6;

const ED25519_SPKI_PREFIX = hexToBytes('302a300506032b6570032100');
const FIELD_PRIME = (1n << 255n) - 19n;
const GROUP_ORDER = (1n << 252n) + 27742317777372353535851937790883648493n;

// y coordinates of the eight points of small order: 0 and +-1, and the two of order 8.
const ORDER_8_Y = littleEndian(hexToBytes('26e8958fc2b227b045c3f489f2ef98f0d5dfac05d3c63339b13802886d53fc05'));
const SMALL_ORDER_Y = new Set([0n, 1n, FIELD_PRIME - 1n, ORDER_8_Y, FIELD_PRIME - ORDER_8_Y]);

// By the hash_algorithm and signature_algorithm of a genesis. Keys are matched by their first byte.
const SUITES = {
  '1 1': { hash: 'sha256', hashName: 'SHA-256', signing: /^01/, encryption: /^02/, firstProtocol: 1, isValid: isValidEd25519Signature },
  '2 3': { hash: 'sm3', hashName: 'SM3', signing: /^0[34]/, encryption: /^0[56]/, firstProtocol: 4, isValid: isValidSm2Signature },
};

// That of the genesis that was read last.
export let suite = SUITES['1 1'];

export function selectSuite(genesis) {
  const named = SUITES[`${genesis.hash_algorithm} ${genesis.signature_algorithm}`];
  demand(named !== undefined, 'genesis: unknown pair of hash algorithm and signature algorithm');
  suite = named;
}

// H. Parts are Buffers, or ASCII constants.
export function digest(...parts) {
  const hash = createHash(suite.hash);
  for (const part of parts) hash.update(part);
  return hash.digest('hex');
}

export const headerHash = (header) => digest('header', encode(Header, header));
export const validatorsHash = (record) => digest('epoch', encode(EpochRecord, record));

export const merkleLeaf = (bytes) => digest(Buffer.from([0]), bytes);
export const merkleNode = (left, right) => digest(Buffer.from([1]), hexToBytes(left), hexToBytes(right));
export const operationLeafHash = (leaf) => merkleLeaf(encode(OperationLeaf, leaf));

// The 81 bytes of section 3.
export function signedBytes(objectType, chainId, epoch, body) {
  return Buffer.concat([
    Buffer.from('baolian1', 'ascii'),
    encode(u8, objectType),
    hexToBytes(chainId),
    encode(u64, epoch),
    hexToBytes(digest(body)),
  ]);
}

export function execSignedBytes(chainId, epoch, vote) {
  return signedBytes(OBJECT_EXEC, chainId, epoch, encode(ExecVote, vote));
}

function littleEndian(bytes) {
  return BigInt(`0x${Buffer.from(bytes).reverse().toString('hex')}`);
}

// A canonical point encoding that is not of small order. Such points make signatures that fit many messages, and non-canonical ones are
// treated differently by different libraries. Of R only the order is asked for by section 3; its canonical form follows from step 3 there.
export function isStrictPoint(raw) {
  const y = littleEndian(raw) & ((1n << 255n) - 1n);
  return y < FIELD_PRIME && !SMALL_ORDER_Y.has(y);
}

// A 33-byte signing key of the suite. 7f, the simulator's algorithm, ends here as every other. Whether the rest is a proper
// point is asked when it signs.
export function demandSigningKey(key, where) {
  demand(suite.signing.test(key), `${where}: key of algorithm ${key.slice(0, 2)}, which is not that of the genesis`);
}

const keyObjects = new Map(); // a trail of thousands of links uses the same few keys

function keyObject(key) {
  if (!keyObjects.has(key)) {
    const der = Buffer.concat([ED25519_SPKI_PREFIX, hexToBytes(key.slice(2))]);
    keyObjects.set(key, createPublicKey({ key: der, format: 'der', type: 'spki' }));
  }
  return keyObjects.get(key);
}

export const isValidSignature = (key, message, signature) => suite.signing.test(key) && suite.isValid(key, message, signature);

function isValidEd25519Signature(key, message, signature) {
  const bytes = hexToBytes(signature);
  if (!isStrictPoint(hexToBytes(key.slice(2)))) return false;
  if (!isStrictPoint(bytes.subarray(0, 32)) || littleEndian(bytes.subarray(32)) >= GROUP_ORDER) return false;
  try {
    return verify(null, message, keyObject(key), bytes);
  } catch {
    return false; // a key that is no point of the curve
  }
}
