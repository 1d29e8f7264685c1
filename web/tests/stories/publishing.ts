import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { check, expectError, lossyStory, net, type Page, press, saveBy, search, see, signIn, story, waitFor } from '../harness';

const OFFICER = 'insurer-a-registrar';
const ADJUSTER = 'insurer-a-adjuster';
const SELECT = 'Select and check a list';

const dayIn = (days: number) => new Date(Date.now() + 8 * 3_600_000 + days * 86_400_000).toISOString().slice(0, 10);
const fill = (page: Page, label: string, text: string) => page.getByLabel(label, { exact: true }).fill(text);
const select = (page: Page, label: string, name: string, text: string) =>
  page.getByLabel(label).setInputFiles({ name, mimeType: '', buffer: Buffer.from(text) });
const row = (page: Page, name: RegExp) => page.getByRole('row', { name });
const menu = (page: Page, name: string) => page.getByRole('navigation').getByRole('link', { name }).click();
const example = (name: string) => readFileSync(`examples/products/${name}.json`, 'utf8');

function billsOf(...totals: number[]) {
  const line = (total: number) => `${net.newPerson()},1979-03-12,2026-03-01,2026-03-05,K35,${total},0,${total}`;
  return ['person,birth,admitted,discharged,diagnosis,total,paid_by_basic,class_c', ...totals.map(line)].join('\n');
}

lossyStory('an actuary compares two designs over past bills and publishes one', async () => {
  const page = await signIn(OFFICER, '#/products');
  await press(page, 'Design a product');
  await fill(page, 'Deductible', '12,000');
  await fill(page, 'Persons: adult', '10,000');
  await fill(page, 'Premium: adult', '100');
  await fill(page, 'Premium: minor', '60');
  await press(page, 'Copy as design B');
  await fill(page, 'Deductible', '6000');
  await press(page, 'Add a tier');
  await fill(page, 'End of tier 1', '5000');
  await page.locator('td', { has: page.getByLabel('End of tier 1'), hasText: 'Must be above the line before' }).waitFor();
  assert.ok(await page.getByRole('button', { name: 'Publish design B' }).isDisabled());
  await fill(page, 'End of tier 1', '20,000');
  await fill(page, 'Ratio of tier 1', '20');
  await fill(page, 'Ratio of tier 2', '0.8');
  await see(page, 'Type a percentage such as 80%');
  await fill(page, 'Ratio of tier 2', '80%');
  await see(page, 'Above 48,000 design B pays more');

  // Of the 32,000 that the funds leave, A pays 14,000 and B 12,400.
  await page.getByLabel('Select past bills').setInputFiles('examples/national-interface/corrected.json');
  await see(page, 'payouts change by −1,600.00');

  // A pays 0 + 5,600 + 61,600, and B pays 800 + 2,800 + 66,800.
  await fill(page, 'Each bill stands for', '10');
  await select(page, 'Select past bills', 'bills.csv', billsOf(10_000, 20_000, 100_000));
  await see(page, '67.2%');
  await see(page, '70.4%');
  await see(page, 'payouts change by +32,000.00, and 10 more persons');
  await check(page, 'design');
  assert.match(readFileSync(await saveBy(page, 'Export the results'), 'utf8'), /Payouts,672000.00,704000.00.*67.2%,70.4%/s);
  await press(page, '中文');
  assert.match(readFileSync(await saveBy(page, '导出测算结果'), 'utf8'), /已读取的列：A“person”、B“birth”.*没有未读取的列/);
  await press(page, 'English');

  await page.getByLabel('Pre-existing diseases have other ratios').check();
  await fill(page, 'Codes of these diseases', 'c00-c97，N18');
  await fill(page, 'Pre-existing: Ratio of tier 2', '50');
  await see(page, 'from before your last change');
  await see(page, 'B: Pre-existing');
  await menu(page, 'Policies');
  await page.getByLabel('Employer or school').waitFor();
  await menu(page, 'Products');
  await press(page, 'Continue the draft');
  await press(page, 'Publish design B as a new product');
  await see(page, 'C00–C97, N18');
  const { groups, classes } = JSON.parse(readFileSync(await saveBy(page, 'Save the file'), 'utf8'));
  assert.deepEqual(groups[0].pre_existing_tiers[1], { above: '20000.00', ratio: '0.5' });
  assert.deepEqual([groups[0].amount, classes[1].premium], ['6000.00', '60.00']);
  await menu(page, 'Products');
  await page.getByRole('button', { name: 'Design a product' }).waitFor();
  assert.equal(await page.getByText('your draft').count(), 0);
});

