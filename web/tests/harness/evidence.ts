// Compares a report of the verify page with the output of `baolian verify`.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import type { Locator, Page } from 'playwright-core';
import { setting } from './network';

export const reportOf = (page: Page, name: string) => page.locator(`article[data-file="${name}"]`);

async function readReport(report: Element) {
  const facts = report.querySelector<HTMLDetailsElement>('.proof-facts');
  // As if it were opened, without the time to lay out all facts.
  if (facts) Object.assign(facts, { hidden: true, open: true });
  while (facts && !facts.querySelector('li')) await new Promise((resolve) => setTimeout(resolve));
  const texts = (selector: string, within = report) => [...within.querySelectorAll(selector)].map((one) => one.textContent);
  return {
    summary: [...texts('.proof-result p'), ...texts('dd').slice(0, 3), ...texts('.proof-worth .proof-limits li:first-child')],
    rows: [...report.querySelectorAll('tbody tr')].map((row) =>
      texts('td', row)
        .filter((cell) => cell !== '-')
        .join('|'),
    ),
    facts: texts('.proof-facts li'),
    limits: texts('details .proof-limits li'),
    chain: texts('details > p').slice(0, -1),
  };
}

/** The same summary, rows, facts, limits and block: nothing more and nothing less. */
export async function assertSaysAsCommand(report: Locator, file: string, genesis: string, language: string) {
  const shown = await report.evaluate(readReport);
  const printed = execFileSync(`${setting.build}/bin/baolian`, [
    'verify',
    file,
    '--genesis',
    genesis,
    '--facts',
    '--language',
    language,
  ]);
  const [summary = [], ...parts] = printed
    .toString()
    .split('\n\n')
    .map((part) => part.split('\n'));
  const [limits = [], chain] = parts.splice(-3);
  const [table = [], ...facts] = parts;
  assert.deepEqual(shown, {
    summary: summary.slice(-5).map((line) => line.replace(/^.*?(?:: |：)(.)/, (_, first) => first.toUpperCase())),
    rows: table.slice(1).map((row) =>
      row
        .trim()
        .split(/ {2,}/)
        .filter((cell) => cell !== '-')
        .join('|'),
    ),
    facts: facts.flat(),
    limits: limits.slice(1).map((line) => line.slice(2)),
    chain,
  });
}
