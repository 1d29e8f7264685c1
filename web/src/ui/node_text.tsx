// The node writes English. Each of its sentences reaches a page through this file, or as an error through ErrorNote.

import { inLanguage, language, listed, wordFor } from '../core/language';
import { hasEnglishSentence, patternOf, valuesIn, withChinesePlaces } from './chinese/phrases';
import { REMARKS, SETTLEMENT_PARTS } from './chinese/remarks';
import { causeOf } from './problem_words';

const PATTERNS = REMARKS.map(([part, zh]) => [patternOf(part), `\n${zh}\n`] as const);
const CLAUSE = /(?:“[^”]*”|[^：；。\n])+/g;
const UNKNOWN = '系统有一条提示尚无中文，请查看英文原文或联系管理员。';

// The path of a field and two words are too few for a sentence.
const isEnglish = (text: string) => hasEnglishSentence(text) || text.endsWith(' is missing');

/** `isWhole`: the text says all that the message says. Parts of the message may be Chinese already. */
function translate(message: string): { text: string; isWhole: boolean } {
  if (language.value === 'en' || !isEnglish(message)) return { text: message, isWhole: true };
  let isWhole = true;
  const named = message.replace(
    /(settlement differs in )([a-z_, ]+)/,
    (_, start: string, parts: string) => start + listed(parts.split(', ').map((part) => wordFor(SETTLEMENT_PARTS, part))),
  );
  const text = PATTERNS.reduce((out, [pattern, zh]) => out.replace(pattern, zh), named).replace(CLAUSE, (found) => {
    const clause = found.replace(/^[;:. ]+/, '');
    const placed = withChinesePlaces(clause);
    if (!isEnglish(placed)) return placed.replace(/ *: $/, '：').replace(/; $/, '；');
    isWhole = false;
    const cause = causeOf(clause) ?? UNKNOWN;
    const values = valuesIn(clause, cause);
    return values ? `${cause.replace(/。$/, '')}（涉及：${values}）。` : cause;
  });
  return { text: text.replaceAll('\n', '').replace(/。[。；]/g, '。'), isWhole };
}

/** For a place that takes only text. Prefer NodeText, which also offers the original. */
export const nodeText = (message: string) => translate(message).text;

/** The node's own words. A Chinese page shows them only on request. */
export function Original({ text }: { text?: string }) {
  if (!text) return null;
  if (language.value === 'en') return <p class="small soft">{text}</p>;
  return (
    <details class="original small no-print">
      <summary>英文原文</summary>
      <p lang="en" translate={false}>
        {text}
      </p>
    </details>
  );
}

/** `zh`: a Chinese form that the node or the page has, which may be incomplete. */
export function NodeText({ of, zh }: { of?: string | null; zh?: string }) {
  if (!of) return null;
  const { text, isWhole } = translate(inLanguage([zh || of, of]));
  return (
    <>
      {text}
      {!isWhole && <Original text={of} />}
    </>
  );
}

/** A reason is an employee's text and stays as it is. The node stores its own two reasons in both languages. */
export function storedReason(text?: string | null): string {
  const [, zh, en] = /^(.*。) ?((?:With the newest logs|A decision was voided after).*)$/.exec(text ?? '') ?? [];
  return zh && en ? inLanguage([zh, en]) : (text ?? '');
}