story('an actuary adds liabilities and an exclusion', async () => {
  const page = await signIn(OFFICER, '#/products');
  await press(page, 'Design a product');
  await press(page, 'Add a fixed benefit');
  await see(page, 'CNY 50.00 for each day in hospital.');
  await press(page, 'Remove this coverage');
  await press(page, 'Add a coverage');
  await see(page, 'takes all items of');
  await press(page, 'Move up');
  await page.getByText('takes all items of').waitFor({ state: 'detached' });
  await page.getByText('Excluded diagnoses (0)').click();
  await press(page, 'Add codes');
  await fill(page, 'First code', 'O00-O99');
  await see(page, 'Type one code in each field');
  await fill(page, 'First code', 'Z41');
  await page.getByText('Name and scope of this coverage').click();
  await fill(page, 'Coverage in English', 'Outside the catalogue');
  await see(page, 'Terms checked: no errors');
  await check(page, 'design-liability');
  const { liabilities, excluded_diagnoses } = JSON.parse(readFileSync(await saveBy(page, 'Save the file'), 'utf8'));
  assert.deepEqual([liabilities[0].name.en, liabilities[0].group, liabilities.length], ['Outside the catalogue', 2, 2]);
  assert.deepEqual(excluded_diagnoses, [{ system: '', first: 'Z41', last: 'Z41' }]);
});

lossyStory('two insurers share a product with a list', async () => {
  const terms = JSON.parse(example('students'));
  terms.sharers = [{ institution: await net.institution('insurer-b'), share: '0.3' }];
  terms.provenance.push({ path: 'sharers', kind: 'assumed', source: 'for this test' });
  const page = await signIn(OFFICER, '#/products');
  await select(page, 'Open a product file', 'students.json', JSON.stringify(terms));
  await select(page, 'Select list-critical', 'list.json', example('list-critical-illnesses'));
  await press(page, 'Daily benefit');
  await see(page, 'CNY 50.00 for each day in hospital, at most 30 days of a stay.');
  const prepared = await saveBy(page, 'Save a file for the co-insurers');

  const sharer = await signIn('insurer-b-registrar', '#/products');
  await sharer.getByLabel('Open a shared product').setInputFiles(prepared);
  await see(sharer, 'Deductible 100, then 90%');
  const signed = await saveBy(sharer, 'Sign: bear 30% of the payouts');
  await press(page, 'Close');
  const list = JSON.parse(example('list-critical-illnesses'));
  await select(page, "Select a list's file", 'list.json', JSON.stringify({ ...list, entries: list.entries.slice(1) }));
  await press(page, /^Publish .* entries/);
  await see(page, 'published as version 2');
  await page.getByLabel('Open a shared product').setInputFiles(signed);
  await press(page, 'Publish as a new product');
  await page.locator('dd', { hasText: /30%$/ }).waitFor();
});

async function approve(page: Page, bureau: Page, shown: RegExp) {
  const prepared = await saveBy(page, 'Save a file for the bureau');
  await press(page, 'Close');
  await bureau.getByLabel("Open an insurer's file").setInputFiles(prepared);
  await row(bureau, shown).waitFor();
  return saveBy(bureau, 'Sign: allow the change of 1 policy');
}

async function act(page: Page, person: string, action: string) {
  await search(page, '');
  await page.getByLabel('Employer or school').waitFor();
  await search(page, person);
  await page.locator('.head', { hasText: 'Recorded in' }).waitFor();
  await page.getByRole('button', { name: action, exact: true }).click();
}

async function send(page: Page, signed: string) {
  await Promise.all([page.waitForResponse('**/changes/send'), page.getByLabel('Send a signed file').setInputFiles(signed)]);
  await see(page, '1 policy changed');
}

function publishForEmployees(days: number) {
  const terms = JSON.parse(example('tyynb-demo-2026'));
  const classes = [{ id: 1, name: { zh: '职工', en: 'employees' }, premium: '100.00' }];
  const provenance = [...terms.provenance, { path: 'classes', kind: 'assumed', source: 'for this test' }];
  const changes = { classes, provenance, premium_sources: ['own_account', 'policyholder'], from: dayIn(-1), to: dayIn(days) };
  return net.call('publish', { ...terms, ...changes }, 'insurer-a');
}

