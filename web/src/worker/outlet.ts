// The card of `baolian outlet new`, and the member that stands for it (docs/spec/regions.md, Outlets).

import sodium from 'libsodium-wrappers-sumo';
import * as codec from '../../../tests/verifier/codec.mjs';
import { parseJson } from '../../../tests/verifier/json.mjs';
import { digest, fromHex, Key, toHex } from './key';
import { NO_END_MS } from './new_member';
import { suite } from './suite';

const { fixed, struct, text, version } = codec;
const SOFTWARE_BYTES_MAX = 64;
const CardFile = struct(
  'OutletCard',
  Object.entries({ version: version(1), code: text(1, 64), name: text(1, 1024), key: fixed(33) }),
);

export type OutletCard = { id: string; code: string; name: string; key: string; software: string };

/** Null if the text is no such card. */
export function readOutletCard(_: Key, file: string): OutletCard | null {
  try {
    const { code, name, key } = CardFile.fromJson(parseJson(file), 'card') as OutletCard;
    if (!/^[HP]\d{11}$/.test(code) || !name.trim()) return null;
    const whole = `outlet ${code} ${name}`;
    const { read } = new TextEncoder().encodeInto(whole, new Uint8Array(SOFTWARE_BYTES_MAX));
    return {
      id: toHex(digest(Buffer.concat([Buffer.from('outlet'), fromHex(key)]))),
      code,
      name,
      key,
      software: whole.slice(0, read),
    };
  } catch {
    return null;
  }
}

/** Discards the member's secret keys, because a gateway can sign for the whole clearing centre. */
export function outletMember(key: Key, file: string, responsible: string) {
  const card = readOutletCard(key, file);
  return (
    card && {
      id: card.id,
      kind: 'system',
      signing_key: new Key(sodium.randombytes_buf(32), key.node).publicKey,
      encryption_key: suite.encryptionKey(sodium.randombytes_buf(32)),
      roles: ['gateway'],
      valid_from: 0n,
      valid_to: BigInt(NO_END_MS),
      software: card.software,
      responsible,
    }
  );
}
