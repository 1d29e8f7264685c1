// The node writes English. Each of its sentences reaches a page through this file, or as an error through ErrorNote.

import { inLanguage, language, listed, wordFor } from '../core/language';
import { hasEnglishSentence, valuesIn, withChinesePlaces } from './english';
import { REMARKS } from './messages';
import { causeOf, textOfCode } from './problem_words';
import { withoutCommands } from './without_commands';

/** What a bureau compares. */
const SETTLEMENT_PARTS: Record<string, string> = {
  person: '患者',
  total: '总费用',
  basic_pool: '统筹支付',
  serious_illness: '大病保险',
  aid: '医疗救助',
  other_funds: '其他基金',
  class_c: '丙类费用',
};
const CLAUSE = /(?:“[^”]*”|[^：；。\n])+/g;
const UNKNOWN = '系统有一条提示尚无中文，请查看英文原文或联系管理员。';

const withChineseRemarks = (text: string) => REMARKS.reduce((out, one) => one.replace(out, `\n${one.zh}\n`), text);
const withEnglishRemarks = (text: string) => REMARKS.reduce((out, one) => (one.en ? one.replace(out, one.en) : out), text);

// The path of a field and two words are too few for a sentence.
const isEnglish = (text: string) => hasEnglishSentence(text) || text.endsWith(' is missing');

/** `isWhole`: the text says all that the message says. Parts of the message may be Chinese already. */
function translate(message: string, code?: string): { text: string; isWhole: boolean } {
  if (language.value === 'en') return { text: withEnglishRemarks(message), isWhole: true };
  if (!isEnglish(message)) return { text: message, isWhole: true };
  let isWhole = true;
  const named = message.replace(
    /(settlement differs in )([a-z_, ]+)/,
    (_, start: string, parts: string) => start + listed(parts.split(', ').map((part) => wordFor(SETTLEMENT_PARTS, part))),
  );
  const text = withChineseRemarks(named).replace(CLAUSE, (found) => {
    const clause = found.replace(/^[;:. ]+/, '');
    const placed = withChinesePlaces(clause);
    if (!isEnglish(placed)) return placed.replace(/ *: $/, '：').replace(/; $/, '；');
    isWhole = false;
    const cause = causeOf(clause) ?? (code ? textOfCode(code) : UNKNOWN);
    const values = valuesIn(withoutCommands(clause), cause);
    return values ? `${cause.replace(/。$/, '')}（涉及：${values}）。` : cause;
  });
  return { text: text.replaceAll('\n', '').replace(/。[。；]/g, '。'), isWhole };
}

/** What remains for a page of a message that may speak of the command line. */
const forPage = (text: string, code?: string) => withoutCommands(text) || (text && (causeOf(text) ?? textOfCode(code ?? '')));

/** For a place that takes only text. Prefer NodeText, which also offers the original. */
export const nodeText = (message: string, code?: string) => forPage(translate(message, code).text, code);

/** The node's own words. A Chinese page shows them only on request. */
export function Original({ text = '', forOperator }: { text?: string; forOperator?: boolean }) {
  const shown = forOperator ? text : withoutCommands(text);
  if (!shown) return null;
  if (language.value === 'en') return <p class="small soft">{shown}</p>;
  return (
    <details class="original small no-print">
      <summary>英文原文</summary>
      <p lang="en" translate={false}>
        {shown}
      </p>
    </details>
  );
}

type NodeTextProps = {
  of?: string | null;
  /** A Chinese form that the node or the page has, which may be incomplete. */
  zh?: string;
  /** Of an error. Its text stands for a sentence that has no Chinese form. */
  code?: string;
  /** Advice for work on the node's machine keeps its commands. */
  forOperator?: boolean;
};

export function NodeText({ of, zh, code, forOperator }: NodeTextProps) {
  if (!of) return null;
  const { text, isWhole } = translate(inLanguage([zh || of, of]), code);
  return (
    <>
      {forOperator ? text : forPage(text, code)}
      {!isWhole && <Original text={of} forOperator={forOperator} />}
    </>
  );
}

/** A reason is an employee's text and stays as it is. The node stores its own two reasons in both languages. */
export function storedReason(text?: string | null): string {
  const [, zh, en] = /^(.*。) ?((?:With the newest logs|A decision was voided after).*)$/.exec(text ?? '') ?? [];
  return zh && en ? inLanguage([zh, en]) : (text ?? '');
}