async function recordPremium(page: Page) {
  await menu(page, 'Policies');
  await fill(page, 'Employer or school', 'Harbour Works');
  await page.getByLabel('State').selectOption('pending');
  await press(page, 'Premium received');
  await press(page, 'Record the premium');
  await see(page, 'The premium is recorded');
  await press(page, 'Close');
  await see(page, 'No policy matches');
  await menu(page, 'Products');
  await page.getByRole('button', { name: 'Design a product' }).waitFor();
  await page.goBack();
  await see(page, 'No policy matches');
  assert.equal(await page.getByLabel('Employer or school').inputValue(), 'Harbour Works');
  await page.getByLabel('State').selectOption('');
}

lossyStory("an officer imports an employer's list, and changes its policies", async () => {
  const product = await publishForEmployees(30);
  const [leaves, dies, waits, heir] = [net.newPerson(), net.newPerson(), net.newPerson(), net.newPerson()];
  const list = `姓名,身份证号,缴费方式\n张一,${leaves},单位\n李二,${dies},单位\n王三,${waits},个人账户\n赵四,9.99999E+17,单位\n合计,4,`;

  const page = await signIn(OFFICER, `#/import/${product}/1`);
  await fill(page, 'Employer or school (optional)', 'Harbour Works');
  await select(page, SELECT, 'asked.csv', `身份证号,是否参加\n${leaves},是\n${dies},否`);
  await row(page, /^3 refused/).waitFor();
  await select(page, SELECT, 'staff.csv', list);
  await see(page, 'nobody is enrolled yet: 3 persons can be insured, 1 line refused');
  assert.deepEqual((await net.get(OFFICER, `/v1/policies?product=${product}`)).policies, []);
  await press(page, 'Enrol 3 persons');
  await see(page, 'has no result yet');
  await see(page, 'Imported: 3 persons insured, 1 line refused');
  await row(page, /^4 .*王三/).waitFor();
  await row(page, /^5 refused.*spreadsheet.*赵四/).waitFor();
  await check(page, 'import');
  assert.equal(readFileSync(await saveBy(page, 'Save the refused lines'), 'latin1').slice(0, 2), 'PK');

  await recordPremium(page);

  const bureau = await signIn('bureau-officer', '#/past-cover');
  await act(page, waits, 'End');
  assert.equal(await page.getByLabel('Why it ends').inputValue(), 'request');
  await press(page, 'Close');
  await act(page, leaves, 'End');
  await fill(page, 'Last day of cover', dayIn(5));
  await fill(page, 'Number of the signed form', 'L-4');
  await send(page, await approve(page, bureau, new RegExp(`${leaves}.*Left the employer.*L-4`)));

  await act(page, dies, 'Opening balances');
  await page.getByLabel('Expenses so far').first().fill('20,000');
  await page.getByLabel('Paid so far').first().fill('2,800');
  await send(page, await approve(page, bureau, /Paid before: CNY 2,800.00/));
  await act(page, dies, 'End');
  await page.getByLabel('Why it ends').selectOption('death');
  await fill(page, 'Number of the certificate', 'D-17');
  await send(page, await approve(page, bureau, new RegExp(`${dies}.*Death.*D-17`)));
  await search(page, '');
  await row(page, new RegExp(`ends early on ${dayIn(5)}`)).waitFor();
  await row(page, /ended early|ends early/)
    .nth(1)
    .waitFor();
  await check(page, 'policy-list');

  await act(page, dies, 'Change the payee');
  await fill(page, "The new payee's ID number", heir);
  await fill(page, 'Number of the signed form', 'H-3');
  await press(page, 'Enter the payee');
  await see(page, 'is proposed');
  const second = await signIn(ADJUSTER, '#/policies');
  await act(second, dies, 'Change the payee');
  await fill(second, "The new payee's ID number", heir);
  await press(second, 'Enter the payee');
  await see(second, 'The payee is now');

  await bureau.evaluate(`location.hash = '#/figures/${product}'`);
  await bureau.locator('.totals', { hasText: /Persons3Premium \(CNY\)300/ }).waitFor();
  await check(bureau, 'figures');
});

