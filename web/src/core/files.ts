// Files that the user brings or takes.

import { Problem } from './problem';

const MIB = 1 << 20;

function likelyEncodings(bytes: Uint8Array): string[] {
  const [first, second, third] = bytes;
  if (first === 0xef && second === 0xbb && third === 0xbf) return ['utf-8'];
  if (first === 0xff && second === 0xfe) return ['utf-16le'];
  if (first === 0xfe && second === 0xff) return ['utf-16be'];
  // Without a byte order mark, UTF-16 shows in the zero bytes of its ASCII characters.
  const zeros = (parity: number) => bytes.subarray(0, 4096).filter((byte, at) => byte === 0 && at % 2 === parity).length;
  if (zeros(0) + zeros(1) === 0) return ['utf-8', 'gb18030'];
  return [zeros(1) > zeros(0) ? 'utf-16le' : 'utf-16be'];
}

/** Reads UTF-8, UTF-16 and GB18030. The text has no byte order mark, and its lines end with \n. */
export async function readTextFile(file: Pick<File, 'name' | 'size' | 'arrayBuffer'>, mibMax = 16): Promise<string> {
  if (file.size > mibMax * MIB) throw new Problem('file_too_large', `${file.name} > ${mibMax} MiB`);
  if (file.size === 0) throw new Problem('file_empty', file.name);
  const content = await file.arrayBuffer().catch(() => Promise.reject(new Problem('file_not_text', file.name)));
  const bytes = new Uint8Array(content);
  for (const encoding of likelyEncodings(bytes)) {
    try {
      const text = new TextDecoder(encoding, { fatal: true }).decode(bytes);
      if (!text.includes('\0')) return text.replace(/^\uFEFF/, '').replace(/\r\n?/g, '\n');
    } catch {
      // The next encoding may fit.
    }
  }
  throw new Problem('file_not_text', file.name);
}

export function download(name: string, content: string | Uint8Array, type = 'application/octet-stream') {
  const href = URL.createObjectURL(new Blob([content as BlobPart], { type }));
  Object.assign(document.createElement('a'), { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), 10_000);
}

function csvCell(value: string | number): string {
  const text = String(value);
  const isFormula = /^\s*[=+\-@]|^[\t\r]/.test(text) && !/^-\d+(\.\d+)?$/.test(text);
  const safe = isFormula ? `'${text}` : text;
  return /[",\r\n]/.test(safe) ? `"${safe.replaceAll('"', '""')}"` : safe;
}

/** For spreadsheets: with a byte order mark, and no cell is taken as a formula. */
export const csvText = (rows: (string | number)[][]) =>
  `\uFEFF${rows.map((row) => `${row.map(csvCell).join(',')}\r\n`).join('')}`;
