// SM2 signatures (GB/T 32918.2) on the curve of GB/T 32918.5, with the signer's identifier of GB/T 35276. Only verification.

import { createHash } from 'node:crypto';

const P = 0xfffffffeffffffffffffffffffffffffffffffff00000000ffffffffffffffffn;
const A = P - 3n;
const B = 0x28e9fa9e9d9f5e344d5a9e4bcf6509a7f39789f515ab8f92ddbcbd414d940e93n;
const N = 0xfffffffeffffffffffffffffffffffff7203df6b21c6052b53bbf40939d54123n;
const G = [0x32c4ae2c1f1981195f9904466a39c9948fe30bbff2660be1715a4589334c74c7n, 0xbc3736a2f4f6779c59bdcee36b692153d0a9877cc62a474002df32e52139f0a0n];
const SIGNER = Buffer.from('\x00\x801234567812345678', 'latin1'); // its length in bits, then the identifier

const mod = (value) => ((value % P) + P) % P;
const numberOf = (hex) => BigInt(`0x${hex}`);
const bytesOf = (number) => Buffer.from(number.toString(16).padStart(64, '0'), 'hex');

function sm3(...parts) {
  const hash = createHash('sm3');
  hash.update(Buffer.concat(parts));
  return numberOf(hash.digest('hex'));
}

function power(base, exponent) {
  let out = 1n;
  for (const bit of exponent.toString(2)) out = (out * out * (bit === '1' ? base : 1n)) % P;
  return out;
}

// Points are projective: [X, Y, Z] is (X / Z, Y / Z), and Z = 0 is infinity. The addition law of Renes, Costello and Batina (2016)
// holds for every pair of points, also for equal ones.
function add([x1, y1, z1], [x2, y2, z2]) {
  const [xx, yy, zz] = [x1 * x2, y1 * y2, z1 * z2].map(mod);
  const [xy, xz, yz] = [x1 * y2 + x2 * y1, x1 * z2 + x2 * z1, y1 * z2 + y2 * z1].map(mod);
  const u = mod(3n * (B * zz - xz));
  const v = mod(3n * (B * xz - xx - 3n * zz));
  const w = 3n * (xx - zz);
  return [xy * (yy - u) - yz * v, (yy + u) * (yy - u) + w * v, yz * (yy + u) + xy * w].map(mod);
}

// s G + t Q, with one doubling for each bit.
function combine(s, t, q) {
  const points = [null, [...G, 1n], [...q, 1n], add([...G, 1n], [...q, 1n])];
  let out = [0n, 1n, 0n];
  for (let bit = 255n; bit >= 0n; bit -= 1n) {
    out = add(out, out);
    const point = points[Number(((s >> bit) & 1n) + 2n * ((t >> bit) & 1n))];
    if (point !== null) out = add(out, point);
  }
  return out;
}

// `key` is 03 (y is even) or 04 (y is odd), then x. Null if that is no point of the curve.
function pointOf(key) {
  const x = numberOf(key.slice(2));
  const square = mod(x ** 3n + A * x + B);
  const y = power(square, (P + 1n) / 4n);
  if (x >= P || mod(y * y) !== square) return null;
  return [x, (y % 2n === 1n) === key.startsWith('04') ? y : P - y];
}

export function isValidSm2Signature(key, message, signature) {
  const q = pointOf(key);
  const [r, s] = [signature.slice(0, 64), signature.slice(64)].map(numberOf);
  const t = (r + s) % N;
  if (q === null || r === 0n || r >= N || s === 0n || s >= N || t === 0n) return false;
  const e = sm3(bytesOf(sm3(SIGNER, ...[A, B, ...G, ...q].map(bytesOf))), message);
  const [x, , z] = combine(s, t, q);
  return z !== 0n && (e + mod(x * power(z, P - 2n))) % N === r;
}
