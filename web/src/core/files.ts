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

type Picked = Pick<File, 'name' | 'size' | 'arrayBuffer'>;

export async function readBytes(file: Picked, mibMax: number): Promise<Uint8Array> {
  if (file.size > mibMax * MIB) throw new Problem('file_too_large', `${file.name} > ${mibMax} MiB`);
  if (file.size === 0) throw new Problem('file_empty', file.name);
  const content = await file.arrayBuffer().catch(() => Promise.reject(new Problem('file_unreadable', file.name)));
  return new Uint8Array(content);
}

export function base64Of(bytes: Uint8Array): string {
  const PIECE = 8192;
  let text = '';
  for (let at = 0; at < bytes.length; at += PIECE) text += String.fromCharCode(...bytes.subarray(at, at + PIECE));
  return btoa(text);
}

export function bytesOfBase64(base64: string) {
  const text = atob(base64);
  return new Uint8Array(text.length).map((_, at) => text.charCodeAt(at));
}

export const readBase64 = async (file: Picked, mibMax: number) => base64Of(await readBytes(file, mibMax));

/** Reads UTF-8, UTF-16 and GB18030. The text has no byte order mark, and its lines end with \n. */
export async function readTextFile(file: Picked, mibMax = 16): Promise<string> {
  const bytes = await readBytes(file, mibMax);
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

export const downloadBase64 = (name: string, base64: string) => download(name, bytesOfBase64(base64));

const FILE_STARTS = { pdf: '%PDF', png: '\x89PNG', jpg: '\xff\xd8', tif: 'II*', zip: 'PK\x03' };

/** A record has no file name, so its first bytes give the extension. */
export function downloadRecord(name: string, base64: string) {
  const content = atob(base64.slice(0, 8));
  const [extension = 'txt'] = Object.entries(FILE_STARTS).find(([, start]) => content.startsWith(start)) ?? [];
  downloadBase64(`${name}.${extension}`, base64);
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
