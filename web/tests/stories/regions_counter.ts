// These stories go on where the demonstration of two regions ends, at the addresses that it prints.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { check, lossyStory, net, newPage, type Page, press, saveBy, see } from '../harness';

const menu = (page: Page, name: string) => page.getByRole('navigation').getByRole('link', { name }).click();
const row = (page: Page, name: RegExp) => page.getByRole('row', { name }).first();
const selectFile = (page: Page, name: string) => page.locator('input[type=file]').setInputFiles(`${net.root}/${name}`);

async function visit(node: string) {
  const page = await newPage({ demo: true });
  await page.goto(net.url(node));
  await page.locator('nav.tasks').waitFor();
  return page;
}

async function enterForm(page: Page, number: string) {
  await page.getByLabel('Number of the signed form').fill(number);
  await page.keyboard.press('Enter');
}

lossyStory('a clerk in Chengdu settles with the insurers of Ningbo', async () => {
  const page = await visit('chengdu/hospital-a');
  await page.getByRole('navigation').getByRole('link', { name: 'Counter', exact: true }).click();
  await press(page, /^Cover/);
  await page.getByLabel('ID number').fill('999999197205180042');
  await page.keyboard.press('Enter');
  await see(page, 'No policy covers this person');
  await page.getByLabel('Insured in').selectOption('330200');
  await enterForm(page, 'YD-0002');
  await row(page, /top-up.*Ready/).waitFor();
  await page.getByRole('link', { name: 'Go on to the bill' }).click();
  await selectFile(page, 'next-patient.json');
  await see(page, "First enter the form's number");
  assert.equal(await page.getByRole('button', { name: /^Settle$|Only report/ }).count(), 0);
  await enterForm(page, 'YD-0002');
  await row(page, /city cover/).waitFor();
  await check(page, 'regions-preview');
  await press(page, /^Settle$/);
  await press(page, /Check out: CNY.23,200.00 paid/);
  await see(page, 'Settled. Nothing is open');
  await check(page, 'regions-split');
  await page.evaluate('window.print = () => {}');
  await press(page, 'Print the breakdown');
  assert.match((await page.locator('#printout').textContent()) ?? '', /Insured in 宁波/);
  assert.equal(await page.locator('#printout .sheet').count(), 3);
});

lossyStory('office and hospital have the same account, and the hospital notes the transfer', async () => {
  const office = await visit('ningbo/office');
  await press(office, 'Show the sums of hospitals');
  await row(office, /锦江第一医院/).click();
  await see(office, /We pay 锦江第一医院 CNY.55,200.00/);
  const page = await visit('chengdu/hospital-a');
  await menu(page, 'Monthly accounts');
  await row(page, /Ningbo/).click();
  await see(page, /Ningbo pays us CNY.55,200.00/);
  assert.match(readFileSync(await saveBy(page, 'Save as CSV'), 'utf8'), /,16400.00,-2400.00\r\n/);
  await check(page, 'regions-account');
  await page.getByLabel("The bank's reference").fill('BANK-0072');
  await press(page, 'Note the transfer');
  await see(page, /55,200.00 in all are noted, with reference BANK-0072/);
});

lossyStory('a stay that is sent while the office is away is a task', async () => {
  const page = await visit('chengdu/hospital-a');
  await net.call('stop_home');
  await selectFile(page, 'later-stay.json');
  await press(page, 'Only report');
  await press(page, 'Send to the home region');
  await page.getByLabel('Insured in').selectOption('330200');
  await enterForm(page, 'YD-0003');
  await see(page, 'Ningbo has not answered');
  await menu(page, 'Stays');
  await row(page, /ZY-DEMO-00001.*Sent to 宁波/).waitFor();
  await press(page, 'Tasks');
  await row(page, /ZY-DEMO-00002.*Ningbo has not answered/).waitFor();
});

lossyStory('the bureau is warned before it removes a region', async () => {
  const page = await visit('chengdu/bureau');
  const directory = JSON.parse(readFileSync(await saveBy(page, 'Save the directory'), 'utf8'));
  directory.regions.shift();
  await page
    .locator('input[type=file]')
    .setInputFiles({ name: 'regions.json', mimeType: '', buffer: Buffer.from(JSON.stringify(directory)) });
  await see(page, 'It removes 宁波');
  await press(page, 'Publish 1 region');
  await page.getByText('330200', { exact: true }).waitFor({ state: 'detached' });
});
