// The signature of the bureau's officer on cover that starts in the past.

import { decode } from '../../../tests/verifier/codec.mjs';
import { PoliciesEnrol } from '../../../tests/verifier/operations.mjs';
import { type Key, mustAgree, toHex } from './key';

const POLICIES_ENROL = 311;
const DAY_MS = 86_400_000;

type Shown = {
  contentBase64: string;
  insurer: string;
  product: string;
  lines: { from: string; to: string }[];
  notAfterMs: number;
};

/** The operation has only pseudonyms. The bureau's node has compared them with the persons' numbers. */
export function pastCover(key: Key, shown: Shown) {
  const content = Buffer.from(shown.contentBase64, 'base64');
  const { product, lines } = decode(PoliciesEnrol, content);
  mustAgree(product === shown.product, 'product');
  mustAgree(lines.length === shown.lines.length, 'persons');
  for (const [at, { from, to }] of shown.lines.entries()) {
    mustAgree(lines[at].from_day * DAY_MS === Date.parse(from) && lines[at].to_day * DAY_MS === Date.parse(to), 'cover');
  }
  return key.cosign({ kind: POLICIES_ENROL, content: toHex(content) }, 'attestor', shown.notAfterMs, 0n, shown.insurer);
}
