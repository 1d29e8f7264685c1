// A signing key and the signatures of docs/spec/formats.md. Bytes are hexadecimal texts, as in the codec.

import sodium from 'libsodium-wrappers-sumo';
import { encode, text, u16, u64 } from '../../../tests/verifier/codec.mjs';
import { Cosignature, CosignBody } from '../../../tests/verifier/schemas.mjs';
import { Problem } from '../core/problem';
import { type SigningKey, suite } from './suite';

export const fromHex = (hex: string) => Buffer.from(hex, 'hex');
export const toHex = (bytes: Uint8Array) => Buffer.from(bytes).toString('hex');
export const digest = (...parts: (Uint8Array | string)[]) => suite.digest(Buffer.concat(parts.map((part) => Buffer.from(part))));

/** Refuses to sign if the operation differs from what the user selected. */
export function mustAgree(agrees: boolean, what: string): asserts agrees {
  if (!agrees) throw new Problem('not_as_selected', `the operation differs in: ${what}`);
}

export type NodeIdentity = { chain_id: string; institution: string; fingerprint: string };
type Capacity = 'originator' | 'attestor' | 'countersigner' | 'second_approver' | 'person';
export type Operation = { kind: number; content: string };
export type RequestToSign = { method: string; target: string; body: Uint8Array | string; timeMs: number };

const OBJECT_TYPES = { transaction: 1, cosign: 2, request: 12 };

export class Key {
  /** With the byte of the algorithm. */
  readonly publicKey: string;
  readonly #seed: Uint8Array;
  readonly #pair: SigningKey;

  constructor(
    seed: Uint8Array,
    readonly node: NodeIdentity,
  ) {
    this.#seed = seed;
    this.#pair = suite.signingKey(seed);
    this.publicKey = this.#pair.publicKey;
  }

  /** Another key for each label. Nobody can link the public keys. */
  derive(label: string): Key {
    return new Key(suite.hmac(this.#seed, Buffer.from(label)), this.node);
  }

  sign(type: keyof typeof OBJECT_TYPES, hash: Uint8Array): string {
    const epoch = Buffer.alloc(8);
    const parts = [Buffer.from('baolian1'), Buffer.from([OBJECT_TYPES[type]]), fromHex(this.node.chain_id), epoch, hash];
    return toHex(this.#pair.sign(Buffer.concat(parts)));
  }

  /** An encoded Cosignature for an operation that the institution `sender` sends. */
  cosign(operation: Operation, capacity: Capacity, notAfterMs: number, nonce = 0n, sender = this.node.institution): string {
    const fields = { capacity, key: this.publicKey, nonce, not_after: BigInt(notAfterMs) };
    const hash = digest('operation', encode(u16, operation.kind), fromHex(operation.content));
    const body = encode(CosignBody, { ...fields, sender_institution: sender, operation_hash: toHex(hash) });
    return toHex(encode(Cosignature, { ...fields, signature: this.sign('cosign', digest(body)) }));
  }

  /** The value of the header Authorization (docs/integrate/api.md). */
  authorization({ method, target, body, timeMs }: RequestToSign, nonce = sodium.randombytes_buf(16)): string {
    const line = [method, target].map((part) => encode(text(0, 4096), part));
    const hash = digest(...line, digest(body), encode(u64, timeMs), nonce, fromHex(this.node.fingerprint));
    return `Baolian key=${this.publicKey}, time=${timeMs}, nonce=${toHex(nonce)}, signature=${this.sign('request', hash)}`;
  }
}
