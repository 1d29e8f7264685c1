// What the counter shows of a stay that another region settles.

import { type Client, dayTime, download, inLanguage, language } from '../../core';
import { NodeText, Notice, nodeText } from '../../ui';
import { settleWords } from '../counter/settle_words';
import type { Split } from '../counter/split';
import { Button } from '../desk/claim_list';
import { regionWords as words } from './words';

type InRegion = Pick<Split, 'region'>;

export const isExported = ({ region }: InRegion) => Boolean(region && region.state !== 'not_sent');
export const regionNote = ({ region }: InRegion) => (region ? nodeText(inLanguage([region.note_zh, region.note])) : '');

/** Why no amount is final. Empty if that is not because of the office. */
export function officeDelay({ region }: InRegion) {
  if (region?.state === 'rejected') return words.rejected(region.name);
  return region?.state === 'waiting' ? words.waits(region.name) : '';
}

export function HomeNotice({ split, reload }: { split: Split; reload: () => void }) {
  const { region } = split;
  if (!region) return null;
  const save = () => download(`${split.number}-${region.code}.json`, region.signed_answer, 'application/json');
  return (
    <Notice tone={region.note ? 'warn' : 'accent'}>
      <div class="row">
        <p class="grow">
          <b>{words.home(region.name)}</b>
          {region.answered_ms > 0 && ` · ${words.answeredAt(dayTime(region.answered_ms))}`}
        </p>
        {isExported(split) && (
          <Button class="small" onClick={reload}>
            {words.askAgain}
          </Button>
        )}
        {region.signed_answer && (
          <Button class="small" onClick={save}>
            {words.saveAnswer}
          </Button>
        )}
      </div>
      {region.note && (
        <p class="counter-sentence">
          <NodeText of={region.note} zh={region.note_zh} />
        </p>
      )}
      {region.failure && (
        <p class="small soft">
          <NodeText of={region.failure} />
        </p>
      )}
    </Notice>
  );
}

/** An office that is away does not hold up the printout. */
export async function homeLetters(client: Client, { stay, region }: Split): Promise<{ letters: string[]; gap?: string }[]> {
  const missing = (name: string) => ({ letters: [], gap: settleWords.letterMissing(name) });
  try {
    const answer = await client.post('/v1/stays/{id}/letters', { path: { id: stay }, body: { language: language.value } });
    return [
      { letters: answer.letters.map(({ letter }) => letter) },
      ...answer.letters_missing.map((one) => missing(one.insurer_name)),
    ];
  } catch {
    return [missing(region?.name ?? '')];
  }
}
