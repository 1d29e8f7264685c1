// The page that verifies evidence, opened from a file and without a network.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { newPage, type Page, see, setting, story } from '../harness';
import { assertSaysAsCommand, reportOf } from '../harness/evidence';

const GOLDEN = 'tests/golden';
const READS = `${GOLDEN}/v2/contracts/reads.json`;
const GENESIS = `${GOLDEN}/v2/contracts/genesis.json`;

async function openPage() {
  const page = await newPage({ offline: true });
  await page.goto(`file://${setting.build}/share/baolian/console/verify.html`);
  return page;
}

const give = (page: Page, files: Record<string, Buffer | string>) =>
  page
    .locator('input')
    .setInputFiles(
      Object.entries(files).map(([name, content]) => ({ name, mimeType: 'text/plain', buffer: Buffer.from(content) })),
    );

story('the verify page says of every golden file what the command says', async () => {
  const page = await openPage();
  const folders = readdirSync(GOLDEN)
    .filter((name) => /^v\d+$/.test(name))
    .flatMap((version) => readdirSync(`${GOLDEN}/${version}`).map((name) => `${GOLDEN}/${version}/${name}`));
  let count = 0;
  for (const folder of folders) {
    const files = readdirSync(folder)
      .filter((name) => name.endsWith('.json'))
      .map((name) => `${folder}/${name}`);
    await give(page, Object.fromEntries(files.map((file) => [file, readFileSync(file)])));
    await reportOf(page, files.find((one) => !one.endsWith('genesis.json')) ?? '').waitFor();
    await page.locator('.proof-full[aria-pressed=false]').evaluateAll((all: HTMLElement[]) => {
      for (const button of all) button.click();
    });
    for (const language of ['zh', 'en']) {
      await page.locator(`.switch [lang=${language}]`).dispatchEvent('click');
      for (const file of files.filter((one) => !one.endsWith('genesis.json'))) {
        await assertSaysAsCommand(reportOf(page, file), file, `${folder}/genesis.json`, language);
        count += 1;
      }
    }
  }
  assert(count >= 60, `only ${count} reports`);
});

story('the verify page takes files that were saved again, and refuses changed ones', async () => {
  const page = await openPage();
  const text = readFileSync(READS, 'utf8');
  const utf16 = (content: string) => Buffer.from(content, 'utf16le');
  const changed = (key: string) =>
    text.replace(new RegExp(`(?<="${key}": "[^"]+)[0-9a-f](?=")`), (digit) => (digit === '1' ? '2' : '1'));
  const byVerdict = {
    holds: [
      `\uFEFF${text.replaceAll('\n', '\r\n')}`,
      JSON.stringify(JSON.parse(text)),
      utf16(`\uFEFF${text}`),
      utf16(`\uFEFF${text}`).swap16(),
      utf16(text),
      execFileSync('iconv', ['-f', 'UTF-8', '-t', 'GB18030', READS]),
    ],
    changed: [
      ...['signature', 'chain_id', 'state_root', 'timestamp', 'operation', 'receipt', 'value'].map(changed),
      text.replace('Proved', 'Proven'),
    ],
    incomplete: [text.slice(0, text.indexOf('"proofs"'))],
    newer_version: [JSON.stringify({ ...JSON.parse(text), version: 99 })],
    other_genesis: [readFileSync(`${GOLDEN}/v3/evidence/state.json`)],
    no_evidence: ['', '{}', '<b>a letter</b>'],
  };
  const files = Object.entries(byVerdict).flatMap(([verdict, all]) =>
    all.map((content, at) => [`${verdict} ${at}`, content] as const),
  );
  await give(page, { genesis: utf16(`\uFEFF${readFileSync(GENESIS)}`), ...Object.fromEntries(files) });
  for (const [name] of files) assert.equal(await reportOf(page, name).getAttribute('data-verdict'), name.split(' ')[0], name);
  await see(page, 'Not verified: 14 of 20 files.');
  await see(page, 'Another program has saved this file again.');
  // Paper has the limits that the screen folds away.
  await page.evaluate(() => dispatchEvent(new Event('beforeprint')));
  await see(page, 'The certificate is worth what its signers are');
  await give(page, { 'genesis.json': readFileSync(GENESIS).subarray(0, -9) });
  await see(page, 'genesis.json is no valid genesis file');
  assert.equal(await page.locator('article').count(), 0);
});
