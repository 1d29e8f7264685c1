import assert from 'node:assert/strict';
import { readFileSync, statSync, writeFileSync } from 'node:fs';
import { check, expectError, loginFile, net, newPage, type Page, press, see, story, submitLogin } from '../harness';

const ADJUSTER = 'insurer-b-adjuster';
const PASSPHRASE = 'seven green lanterns';

async function loginWithOwnPassphrase(): Promise<string> {
  const [file, phrase] = [`${net.root}/own.login.json`, `${net.root}/own.passphrase`];
  const make = (content: string | Buffer) => {
    writeFileSync(phrase, content);
    return net.cli(ADJUSTER, 'member', 'login-file', file, '--passphrase-file', phrase);
  };
  await assert.rejects(make('short'), /at least 8/);
  await assert.rejects(make(Buffer.from(PASSPHRASE, 'utf16le')), /UTF-16/);
  await make(`\uFEFF${PASSPHRASE}\r\n`);
  await assert.rejects(make(PASSPHRASE), /already_exists/);
  assert.equal(statSync(file).mode & 0o777, 0o600);
  return file;
}

async function selectWrongFiles(page: Page, file: string) {
  const changed = (field: string) => JSON.stringify({ ...JSON.parse(readFileSync(file, 'utf8')), [field]: 'ab'.repeat(32) });
  const refusals: [content: string, says: string][] = [
    ['', 'The file is empty'],
    ['null', 'not a login file'],
    [readFileSync(await net.call('profile', ADJUSTER), 'utf8'), 'This is a profile'],
    [changed('chain_id'), 'another chain'],
    [changed('fingerprint'), 'another node'],
    [readFileSync(await loginFile('hospital-a-registrar'), 'utf8'), 'another institution'],
  ];
  for (const [content, says] of refusals) {
    await page
      .locator('input[type=file]')
      .setInputFiles({ name: 'x.json', mimeType: 'text/plain', buffer: Buffer.from(content) });
    await see(page, says);
    assert.equal(await page.getByLabel('Passphrase').count(), 0);
  }
}

story('a member signs in on a computer whose clock is wrong', async () => {
  const file = await loginWithOwnPassphrase();
  const page = await newPage();
  await page.clock.setSystemTime(Date.now() - 3 * 3_600_000);
  await page.goto(`${net.url(ADJUSTER)}/#/members`);
  await selectWrongFiles(page, file);
  await submitLogin(page, file, 'not the passphrase');
  await see(page, 'The passphrase is wrong');
  await check(page, 'login');

  await page.getByLabel('Passphrase').fill(PASSPHRASE);
  await press(page, 'Sign in');
  await see(page, 'up to date');
  await see(page, 'not for your roles');
  await press(page, 'Lock');
  await page.reload();
  const stored = () => page.evaluate(() => JSON.stringify([localStorage, sessionStorage, document.cookie]));
  assert.match(await stored(), /keystore/);
  assert.ok(!(await stored()).includes(PASSPHRASE));
  await page.evaluate(() => localStorage.setItem('baolian.filters', '{}'));
  await press(page, 'Remove from this computer');
  await see(page, 'Select your login file');
  assert.doesNotMatch(await stored(), /keystore|filters/);
});

story('a member who is suspended is locked out', async () => {
  const profile = 'hospital-b-doctor';
  const page = await newPage();
  expectError(page, /40[13]/);
  await page.goto(net.url(profile));
  const file = await loginFile(profile);
  await submitLogin(page, file, net.passphrase(profile));
  await see(page, 'up to date');
  await net.cli('hospital-b-security', 'member', 'suspend', JSON.parse(readFileSync(file, 'utf8')).member);
  await see(page, 'is suspended');
  await submitLogin(page, file, net.passphrase(profile));
  await see(page, 'is suspended');
  assert.equal(await page.getByRole('navigation').count(), 0);
});
