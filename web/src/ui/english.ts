// Finds English sentences, places and values in a message of the node.

/**
 * Three words in a row, two of them in lower case: names and codes are none. Quotations and commands do not count.
 * The stories send this function to the browser as text, so it uses nothing outside itself.
 */
export function hasEnglishSentence(text: string): boolean {
  const tokens = text.replace(/“[^”]*”|"[^"]*"|\bbaoliand?(?: [\w-]+)+/g, '|').match(/(?:[\w'./=-]|,(?=\d))+|\S/g) ?? [];
  const shapes = tokens
    .filter((token) => !/^[\d.,]+$/.test(token))
    .map((token) => (/^[a-z']+\.?$/.test(token) ? 'w' : /^[A-Za-z']+\.?$/.test(token) ? 'W' : '|'));
  return /ww[wW]|wWw|Www/.test(shapes.join(''));
}

const PLACES: [RegExp, string][] = [
  [/\blines? (\d+(?:(?:-|, )\d+)*)/g, '第 $1 行'],
  [/\bcolumn ([A-Z]+|\d+)\b/g, '第 $1 列'],
  [/\bentry (\d+)(?: \((?:contained )?(\w+)\))?/g, '条目 $1 $2'],
  [/\bcall (\d+)/g, '第 $1 笔交易'],
  [/\bitem (\d+)/g, '明细 $1'],
  [/\bliability (\d+)/g, '责任 $1'],
  [/\bdeductible group (\d+)/g, '免赔额组 $1'],
  [/\bclass (\d+)/g, '人群 $1'],
  [/\band (\d+) more/g, '及另外 $1 处'],
];

export const withChinesePlaces = (text: string) => PLACES.reduce((out, [place, zh]) => out.replace(place, zh), text);

const VALUE = new RegExp(
  [
    ...PLACES.map(([place]) => place.source),
    '“[^”]*”|"[^"]*"',
    // The name of a field: in quotes, or before the colon at the start of a clause.
    "'\\w+'|(?:^|: )[\\w.]+(?=: )",
    // Amounts, days, ids, paths and Chinese names.
    '(?:[\\w./[\\]（）\\p{Script=Han}-]|\\b[,:](?=\\d))+',
  ].join('|'),
  'gu',
);

/** What a reader needs of a message in any language, unless `told` has it already. */
export function valuesIn(message: string, told = ''): string {
  const find = (text: string) =>
    [...text.matchAll(VALUE)]
      .filter(
        (found) => /[\d"“'/:_\p{Script=Han}]|\w\.\w/u.test(found[0]) || (found.index === 0 && text[found[0].length] === ':'),
      )
      .map(([value]) => withChinesePlaces(value.replace(/^: |\.$|'/g, '')).trim());
  const known = new Set([...find(told), ...find(told.replace(/[（）\p{Script=Han}]/gu, ' '))]);
  const isTold = (value: string) => known.has(value) || (!/\d/.test(value) && told.includes(value));
  const values = find(message.replace(/\([^()]* in a request\)/g, '')).filter((value) => !isTold(value));
  return [...new Set(values)].join('、');
}
