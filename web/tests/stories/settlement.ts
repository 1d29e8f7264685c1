import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import {
  check,
  expectError,
  type Json,
  lossyStory,
  net,
  type Page,
  press,
  saveBy,
  see,
  signIn,
  story,
  updatedNow,
  waitFor,
} from '../harness';

const CLERK = 'hospital-a-registrar';
const ADJUSTER = 'insurer-a-adjuster';
const FUNDS = { 'basic-pool': 38000, 'serious-illness': 4500, aid: 1500 };

const menu = (page: Page, name: string) => page.getByRole('navigation').getByRole('link', { name }).click();
const row = (page: Page, name: RegExp) => page.getByRole('row', { name });
const heading = (page: Page, name: RegExp) => page.getByRole('heading', { name }).waitFor();

/** Enter presses this button without a Tab or a click before it. */
async function enterOn(page: Page, name: RegExp) {
  await page.locator(':focus:not(:disabled)', { hasText: name }).waitFor();
  await page.keyboard.press('Enter');
}

async function insure(person: string, example: string, insurer: string) {
  await net.enrol([person], insurer, await net.call('support.insured_stays.publish', example, insurer));
}

async function selectBill(page: Page, number: number, person: string, items: Json[], funds = {}) {
  const buffer = Buffer.from(
    JSON.stringify(updatedNow(await net.call('support.insured_stays.settled_bundle', number, person, items, funds))),
  );
  await page.locator('input[type=file]').setInputFiles({ name: 'stay.json', mimeType: '', buffer });
}

/** A bill for the time of that stay, with other numbers. */
async function selectCopy(page: Page, number: number, person: string, items: Json[]) {
  const bundleOf = (n: number) => net.call('support.insured_stays.settled_bundle', n, person, items, FUNDS);
  const stayIn = (bundle: Json) => bundle.entry.find((one: Json) => one.resource.resourceType === 'Encounter').resource;
  const copy = await bundleOf(number + 80);
  stayIn(copy).period = stayIn(await bundleOf(number)).period;
  await page
    .locator('input[type=file]')
    .setInputFiles({ name: 'copy.json', mimeType: '', buffer: Buffer.from(JSON.stringify(copy)) });
}

async function revokeAtSecondInsurer(person: string, clerk: string) {
  const { consents } = await net.cli('bureau-officer', 'consent', 'list', '--person', person);
  const insurer = await net.institution('insurer-b');
  const { consent } = consents.find(({ grantee }: Json) => grantee === insurer);
  const { height } = await net.cli('bureau-officer', 'consent', 'revoke', consent, '--form', '2026-0301');
  await net.get(clerk, `/v1/status?min_height=${height}`);
}

async function takeMissingConsent(page: Page, person: string) {
  await revokeAtSecondInsurer(person, CLERK);
  await page.getByLabel('ID number').fill(person);
  await page.keyboard.press('Enter');
  await row(page, /top-up.*Consent missing/).waitFor();
  await check(page, 'cover');
  await press(page, 'Take the consent');
  await page.getByLabel('Number of the signed form').fill('2026-0302');
  await press(page, 'Record the consent');
  await row(page, /top-up.*Ready/).waitFor();
  await enterOn(page, /Go on to the bill/);
}

async function printout(page: Page): Promise<string> {
  await page.evaluate('window.print = () => {}');
  await enterOn(page, /Print the breakdown/);
  return (await page.locator('#printout').textContent()) ?? '';
}

