// The catalogue of messages: what each code and each cause means, read from the lists that the programs are built from.

import receiptCodes from '../../../src/contracts/codes.def' with { type: 'text' };
import programCodes from '../../../src/core/errc.def' with { type: 'text' };
import claims from '../../../src/messages/causes_claims.def' with { type: 'text' };
import counter from '../../../src/messages/causes_counter.def' with { type: 'text' };
import files from '../../../src/messages/causes_files.def' with { type: 'text' };
import insurance from '../../../src/messages/causes_insurance.def' with { type: 'text' };
import node from '../../../src/messages/causes_node.def' with { type: 'text' };
import persons from '../../../src/messages/causes_persons.def' with { type: 'text' };
import records from '../../../src/messages/causes_records.def' with { type: 'text' };
import regions from '../../../src/messages/causes_regions.def' with { type: 'text' };
import chinese from '../../../src/messages/codes_zh.def' with { type: 'text' };
import remarks from '../../../src/messages/remarks.def' with { type: 'text' };
import apiCodes from '../../../src/node/runtime/base/api_codes.def' with { type: 'text' };
import { type Language, language } from '../core/language';
import { Cause } from './patterns';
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

const causesIn = (list: string) =>
  [...list.matchAll(/^CAUSE\((.*)\)$/gm)].map(([, texts]) => new Cause(...(JSON.parse(`[${texts}]`) as [string, string])));

export const CAUSES = [claims, counter, files, insurance, node, persons, records, regions].flatMap(causesIn);
export const REMARKS = causesIn(remarks);

/** The sentences for a page, in its language. None for a code that only a newer node knows. */
export const messageOf = (code: string) =>
  MESSAGES[language.value]
    .find(([name]) => name === code)?.[1]
    .map(withoutCommands)
    .filter(Boolean);
