// The facts of a bill, which the API writes as FACT=VALUE.

import { listed, wordFor } from '../../core';
import { valueNames } from '../products/condition_words';

export const billFactsText = (facts: string[]) => listed(facts.map((one) => wordFor(valueNames, one.replace('=', '_'))));

/** Each value of one fact, with its text. */
export const factOptions = (name: string) =>
  Object.keys(valueNames)
    .filter((key) => key.startsWith(`${name}_`))
    .map((key) => `${name}=${key.slice(name.length + 1)}`)
    .map((fact) => [fact, billFactsText([fact])] as const);
