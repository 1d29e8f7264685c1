import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { check, expectError, lossyStory, net, type Page, press, saveBy, search, see, signIn, story } from '../harness';

const OFFICER = 'insurer-b-registrar';
const NAME = { zh: '天一甬宁保（示例）', en: 'Tianyi Yongning (example)' };

const dayIn = (days: number) => new Date(Date.now() + days * 86_400_000).toISOString().slice(0, 10);
const select = (page: Page, label: string, text: string) =>
  page.getByLabel(label).setInputFiles({ name: 'tyynb.json', mimeType: 'application/json', buffer: Buffer.from(text) });

lossyStory('an actuary checks a product, tries it on a bill and publishes two versions', async () => {
  const terms = { ...JSON.parse(readFileSync('examples/products/tyynb-demo-2026.json', 'utf8')), name: NAME, to: dayIn(3) };
  const page = await signIn(OFFICER, '#/products');
  await select(page, 'Open a product file', JSON.stringify(terms).replace('"0.8"', '"80%"'));
  await see(page, /tiers.*ratio/);
  await select(page, 'Select a file again', JSON.stringify(terms));
  await see(page, '66,800');
  assert.equal(await page.locator('.legend').innerText(), 'Deductible 6,000, then 20%, 80%');
  await select(
    page,
    'Select a bill',
    JSON.stringify(
      await net.call('interfaces.console_stories.sample_stay', net.newPerson(), [
        ['手术费', 12000, 'A'],
        ['进口人工关节', 48000, 'C'],
      ]),
    ),
  );
  await see(page, '25,200.00');
  await see(page, /^48,000.00$/);
  await page.getByLabel('Select a bill').setInputFiles('examples/national-interface/corrected.json');
  await see(page, '7,600.00');
  await press(page, 'Publish as a new product');
  await see(page, 'Hash on the chain');
  const saved = readFileSync(await saveBy(page, 'Save the file'), 'utf8');
  assert.deepEqual(JSON.parse(saved), terms);
  await select(page, 'Open a next version', saved.replace('"0.8"', '"0.7"'));
  await press(page, 'Publish as version 2');
  await see(page, 'Hash on the chain');
  await see(page, '58,800');
  await press(page, 'Version 1');
  await see(page, '66,800');
  await check(page, 'product');
  await page.getByRole('link', { name: 'Products' }).click();
  await page.getByRole('row', { name: /example.*Version 2/ }).waitFor();
  await check(page, 'products');
});

story('an actuary adds a conditional ratio, a sublimit and a family deductible', async () => {
  const page = await signIn(OFFICER, '#/products');
  await page.getByLabel('Open a product file').setInputFiles('examples/products/million-medical.json');
  await page.getByText('Conditional ratios (1)').click();
  await press(page, 'Add a case');
  await see(page, 'Add at least one condition');
  const away = page.getByRole('group', { name: 'Case 2' });
  await away.getByLabel('Add a condition').selectOption('away');
  await away.getByLabel('Add a condition').selectOption('referral');
  await away.getByLabel('Ratio of tier 1').fill('80%');
  await page.getByText('Name and scope of this coverage').click();
  await page.getByLabel('Deductible counts').selectOption('family');
  await page.getByLabel('ordinary visits').check();
  const scope = page.getByRole('group', { name: 'Applies only if' });
  await scope.getByLabel('Add a condition').selectOption('hospital_grade');
  await scope.getByLabel('grade 2').check();
  await page.getByText('Sublimits (2)').click();
  await press(page, 'Add a sublimit');
  const visits = page.getByRole('group', { name: 'Sublimit 3' });
  await visits.getByLabel('It limits').selectOption('bills');
  await visits.getByLabel('Period').selectOption('year');
  await visits.getByLabel('At most').fill('20');
  await see(page, 'Covered expenses of a family in a year');
  await see(page, 'Terms checked: no errors');
  await check(page, 'design-conditions');
  await press(page, 'Publish as a new product');
  await see(page, 'Hash on the chain');
  await see(page, 'not settled by basic insurance and class "with basic insurance": 60%');
  await see(page, 'out of town and without referral: 80%');
  await see(page, /^grade 3 or grade 2$/);
  await see(page, 'up to 20 paid bills per year');
  await see(page, 'expenses count up to 200 per bed-day');
  await check(page, 'product-conditions');
});

lossyStory('an officer enrols a person with past cover, and the consent gets its effect', async () => {
  const [person, other] = [net.newPerson(), net.newPerson()];
  const product = await net.product('insurer-b', { from: dayIn(-60) });
  const page = await signIn(OFFICER, `#/enrolment/${product}/1`);
  expectError(page, /409/);
  for (const outcome of ['the consent has no effect yet', 'No second one was made']) {
    await page.getByLabel(/^ID number/).fill(other);
    await press(page, /^Enrol$/);
    await see(page, outcome);
  }
  await page.getByLabel(/^ID number/).fill(person);
  await page.getByLabel('First day of cover').fill(dayIn(-30));
  const prepared = await saveBy(page, 'Save a file for the bureau');
  await page.getByLabel('Send a signed file').setInputFiles(prepared);
  await see(page, 'No officer has signed');

  const bureau = await signIn('bureau-officer', '#/past-cover');
  await bureau.getByLabel("Open an insurer's file").setInputFiles(prepared);
  await see(bureau, person);
  await check(bureau, 'past-cover');
  await page.getByLabel('Send a signed file').setInputFiles(await saveBy(bureau, 'Sign: allow past cover for 1 person'));
  await page.getByRole('row', { name: /No evidence that the person agreed 2/ }).waitFor();
  await press(page, 'Ask the attestor again');
  await see(page, 'The attestor was asked again');
  await check(page, 'enrolment');

  const scope = {
    grantee: await net.institution('insurer-b'),
    purposes: ['HPAYMT'],
    classes: ['bill', 'clinical_summary', 'document'],
  };
  const [, { code }] = await net.post('bureau-officer', '/v1/authorizations', {
    ...scope,
    person: { value: person },
    to: dayIn(1100),
  });
  await page.getByRole('link', { name: 'Policies' }).click();
  await search(page, person);
  await see(page, 'Recorded in block');
  await press(page, 'Show amounts');
  await see(page, 'CNY 3,000,000.00');
  await check(page, 'policies');
  await page.getByLabel('One-time code').fill(code);
  await press(page, 'Ask the attestor again');
  await see(page, /^Has effect$/);
  const [policy] = (await net.cli(OFFICER, 'policy', 'list', '--person', person)).policies;
  assert.deepEqual([policy.from, policy.consent], [dayIn(-30), 'confirmed']);
});
