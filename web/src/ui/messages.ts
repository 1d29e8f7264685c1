// The catalogue of messages: what each code of the node means, read from the lists that the programs are built from.

import receiptCodes from '../../../src/contracts/codes.def' with { type: 'text' };
import programCodes from '../../../src/core/errc.def' with { type: 'text' };
import chinese from '../../../src/messages_zh.def' with { type: 'text' };
import apiCodes from '../../../src/node/runtime/base/api_codes.def' with { type: 'text' };
import { type Language, language } from '../core/language';
import { withoutCommands } from './without_commands';

type Message = [happened: string, advice: string];

const ENTRY = /^[A-Z_]+\((\w+),(?:\s*\d+,)?\s*"([^"]*)",\s*"([^"]*)"/gm;
const MARKUP = /\[([^\]]*)\]\([^)]*\)|`/g;

const entriesIn = (list: string) =>
  [...list.replace(/"\s+"/g, '').replace(MARKUP, '$1').matchAll(ENTRY)].map(
    ([, code = '', happened = '', advice = '']): [string, Message] => [code, [happened, advice]],
  );

export const MESSAGES: Record<Language, [code: string, message: Message][]> = {
  zh: entriesIn(chinese),
  en: [programCodes, apiCodes, receiptCodes].flatMap(entriesIn),
};

/** The sentences for a page, in its language. None for a code that only a newer node knows. */
export const messageOf = (code: string) =>
  MESSAGES[language.value]
    .find(([name]) => name === code)?.[1]
    .map(withoutCommands)
    .filter(Boolean);
