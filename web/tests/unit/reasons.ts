import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { REASONS } from '../../src/verify/reasons';

test('the reasons of decisions have the codes and sentences of the engine', () => {
  const source = (name: string) => readFileSync(`src/contracts/adjudication/${name}`, 'utf8').replace(/"\s+"/g, '');
  const [table = ''] = source('explain_reasons.cpp').split('});');
  const ofEngine = table
    .split('{ReasonCode::')
    .slice(1)
    .map((row) => {
      const [name] = row.split(',');
      const sentences = [...row.replaceAll('{}', '…').matchAll(/"(.*?)"/g)].map(([, text]) => text);
      return [Number(source('decision.h').match(`${name} = (\\d+)`)?.[1]), name, ...sentences.slice(-2)];
    });
  assert.deepEqual(REASONS, ofEngine);
});