lossyStory("a bureau records agreements, and an insurer a bank's list", async () => {
  const product = await publishForEmployees(31);
  const [paid, short, failed] = [net.newPerson(), net.newPerson(), net.newPerson()];
  const bureau = await signIn('bureau-officer', '#/agreed');
  await bureau.getByLabel('Insurer', { exact: true }).selectOption(await net.institution('insurer-a'));
  await fill(bureau, 'Last day of the consent', dayIn(1200));
  await select(
    bureau,
    SELECT,
    'agreed.csv',
    `姓名,身份证号,是否同意\n张一,${paid},是\n李二,${short},是\n王三,${failed},否\n赵四,9.99999E+17,是`,
  );
  await row(bureau, /^4 refused.*王三/).waitFor();
  await check(bureau, 'agreed');
  await press(bureau, 'Record 2 lines');
  await see(bureau, '2 lines recorded, 2 refused.');

  const page = await signIn(OFFICER, `#/import/${product}/1`);
  await fill(page, 'Last day of cover', dayIn(40));
  const lines = [paid, short, failed].map((person) => `${person},个人账户,蓝色`);
  await select(page, SELECT, 'staff.csv', ['待老王过目,,', '身份证号,缴费方式,标签', ...lines].join('\n'));
  await see(page, '蓝色');
  assert.ok(await page.getByRole('button', { name: 'Enrol 3 persons' }).isDisabled());
  await check(page, 'import-doubts');
  await page.getByLabel('I have checked the unknown columns').check();
  await press(page, 'Enrol 3 persons');
  await see(page, 'Consents without effect so far: 1.');

  await menu(page, 'Premiums received');
  await page.getByRole('heading', { name: 'Premiums received' }).waitFor();
  const debits = `身份证号,实缴金额,交易状态\n${failed},100,失败\n${short},60,成功\n${paid},100,成功`;
  await select(page, SELECT, 'bank.csv', debits);
  await press(page, 'Record 2 lines');
  await row(page, /^3 refused.*60.00.*not the premium/).waitFor();
  await row(page, /^4 recorded/).waitFor();
  await check(page, 'premiums');
  assert.equal((await net.get(OFFICER, `/v1/policies?product=${product}&state=pending`)).policies.length, 2);
});

lossyStory('an adjuster answers on a pre-existing disease and a fixed benefit', async () => {
  const terms = JSON.parse(example('tyynb-demo-2026'));
  const diagnoses = [{ system: '', first: 'C00', last: 'C97' }];
  const benefit = { per: 'year', amount: '30000.00' };
  const name = { zh: '恶性肿瘤保险金', en: 'Cancer benefit' };
  terms.groups[0].pre_existing_tiers = [{ above: '6000.00', ratio: '0.5' }];
  terms.liabilities[3] = { id: 4, name, decider: 'person', limit: '300000.00', covered: [], not_covered: [], benefit, diagnoses };
  terms.provenance.push({ path: 'pre_existing', kind: 'assumed', source: 'for this test' });
  const person = net.newPerson();
  await net.enrol([person], 'insurer-a', await net.call('publish', { ...terms, pre_existing: diagnoses }, 'insurer-a'));
  const [{ claim }] = (await net.reportStay(person, [['自费材料', 16000, 'C']], { diagnosis: ['C18', '结肠恶性肿瘤'] })).claims;
  const state = async () => (await net.cli(ADJUSTER, 'claim', 'show', claim)).state;
  await waitFor('the claim is opened', async () => (await state()) !== 'filed');
  // This bureau has no program that knows earlier treatments.
  const page = await signIn(ADJUSTER, `#/claims/${claim}`);
  await press(page, 'Take over and decide');
  await page.getByRole('radio', { name: 'Yes: the ratio' }).check();
  await page.getByRole('radio', { name: 'It is due' }).check();
  await see(page, 'Cancer benefit: fixed benefit 30,000.00');
  await page.getByLabel('Reason (the person').fill('病历记载两年前已确诊');
  expectError(page, /404.*decision/); // a repeated request finds the proposal gone
  await press(page, 'Sign: pay CNY 35,000.00');
  await waitFor('the claim is decided', async () => ['decided', 'paid', 'closed'].includes(await state()));
  assert.equal((await net.cli(ADJUSTER, 'claim', 'explain', claim)).decisions.at(-1).payable_fen, 3_500_000);
});
