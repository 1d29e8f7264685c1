import { writeFileSync } from 'node:fs';
import { check, expectError, lossyStory, net, press, see, signIn, waitFor } from '../harness';

const ADJUSTER = 'insurer-a-adjuster';

lossyStory('a bureau publishes a code table, and an adjuster chooses a candidate', async () => {
  const file = `${net.root}/对照表.csv`;
  writeFileSync(file, '国临版编码,医保版编码,医保版名称\nD38.199,D14.300,肺良性肿瘤\nD38.199,Q33.000,先天性囊性肺\nR69.x99,,\n');
  const bureau = await signIn('bureau-compliance', '#/code-maps');
  await bureau.getByLabel('Select a table').setInputFiles(file);
  await press(bureau, 'Publish 2 codes');
  await see(bureau, 'The map is published');
  await bureau.getByRole('searchbox', { name: 'Code or name' }).fill('良性');
  await bureau.keyboard.press('Enter');
  await see(bureau, 'These entries are similar');
  await check(bureau, 'code-maps');

  const person = net.newPerson();
  await net.enrol([person], 'insurer-a', await net.call('insurance.code_tables.publish_product'));
  const { claim } = (await net.call('support.insured_stays.report', 7901, person, [['手术费', 1000, 'A']], ['D38.199', '肺肿瘤']))
    .claims[0];
  const isInReview = async () => (await net.cli(ADJUSTER, 'claim', 'show', claim)).state === 'in_review';
  await waitFor('the claim is in review', isInReview);
  const page = await signIn(ADJUSTER, '#/todo');
  await page.getByRole('link', { name: new RegExp(`Decide.*${claim.slice(0, 8)}`) }).click();
  await page.getByRole('radio', { name: 'excludes it: decline' }).check();
  await see(page, 'Sign: pay CNY 0.00');
  await page.getByRole('radio', { name: '肺良性肿瘤' }).check();
  await page.getByLabel('Reason').fill('已核对病理报告');
  await check(page, 'claim-candidates');
  expectError(page, /404.*decision/);
  await press(page, 'Sign: pay CNY 1,000.00');
  await see(page, 'The decision is on the chain');
  await waitFor('the claim is decided', async () => !(await isInReview()));
});
