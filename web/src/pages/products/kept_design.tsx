// The design that a member changed last. Past bills are personal data, so the browser does not keep them.

import { useState } from 'preact/hooks';
import { dayTime, now, recall, remember, session } from '../../core';
import { Notice } from '../../ui';
import { checkProduct, type ListFile } from './data';
import { type Design, fileOf } from './design';
import type { Insured } from './design_classes';
import { designWords } from './design_words';
import type { Draft } from './designer';

export type Edits = { designs: Design[]; at: number; insured: Insured };
type Kept = { name: string; follows?: string; original: Design; edits: Edits; changedMs: number };

const place = () => `design.${session.value?.member}`;

/** Returns false if the browser allows no storage. */
export const keepDesign = ({ file, follows }: Draft, original: Design, edits: Edits) =>
  remember(place(), { name: file.name, follows, original, edits, changedMs: now() });

/** Ends the draft if one of its designs has these terms. Publishing another file leaves it. */
export async function discardPublished(content_base64: string, lists: ListFile[]) {
  const kept = recall<Kept | null>(place(), null);
  for (const design of kept?.edits.designs ?? []) {
    const checked = await checkProduct(fileOf(design, kept?.original ?? design), lists).catch(() => undefined);
    if (checked?.content_base64 === content_base64) remember(place(), null);
  }
}

export function KeptDesign({ onOpen }: { onOpen: (draft: Draft) => void }) {
  const [kept, setKept] = useState(() => recall<Kept | null>(place(), null));
  if (!kept) return null;
  const { name, follows, original, edits, changedMs } = kept;
  const open = () => onOpen({ file: new File([JSON.stringify(original)], name), follows, edits });
  const discard = () => {
    remember(place(), null);
    setKept(null);
  };
  return (
    <Notice>
      <div class="row">
        <span class="grow">{designWords.kept(name, dayTime(changedMs))}</span>
        <button type="button" class="button small main" onClick={open}>
          {designWords.resume}
        </button>
        <button type="button" class="button small" onClick={discard}>
          {designWords.discard}
        </button>
      </div>
    </Notice>
  );
}
