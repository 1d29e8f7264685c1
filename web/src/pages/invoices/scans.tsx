// A scan is a stranger's file. It is shown only as a picture, or in the browser's viewer of PDFs.

import { useEffect, useMemo, useState } from 'preact/hooks';
import { asProblem, badInput, base64Of, bytesOfBase64, downloadRecord, type Problem, readBytes } from '../../core';
import { Checkbox, ErrorNote, FileButton } from '../../ui';
import { words } from './words';

export type Scan = { type: string; data: string };

const PDF = 'application/pdf';
const STARTS = { [PDF]: '%PDF-', 'image/jpeg': '\xff\xd8\xff', 'image/png': '\x89PNG' };
const MIB_MAX = 16;
const SCANS_MAX = 20;
/** A page of A4 at about 250 dpi. */
const SIDE_MAX = 3000;

/** Several photos of a phone's camera would be above the limit. */
async function smaller(file: File): Promise<File> {
  const photo = file.size > 2 << 20 ? await createImageBitmap(file).catch(() => null) : null;
  if (!photo) return file;
  const scale = Math.min(1, SIDE_MAX / Math.max(photo.width, photo.height));
  const canvas = new OffscreenCanvas(Math.round(photo.width * scale), Math.round(photo.height * scale));
  const context = canvas.getContext('2d');
  if (!context) return file;
  context.fillStyle = 'white';
  context.fillRect(0, 0, canvas.width, canvas.height);
  context.drawImage(photo, 0, 0, canvas.width, canvas.height);
  const jpeg = await canvas.convertToBlob({ type: 'image/jpeg', quality: 0.8 });
  return jpeg.size < file.size ? new File([jpeg], file.name) : file;
}

async function readScan(file: File): Promise<Scan> {
  const bytes = await readBytes(await smaller(file), MIB_MAX);
  const first = String.fromCharCode(...bytes.subarray(0, 8));
  const [type] = Object.entries(STARTS).find(([, start]) => first.startsWith(start)) ?? [];
  if (!type) throw badInput(words.noScanFile(file.name));
  return { type, data: base64Of(bytes) };
}

export function ScanView({ scan: { type, data }, number }: { scan: Scan; number: number }) {
  const [isLarge, setLarge] = useState(false);
  const url = useMemo(() => URL.createObjectURL(new Blob([bytesOfBase64(data)], { type })), [data]);
  useEffect(() => () => URL.revokeObjectURL(url), [url]);
  if (type === PDF)
    return (
      <div class="invoices-scan">
        {navigator.pdfViewerEnabled && <iframe src={url} title={words.scan(number)} />}
        <button type="button" class="button small" onClick={() => downloadRecord(`scan-${number}`, data)}>
          {words.savePdf} {number}
        </button>
      </div>
    );
  return (
    <div class="invoices-scan">
      <div class={isLarge ? 'invoices-large' : ''}>
        <img src={url} alt={words.scan(number)} />
      </div>
      <Checkbox label={words.enlarge} value={isLarge} onChange={setLarge} />
    </div>
  );
}

export function ScanPicker({ value, onChange }: { value: Scan[]; onChange: (scans: Scan[]) => void }) {
  const [error, setError] = useState<Problem>();
  const add = async (files: File[]) => {
    const all = [...value, ...(await Promise.all(files.map(readScan)))];
    const bytes = all.reduce((sum, { data }) => sum + (data.length * 3) / 4, 0);
    if (all.length > SCANS_MAX || bytes > MIB_MAX << 20) throw badInput(words.tooLarge);
    setError(undefined);
    onChange(all);
  };
  return (
    <div class="stack">
      {value.map((scan, at) => (
        <div class="invoices-picked">
          <ScanView scan={scan} number={at + 1} />
          <button type="button" class="button small" onClick={() => onChange(value.toSpliced(at, 1))}>
            {words.remove}
          </button>
        </div>
      ))}
      <ErrorNote error={error} />
      <FileButton label={words.addScans} onFiles={(files) => add(files).catch((thrown) => setError(asProblem(thrown)))} />
    </div>
  );
}

export function dataOf(scans: Scan[]) {
  if (scans.length === 0) throw badInput(words.scansMissing);
  return scans.map(({ data }) => data);
}
