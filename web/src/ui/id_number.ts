// A search for a mistyped ID number must not look like one for a person without records.

import { api, badInput, defineWords, normalized, type PostBody } from '../core';

export const idNumberWords = defineWords({
  invalid: ['这不是有效的身份证号码：校验位不符。', 'This is not a valid ID number: its last character does not fit the others.'],
});

/** The node takes such a number only of a test person, or if it was enrolled so. Most often it is mistyped. */
export function hasWrongCheckDigit(number: string): boolean {
  if (!/^\d{17}[\dX]$/i.test(number)) return false;
  const rest = [...number.slice(0, 17)].reduce((sum, digit) => ((sum + Number(digit)) * 2) % 11, 0);
  return '10X98765432'[rest] !== number.slice(17).toUpperCase();
}

/** What to say when the search for `typed` has found nothing. */
export const notFoundText = (typed: string, usual: string) =>
  hasWrongCheckDigit(normalized(typed)) ? idNumberWords.invalid : usual;

export async function searchClaims(body: PostBody<'/v1/claims/search'> & { text: string }) {
  const found = await api.post('/v1/claims/search', { body });
  if (!body.after && found.claims.length === 0 && hasWrongCheckDigit(normalized(body.text)))
    throw badInput(idNumberWords.invalid);
  return found;
}
