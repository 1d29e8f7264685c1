// Reads the files that a recipient brings, and tells evidence from a genesis file by the content.
import { unzipSync } from 'fflate';

const BYTES_MAX = 256 << 20;

export interface GivenFile {
  name: string;
  bytes: Uint8Array;
  text: string;
}

export class TooLarge extends Error {}

/** JSON begins with an ASCII character, so a zero beside it shows UTF-16 without a byte-order mark. */
function jsonText(bytes: Uint8Array): string {
  if (bytes[0] === 0xff || bytes[1] === 0) return new TextDecoder('utf-16le').decode(bytes);
  if (bytes[0] === 0xfe || bytes[0] === 0) return new TextDecoder('utf-16be').decode(bytes);
  for (const encoding of ['utf-8', 'gb18030']) {
    try {
      // `stream` lets a file end within a character: it is then reported as incomplete.
      const decoder = new TextDecoder(encoding, { fatal: true });
      decoder.decode(bytes, { stream: true });
      return new TextDecoder(encoding).decode(bytes).replace(/^\ufeff/, '');
    } catch {
      // Not in this encoding.
    }
  }
  return new TextDecoder().decode(bytes);
}

export const givenFile = (name: string, bytes: Uint8Array): GivenFile => ({ name, bytes, text: jsonText(bytes) });

export const isGenesis = ({ text }: GivenFile) => /"second_generator"\s*:/.test(text);

/** The evidence in an archive. A genesis file in it is ignored: it must not come from the same sender. */
function unpacked(archive: Uint8Array): GivenFile[] {
  let total = 0;
  const entries = unzipSync(archive, {
    filter({ name, originalSize }) {
      total += originalSize;
      if (total > BYTES_MAX) throw new TooLarge();
      return /\.json$/i.test(name) && !name.startsWith('__MACOSX/');
    },
  });
  return Object.entries(entries)
    .map(([name, bytes]) => givenFile(name, bytes))
    .filter((file) => !isGenesis(file));
}

export async function readGiven(file: File): Promise<GivenFile[]> {
  if (file.size > BYTES_MAX) throw new TooLarge();
  const bytes = new Uint8Array(await file.arrayBuffer());
  const inside = bytes[0] === 0x50 && bytes[1] === 0x4b ? unpacked(bytes) : [];
  return inside.length > 0 ? inside : [givenFile(file.name, bytes)];
}
