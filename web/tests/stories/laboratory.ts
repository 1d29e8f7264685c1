import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { check, lossyStory, net, type Page, press, see, signIn } from '../harness';
import { switchLanguage } from '../harness/in_page';

const ACTUARY = 'insurer-a-adjuster';

/** Waits until the chart has this text, and compares it with the table. */
async function agreedCounts(page: Page, text: string) {
  await page.locator('.lab-chart', { hasText: text }).waitFor();
  const names = await page.locator('tbody td:first-child').allTextContents();
  const counts = (await page.locator('tbody td.num').allTextContents()).map((one) => Number(one.replaceAll(',', '')));
  assert.deepEqual(
    await page.locator('.lab-chart title').allTextContents(),
    names.map((name, at) => `${name}: ${counts[at]}`),
  );
  return counts;
}

const thousands = (counts: number[]) => counts.map((persons) => Math.abs(Math.round(persons / 1000)));

lossyStory('an actuary asks the laboratory, the bureau approves, and the answer opens the designer', async () => {
  const year = (await net.get(ACTUARY, '/v1/lab/questions')).allowed.last_year;
  const month = (n: number) => `${year}-${String((n % 12) + 1).padStart(2, '0')}`;
  const lines = (age: number, yuan: number, persons: number) =>
    Array.from(
      { length: persons },
      (_, n) => `P${age}-${n},${year - age}-03-01,${month(n)}-04,${month(n)}-09,C34.9,${yuan},0,${yuan}\n`,
    ).join('');
  const heading = 'person,birth,admitted,discharged,diagnosis,total,paid_by_basic,class_c\n';
  writeFileSync(`${net.root}/${year}.csv`, heading + lines(30, 3000, 9000) + lines(68, 21000, 4000) + lines(30, 3000, 1000));

  const page = await signIn(ACTUARY, '#/lab');
  await press(page, 'Ask a question');
  await page.getByLabel('Dimension 1').selectOption('age');
  await page.getByLabel('Dimension 2').selectOption('outside_catalogue');
  await page.getByLabel('Noise').selectOption('fine');
  await page.getByLabel('Purpose').fill('deductible <b>');
  await see(page, 'The answer costs 2,');
  await press(page, 'Send the question');
  await see(page, 'Waits for the bureau');

  const officer = await signIn('bureau-officer', '#/lab');
  await officer.getByText('deductible <b>').click();
  for (const label of ['Total expenses', 'Outside the catalogue']) await officer.getByLabel(label).fill('111,000,000');
  await press(officer, 'Approve');
  await see(officer, 'repeat another line');
  await check(officer, 'laboratory-doubt');
  await officer.getByLabel('I have checked this').check();
  await press(officer, 'Approve');

  // A bar is the sum of 82 cells, so its noise is nine times that of one.
  const counts = await agreedCounts(page, '±11.2 persons');
  await see(page, 'usually within 11.2 persons');
  assert.deepEqual(thousands(counts), [0, 9, 0, 4, 0, 0]);
  await page.evaluate(switchLanguage, 'zh');
  assert.deepEqual(await agreedCounts(page, '±11.2 人'), counts);
  await page.evaluate(switchLanguage, 'en');
  await check(page, 'laboratory');
  await page.getByLabel('Outside the catalogue').selectOption('20000');
  assert.deepEqual(thousands(await agreedCounts(page, '±1.2 persons')), [0, 0, 0, 4, 0, 0]);

  await press(page, 'Design a product with it');
  await see(page, 'too large for pricing');
  await see(page, 'yearly sum of outside_catalogue');
  await see(page, /1(2,9|3,0)\d\d bills, each stands for 1/);
  await page.locator('.result .named-values div', { hasText: /Persons paid(3,9|4,0)\d\d/ }).waitFor();
});
