import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { check, expectError, lossyStory, net, newPage, PHONE, press, saveBy, see, signIn, story } from '../harness';

const OFFICER = 'hospital-a-registrar';

async function sendBrokenLog(page: Page, time: string, person: string) {
  const broken = Array.from({ length: 12 }, (_, at) => `昨天,E${at},${person},R\n`).join('');
  writeFileSync(`${net.root}/broken.csv`, `time,reader,person,action\n${time},DR,${person},R\n${broken}`);
  await page.getByLabel('Send a log').setInputFiles(`${net.root}/broken.csv`);
  await press(page, 'Show all 12');
  await page.getByRole('row', { name: /^14 its time is not like/ }).waitFor();
  await check(page, 'access-logs-unreadable');
  const [saved] = await Promise.all([page.waitForEvent('download'), press(page, 'Save the unreadable lines')]);
  assert.equal(readFileSync(await saved.path(), 'utf8'), `\uFEFFtime,reader,person,action\n${broken}`);
}

lossyStory('a compliance officer uploads a log, and searches it by person and by employee', async () => {
  const [person, other] = [net.newPerson(), net.newPerson()];
  const time = new Date(Date.now() - 60_000).toISOString();
  const lines = [`${time},D71,${person},R`, `${time},D72,${person},U`, `${time},D71,${other},U`];
  writeFileSync(`${net.root}/pacs.csv`, ['time,reader,person,action', ...lines].join('\n'));
  const page = await signIn('hospital-b-compliance', '#/access-logs');
  await press(page, 'Connect a system');
  await page.getByRole('textbox', { name: 'System' }).fill('pacs');
  await page.getByLabel('Send a log').setInputFiles(`${net.root}/pacs.csv`);
  await see(page, 'the node has 3 accesses of it');
  await press(page, 'Report now');
  await see(page, 'The report is on the chain');
  await page.keyboard.press('Escape');
  const third = `${time},D73,${net.newPerson()},R`;
  writeFileSync(`${net.root}/export.csv`, ['time,reader,person,action', ...lines, third].join('\n'));
  await press(page, /^pacs$/);
  await page.getByLabel('Check an export').setInputFiles(`${net.root}/export.csv`);
  await see(page, '1 not reported');
  await press(page, 'Send these lines');
  await see(page, 'The lines are sent. 4 accesses compared: 0 still missing');
  await page.keyboard.press('Escape');

  await page.getByRole('link', { name: 'Audit search' }).click();
  await page.getByLabel('ID number').fill(person);
  await page.keyboard.press('Enter');
  await see(page, '2 only reported');
  await see(page, 'Your question is recorded too');
  const { entries } = await net.cli('hospital-b-compliance', 'audit', 'staff', '--action', 'audit person');
  assert.equal(entries.at(-1).about, person);

  await page.getByRole('row', { name: 'opened' }).getByRole('link').click();
  await see(page, 'What did this employee access');
  await press(page, /^Search$/);
  await see(page, 'The evidence is not only about this employee');
  const rows = readFileSync(await saveBy(page, 'Save as CSV'), 'utf8')
    .split('\r\n')
    .filter((row) => row.includes(',pacs,'));
  assert.deepEqual(rows.map((row) => row.split(',')[9]).sort(), ['changed', 'opened']);
  assert.equal(new Set(rows.map((row) => row.split(',')[3])).size, 1);
  await net.cli('hospital-b-registrar', 'access', 'end', '--system', 'pacs');
});

story('a clerk connects a system and finds a lost line; auditor, counter and phone see the accesses', async () => {
  const person = net.newPerson();
  const time = new Date(Date.now() - 60_000).toISOString();
  const log = (...actions: string[]) => {
    writeFileSync(
      `${net.root}/log.csv`,
      ['time,reader,person,action', ...actions.map((one) => `${time},D${one},${person},${one}`)].join('\n'),
    );
    return `${net.root}/log.csv`;
  };
  const page = await signIn(OFFICER, '#/access-logs');
  writeFileSync(
    `${net.root}/visits.csv`,
    `number,name,department,from,to\n${person},王五,内科,2026-01-05,\n,王六,内科,2026-01-05,`,
  );
  await page.getByLabel('Send list of visits').setInputFiles(`${net.root}/visits.csv`);
  await see(page, '1 entry stored. Left out for lack of a number: 1.');
  await press(page, 'Connect a system');
  await page.getByRole('textbox', { name: 'System' }).fill('his');
  await page.getByLabel('Send a log').setInputFiles(log('R', 'E'));
  await see(page, '2 new accesses');
  await page.keyboard.press('Escape');
  await press(page, /^his$/);
  await page.getByLabel('Check an export').setInputFiles(log('R', 'U', 'E'));
  await see(page, '1 not reported');
  await check(page, 'access-logs');
  await press(page, 'Send these lines');
  await see(page, '1 sent now');
  writeFileSync(`${net.root}/refused.csv`, `time,reader,person,action,鉴权状态\n${time},D9,${person},R,拒绝`);
  expectError(page, /400/);
  await page.getByLabel('Send a log').setInputFiles(`${net.root}/refused.csv`);
  await press(page, 'Read it as: Outcome');
  await check(page, 'access-logs-doubt');
  await press(page, 'Read the file again');
  await see(page, '0 new accesses');
  await sendBrokenLog(page, time, person);
  await page.getByLabel('Issuers of patient ids').fill('HIS');
  await press(page, 'Save the issuers');
  await see(page, '0 accesses got a person');
  await press(page, 'Disconnect the system');
  await press(page, 'Yes, end it');
  await see(page, 'The report is on the chain');

  for (const [profile, address] of [
    ['bureau-auditor', '#/audit'],
    ['hospital-a-registrar', '#/counter'],
  ] as const) {
    const asker = await signIn(profile, address);
    await asker.getByLabel('ID number').fill(person);
    await asker.keyboard.press('Enter');
    if (address === '#/counter') await press(asker, /^Accesses$/);
    await see(asker, '2 only reported');
    await asker.getByLabel('Also show 1 result of searches').check();
    await asker.getByRole('cell', { name: 'listed' }).waitFor();
    if (address !== '#/audit') continue;
    await check(asker, 'audit-reported');
  }

  const phone = await newPage({ viewport: PHONE });
  expectError(phone, /401/);
  await phone.goto(`${net.url(OFFICER)}/#/my`);
  for (const label of ['Passphrase', 'Type it again']) await phone.getByLabel(label).fill('八个字以上的口令啊');
  await phone.keyboard.press('Enter');
  const key = (await phone.locator('code').innerText()).replace(/\s/g, '');
  await net.post(OFFICER, '/v1/phones', { person: { value: person }, key, form: '2026-0120' });
  await press(phone, 'Yes, register');
  await see(phone, "changed your data in the institution's own system");
  await check(phone, 'phone-reported');
});
