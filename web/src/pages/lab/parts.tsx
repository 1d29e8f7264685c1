// What the list, the form and the page of a question share.

import { type GetAnswer, inLanguage } from '../../core';
import { stateWords } from './words';

export type Lab = GetAnswer<'/v1/lab/questions'>;
export type Question = Lab['questions'][number];
export type Shown = GetAnswer<'/v1/lab/questions/{id}'>;

export const textOf = ({ zh, en }: { zh: string; en: string }) => inLanguage([zh, en]);

export function titleOf({ allowed }: Lab, { choices }: Question) {
  const by = choices.by.flatMap((name) => allowed.dimensions.filter((one) => one.dimension === name));
  return [choices.year, by.map((one) => textOf(one.title)).join(' × '), choices.only].filter(Boolean).join(' · ');
}

const UNKNOWN_FILE_HUNDREDTHS = 200;

/** In hundredths. */
export function budgetLeft(lab: Lab, to: string | null | undefined, year: number) {
  const bureau = lab.bureaus.find((one) => one.bureau === to);
  if (!bureau) return 0;
  const withoutAnswers = Math.max(0, bureau.budget_hundredths - UNKNOWN_FILE_HUNDREDTHS * bureau.unknown_files);
  return bureau.years.find((one) => one.year === year)?.left_hundredths ?? withoutAnswers;
}

const TONES = {
  open: 'warn',
  approved: 'accent',
  reading: 'accent',
  publishing: 'accent',
  answered: 'ok',
  refused: 'bad',
  ended: '',
};

export const State = ({ of }: { of: Question }) => (
  <span class={`chip ${of.error ? 'bad' : TONES[of.state]}`}>
    {of.error ? stateWords.failed : stateWords[of.state]}
    {of.percent_read != null && ` ${of.percent_read}%`}
  </span>
);
