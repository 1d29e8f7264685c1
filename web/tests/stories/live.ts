import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { check, net, newPage, saveBy, see, signIn, story, waitFor } from '../harness';

const discharge = (count: number) => net.call('support.live_stays.discharge', count);
const payouts = async (page: Page) => Number(await page.locator('.live-count').last().innerText());

async function seeAs(page: Page, who: string, text: string | RegExp) {
  const [view] = await Promise.all([page.context().waitForEvent('page'), page.getByRole('link', { name: who }).click()]);
  await see(view, text);
  await view.close();
}

story('a newcomer sees a discharge become a payout, and looks at it from four sides', async () => {
  const page = await newPage({ demo: true });
  await page.goto(`${net.url('bureau')}/#/live`);
  await see(page, '5 institutions, one chain');
  await discharge(5);
  await see(page, /^refused$/);
  await see(page, 'no claim. The reason is not on the chain');
  const reports = await discharge(6);
  const claim = reports.at(-1).claims[0].claim.slice(0, 8);
  await see(page, `claim ${claim}`);
  await see(page, 'an adjuster decides');
  const newest = page.locator('.live-stay').first();
  await newest.getByText('settled').waitFor();
  await newest.click();
  await check(page, 'live');

  await seeAs(page, 'the patient', '3,112.90');
  await seeAs(page, 'an adjuster', claim);
  await seeAs(page, 'the hospital counter', '东海人寿保险');
  await seeAs(page, 'an auditor', claim);

  const before = await payouts(page);
  await discharge(1);
  await waitFor('one more payout', async () => (await payouts(page)) > before);
  assert.equal(await newest.getAttribute('aria-expanded'), 'true', 'the picked row stays in its place');
  await newest.press('Escape');
  await newest.getByText('四明健康保险').waitFor();
});

story('an insurer sees only its own claims live', async () => {
  await discharge(3);
  const page = await signIn('insurer-b-adjuster', '#/live');
  await see(page, /^settled$/);
  await page.keyboard.press('j');
  await page.keyboard.press('Enter');
  await see(page, 'as seen by');
  assert.deepEqual(await page.locator('.live-views a').allInnerTexts(), ['an adjuster']);
  assert.doesNotMatch(await page.locator('.live-stays').innerText(), /东海人寿保险|no claim/);
  assert.equal(await page.locator('.live-count').first().innerText(), '–');
});

story("the bureau begins with the city's dashboard, and narrows it to one insurer", async () => {
  await discharge(2);
  const page = await signIn('bureau-compliance');
  const figure = (name: string) => page.locator(`[data-figure=${name}] .dashboard-figure`).innerText();
  await waitFor('the claims are counted', async () => Number(await figure('claims')) > 0);
  await waitFor('the payouts say that they are not published', async () => (await figure('payouts')) === 'not published yet');
  await check(page, 'dashboard');
  await page.getByRole('link', { name: '四明健康保险' }).click();
  await page.locator('.head').getByText('四明健康保险').waitFor();
  const saved = readFileSync(await saveBy(page, 'Save as CSV'), 'utf8');
  assert.match(saved, /^\uFEFFBy,Name,Persons insured,Stays,Claims,.*,Mean time to settle \(seconds\),/);
  assert.match(saved, /^Insurer,四明健康保险,(\d*,){6}\d+\.\d,/m);
  assert.doesNotMatch(saved, /东海人寿保险/);
});
