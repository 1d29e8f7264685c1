// The files of `baolian policy enrol-past` and `add-number`.

import { badInput, type Client, config, type PostAnswer } from '../../core';
import { readJson } from './data';
import { enrolWords as words } from './enrol_words';

type Cover = PostAnswer<'/v1/policies/past'> & { cosignature?: string };

/** Whether it is a file of ends or opening balances instead. */
export const hasChanges = async (file: File) => Boolean((await readJson(file))?.parts?.[0]?.kind);

export async function readCovers(file: File): Promise<Cover[]> {
  const content = await readJson(file);
  const covers = Array.isArray(content?.parts) ? content.parts : [content];
  const isCover = (one?: Cover) => one?.chain_id === config.chain_id && one.content_base64 && one.forms_base64;
  if (covers.length > 0 && covers.every(isCover)) return covers;
  throw badInput(words.noCoverFile(file.name));
}

/** Returns what the page then says. */
export async function sendCovers(client: Client, file: File) {
  const covers = await readCovers(file);
  if (!covers.every((one) => one.cosignature)) throw badInput(words.notSigned);
  const states: string[] = [];
  for (const { request_id, content_base64, forms_base64, repeated_base64, cosignature } of covers) {
    const body = { request_id, content_base64, forms_base64, repeated_base64, cosignature };
    const { lines = [] } = await client.post('/v1/policies/past/send', { body });
    states.push(...lines.map(({ state }) => state));
  }
  return () => words.sent(states.length, states.filter((state) => state === 'confirmed').length);
}