lossyStory('a clerk checks the cover, settles with three insurers, prints, and corrects the bill', async () => {
  const person = net.newPerson();
  await insure(person, 'counter-city', 'insurer-a');
  await insure(person, 'counter-copayment', 'insurer-a');
  await insure(person, 'counter-top-up', 'insurer-b');
  const page = await signIn(CLERK, '#/cover');
  await takeMissingConsent(page, person);
  const items = [
    ['手术费', 56000, 'A'],
    ['进口耗材', 37000, 'C'],
  ];
  await selectBill(page, 311, person, [...items, ['自费药品', 3000, null]], FUNDS);
  await row(page, /city cover.*Needs a document/).waitFor();
  await see(page, 'you confirm its validation errors first');
  await selectBill(page, 311, person, [...items, ['自费药品', 3000, 'C']], FUNDS);
  await row(page, /Patient.*16,200.00/).waitFor();

  await net.kill('insurer-b');
  await enterOn(page, /^Settle$/);
  await see(page, 'Check out: CNY 26,200.00 paid');
  await row(page, /No answer.*about 10,000.00/).waitFor();
  assert.equal(await page.getByText('reported before').count(), 0);
  await check(page, 'settle');
  await net.startStopped();
  await enterOn(page, /Check out: CNY 16,200.00 paid/);
  const printed = await printout(page);
  assert.match(printed, /18,800.00.*7,000.00.*10,000.00.*16,200.00/s);
  assert.match(printed, /Printed by.*Cashier's signature.*Seal/s);
  const [, name = '?', code = '?'] = /Name(\p{sc=Han}{3}).*?Verification code([0-9a-f-]{21})/su.exec(printed) ?? [];
  assert.ok(printed.includes(`To: ${name} (`));
  assert.equal(await page.locator('#printout .person-letter').count(), 3);
  const { letters } = (await net.post(CLERK, '/v1/letters/query', { person: { value: person } }))[1];
  assert.ok(letters.every((one: Json) => one.letter !== 'waits'));
  assert.equal(new Set(letters.map((one: Json) => one.product_name_en)).size, 3);

  await menu(page, 'Settle a discharge');
  await page.getByLabel('Select discharge files').waitFor({ state: 'attached' });
  await selectBill(page, 311, person, [...items, ['自费药品', 3000, 'C']], FUNDS);
  await heading(page, /This bill is reported already/);
  assert.equal(await page.locator('.large-sum').count(), 0);
  await page.getByRole('button', { name: 'Open the settlement' }).waitFor();
  assert.equal(await page.getByRole('button', { name: /^Settle/ }).count(), 0);
  await selectCopy(page, 311, person, items);
  await see(page, 'May be paid twice');
  await selectBill(page, 311, person, items, FUNDS);
  await enterOn(page, /Correct the bill/);
  await heading(page, /The patient gets CNY.600.00 back/);
  await row(page, /−2,400.00 by the correction.*16,400.00/).waitFor();
  await menu(page, 'Stays');
  const search = async (text: string) => {
    await page.getByLabel('Stay, person').fill(text);
    await page.keyboard.press('Enter');
  };
  await search(name);
  await row(page, new RegExp(`00311 ${name}`)).waitFor();
  await search(code);
  await see(page, 'the settlement has changed since');
  await search('');
  await press(page, 'Tasks');
  await row(page, /00311.*−600.00/).click();
  await enterOn(page, /Record: CNY 600.00 paid back/);
  await page.getByText('Refunded or corrected').first().waitFor();
  await heading(page, /Nothing is open/);
  await page.goBack();
  await page.getByRole('button', { name: 'Tasks', pressed: true }).waitFor();
});

lossyStory('an adjuster sees what was corrected, and signs a payout with an overpayment', async () => {
  const person = net.newPerson();
  await net.enrol([person]);
  const [{ claim }] = (await net.call('support.desk_stays.report', 312, person, [['自费材料', 30000, 'C']])).claims;
  await waitFor('the payment', async () => /paid|closed/.test((await net.get(ADJUSTER, `/v1/claims/${claim}`)).state));
  const counter = await signIn(CLERK, '#/discharge');
  await selectBill(counter, 312, person, [
    ['自费材料', 9900, 'C'],
    ['抗肿瘤药品', 100, 'C', 'XL01EB'],
  ]);
  expectError(counter, /409|422/);
  await press(counter, 'Correct the bill');
  await press(counter, 'The selected bill is right');
  await heading(counter, /Adjusters are reviewing 1 payout/);
  await row(counter, /decided earlier.*Manual review/).waitFor();
  assert.equal(await counter.getByText('the patient pays this part first').count(), 0);

  const page = await signIn(ADJUSTER, `#/todo/${claim}`);
  await row(page, /自费材料.*30,000.00.*9,900.00.*−20,100.00/).waitFor();
  await page.getByRole('radio', { name: 'Not R2' }).check();
  await page.getByLabel('Reason').fill('不属于特定药品');
  await check(page, 'claim-corrected');
  expectError(page, /404.*decision/);
  await press(page, 'Sign: CNY 800.00 approved, CNY 10,800.00 paid in all');
  await waitFor('the overpayment', async () =>
    (await net.cli(ADJUSTER, 'claim', 'cases')).cases.some(
      (one: { overpayment_fen?: number }) => one.overpayment_fen === 1_000_000,
    ),
  );
});

story('an open page does not replace a bill that was settled meanwhile, and its payout is no missing payment', async () => {
  const [person, clerk] = [net.newPerson(), 'hospital-b-registrar'];
  await net.enrol([person]);
  const page = await signIn(clerk, '#/discharge');
  await selectBill(page, 318, person, [['自费材料', 32000, 'C']]);
  await row(page, /^Patient/).waitFor();
  const newer = await net.call('support.insured_stays.settled_bundle', 318, person, [['自费材料', 30000, 'C']], {});
  const [, { stay, payers }] = await net.post(clerk, '/v1/counter/settle?wait_ms=30000', newer);
  expectError(page, /409|422/);
  await press(page, /^Settle$/);
  await page.getByRole('dialog', { name: 'Which bill is the newest?' }).getByText('CNY 30,000.00').first().waitFor();
  await press(page, 'Not now');
  assert.equal((await net.get(clerk, `/v1/stays/${stay}`)).total, 3_000_000);

  const desk = await signIn(ADJUSTER, '#/payments');
  await press(desk, 'Show amounts');
  await press(desk, 'Compare with the chain');
  await see(desk, 'went to the monthly accounts');
  assert.equal(await row(desk, new RegExp(payers[0].claim.slice(0, 8))).count(), 0);
});

lossyStory('a clerk discards the wrong draft; the paid stay is not called settled while a policy lacks its consent', async () => {
  const [person, clerk] = [net.newPerson(), 'hospital-b-registrar'];
  await net.enrol([person], 'insurer-a');
  await net.enrol([person], 'insurer-b');
  await revokeAtSecondInsurer(person, clerk);
  const send = async (yuan: number) => {
    const bill = await net.call('support.insured_stays.settled_bundle', 319, person, [['手术费', yuan, 'A']], {
      'basic-pool': 400,
    });
    assert.equal((await net.post(clerk, '/v1/drafts', bill))[0], 200);
  };
  await send(9000);
  const page = await signIn(clerk, '#/counter');
  await press(page, /^Cover/);
  await page.getByLabel('ID number').fill(person);
  await page.keyboard.press('Enter');
  await page.getByRole('link', { name: 'Go on to the bill' }).click();
  await row(page, /00319.*9,000.00/).waitFor();
  await check(page, 'drafts');
  await row(page, /00319/).click();
  await row(page, /^Patient/).waitFor();
  await send(900);
  expectError(page, /409|422/);
  await press(page, /^Settle/);
  await page.getByRole('dialog').getByText('CNY 900.00').first().waitFor();
  await press(page, 'Not now');
  await press(page, 'Back to the waiting bills');
  await row(page, /00319.*9,000.00.*Conflicts/).click();
  await row(page, /^Patient/).waitFor();
  await press(page, 'Discard');
  await press(page, 'Remove from the list');
  await row(page, /00319.*900.00/).click();
  await page.getByRole('button', { name: /^Settle/ }).click();
  await see(page, 'A further policy lacks a consent');
  await press(page, /Check out: CNY 500.00 paid/);
  await page.getByRole('button', { name: /^Print/ }).waitFor();
  await heading(page, /The amounts are not final|A further policy has no claim yet/);
  await page.keyboard.press('/');
  await see(page, 'No bill from your billing system is waiting');
});

lossyStory('a clerk previews, settles and corrects with calls of the national interface', async () => {
  const person = net.newPerson();
  await net.enrol([person]);
  const today = new Date(Date.now() + 8 * 3_600_000).toISOString().slice(0, 10);
  const example = readFileSync('examples/national-interface/corrected.json', 'utf8').replace(
    /2026-[\d-]+ [\d:]+/g,
    `${today} 00:00:01`,
  );
  const page = await signIn('hospital-b-registrar', '#/discharge');
  const selectCalls = (count: number, last: string) => {
    const calls = JSON.parse(example.replaceAll('999999198806150011', person)).slice(0, count);
    calls.at(-1).infno = last;
    const buffer = Buffer.from(JSON.stringify(calls));
    return page.locator('input[type=file]').setInputFiles({ name: 'calls.json', mimeType: '', buffer });
  };
  expectError(page, /4\d\d/);
  await selectCalls(4, '2303');
  await row(page, /Patient.*25,200.00/).waitFor();
  assert.equal(await page.getByRole('button', { name: /^Settle|report/i }).count(), 0);
  await check(page, 'pre-settlement');
  await selectCalls(4, '2304');
  await enterOn(page, /^Settle$/);
  await enterOn(page, /Check out: CNY 25,200.00 paid/);
  await heading(page, /Nothing is open/);

  // A report of this file would only cancel the bill, so it must not stand beside the preview.
  await page.keyboard.press('/');
  await selectCalls(7, '2303');
  await row(page, /Patient.*24,400.00/).waitFor();
  await press(page, "Go on with the file's cancellation");
  await page.getByRole('button', { name: 'Correct the bill' }).waitFor();
  assert.equal(await page.getByText(/24,400/).count(), 0);
  await selectCalls(7, '2304');
  await row(page, /Patient.*24,400.00/).waitFor();
  await enterOn(page, /Correct the bill/);
  // The hospital's own cashier may have paid back after the 2305.
  await page.getByLabel('Paid by the patient in all').fill('25,200');
  await press(page, 'Record the amount collected');
  await heading(page, /The patient gets CNY.800.00 back/);

  await press(page, 'Reverse the bill');
  await page
    .getByRole('dialog')
    .getByRole('button', { name: /^Reverse/ })
    .click();
  await heading(page, /^Reversed. The patient gets CNY.25,200.00 back/);
  await page.getByRole('link', { name: 'Journal' }).waitFor();
  await check(page, 'reversed');
  await page.evaluate('window.print = () => {}');
  await press(page, 'Print the breakdown');
  assert.match((await page.locator('#printout').textContent()) ?? '', /Reversal of a settlement.*Stay9999992601.*Printed20/s);
});

lossyStory('an adjuster resumes the payouts after a restore', async () => {
  await net.call('interfaces.console_stories.mark_as_restored', 'insurer-b');
  const page = await signIn('insurer-b-adjuster', '#/payments');
  await see(page, 'This node was restored');
  await page.getByRole('link', { name: 'See the tasks' }).click();
  await page.getByRole('link', { name: 'Enter what the restore has lost' }).click();
  await see(page, 'The payees that you named');
  await check(page, 'recovering');
  await press(page, 'All is entered: resume');
  await see(page, 'The task is answered');
  await page.getByText('This node was restored').waitFor({ state: 'detached' });
  assert.equal((await net.get('insurer-b-adjuster', '/v1/status')).recovering, false);
});

/** For the month end: 10.00 by bank. */
async function payUnderProductWithPremium() {
  const person = net.newPerson();
  const terms = JSON.parse(readFileSync('examples/products/million-medical.json', 'utf8'));
  await net.enrol([person], 'insurer-a', await net.call('publish', { ...terms, classes: terms.classes.slice(0, 1) }));
  const bill = await net.call('support.insured_stays.settled_bundle', 399, person, [['手术费', 20010, 'A']], {
    'basic-pool': 10000,
  });
  const [, { discharges }] = await net.post(CLERK, '/v1/discharges', bill);
  const claim = discharges[0].claims[0].claim;
  await waitFor('the payment', async () => ['paid', 'closed'].includes((await net.cli(ADJUSTER, 'claim', 'show', claim)).state));
}

// It uses the payouts of the first story. No later story runs a command, because commands keep the old time.
lossyStory('a hospital confirms the money of a month, and a regulator does so for another account', async () => {
  await payUnderProductWithPremium();
  await net.call('interfaces.console_stories.move_to_next_month');
  const page = await signIn(CLERK, '#/accounts');
  await row(page, /东海.*Due.*23,400.00/).click();
  await row(page, /00311.*16,400.00.*−2,400.00/).waitFor();
  await page.goBack();
  await row(page, /东海.*Due.*23,400.00/).click();
  await row(page, /00311.*16,400.00/).waitFor();
  await check(page, 'account');
  assert.match((await page.locator('main .only-print').first().textContent()) ?? '', /甬江第一医院 · Printed by .+ · 20\d\d-/);
  assert.match(readFileSync(await saveBy(page, 'Save as CSV'), 'utf8'), /,2,16400.00,-2400.00\r\n/);
  await press(page, 'Confirm the payment');
  await page.getByLabel("The bank's reference").fill('BANK-0072');
  expectError(page, /4\d\d/);
  await page.getByLabel('Amount that arrived').fill('25,800');
  await press(page, 'Sign: the money');
  await page.getByRole('alert').waitFor();
  await page.keyboard.press('Escape');
  await press(page, 'Confirm the payment');
  await page.getByLabel('Amount that arrived').fill('23,400');
  await press(page, 'Sign: the money');
  await see(page, /confirmed the money.*BANK-0072/);

  const officer = await signIn('bureau-compliance', '#/counters');
  await officer.getByLabel('Month').selectOption({ index: 1 });
  await row(officer, /四明健康保险 1 1 100%/).waitFor();
  await press(officer, "Confirm in the receiver's place");
  await officer.getByLabel('Payer').selectOption({ label: '四明健康保险' });
  await officer.getByLabel('Receiver', { exact: true }).selectOption({ label: '甬江第一医院' });
  await officer.getByLabel('Amount that arrived').fill('10000');
  await officer.getByLabel("The bank's reference").fill('BANK-0073');
  await press(officer, 'Sign: the money');
  await see(officer, 'The month is settled');
  await press(page, 'Monthly accounts');
  await row(page, /四明.*Settled.*10,000.00/).waitFor();
});

// It closes the month that the story before it has left.
story('an adjuster reads the month end, saves its workbook and compares a bank statement', async () => {
  const page = await signIn(ADJUSTER, '#/month-end');
  const month = await page.getByLabel('Month').inputValue();
  await page.getByLabel('Product').selectOption({ label: 'Million medical cover (example)' });
  await row(page, /All 100.00% 10.00 10.00 0.00/).waitFor();
  await page.locator('.finance-bars li', { hasText: new RegExp(`${month}\\d+\\.\\d\\d%`) }).waitFor();
  await press(page, 'With payable and pending');
  await row(page, new RegExp(`^${month} 10.00`)).waitFor();
  const file = await saveBy(page, 'Download the workbook');
  assert.ok(readFileSync(file, 'latin1').includes('xl/worksheets/sheet4.xml'));
  const table = `交易日期,流水号,借方发生额,贷方发生额,交易状态\n${month}-28,BANK-0072,23400.00,,成功\n${month}-28,FEE-1,5.00,,成功\n${month}-28,X,9.00,,失败\n2020-01-01,Y,1.00,,成功\n${month}-28,Z,,,成功\n`;
  expectError(page, /400/);
  await page
    .getByLabel('Choose a statement')
    .setInputFiles({ name: 'bank.csv', mimeType: 'text/csv', buffer: Buffer.from(table) });
  await press(page, 'Only rows that say 成功');
  await row(page, /Booked in another month BANK-0072 2 23,400.00 23,400.00/).waitFor();
  await row(page, /Only in the statement FEE-1 3 5.00/).waitFor();
  await check(page, 'month-end');
});
