import assert from 'node:assert/strict';
import { check, expectError, type Json, lossyStory, net, press, see, signIn, waitFor } from '../harness';

const ADJUSTER = 'insurer-a-adjuster';

async function paidStay(number: number, person: string, yuan: number): Promise<Json> {
  // Equal items would look like a duplicate.
  const items = [yuan - number, number].map((part) => ['自费材料', part, 'C']);
  const [{ claim }] = (await net.call('support.desk_stays.report', number, person, items)).claims;
  return waitFor('the payment', async () => {
    const found = await net.get(ADJUSTER, `/v1/claims/${claim}`);
    return /paid|closed/.test(found.state) && found;
  });
}

const overpayments = async (): Promise<Json[]> => (await net.cli(ADJUSTER, 'claim', 'overpayments')).overpayments;

lossyStory('an adjuster finds an overpaid year, books a part, and the next bill sets off the rest', async () => {
  const person = net.newPerson();
  await net.enrol([person]);
  const first = await paidStay(411, person, 20000);
  await paidStay(412, person, 20000);
  await net.cli('hospital-a-registrar', 'counter', 'leave', first.encounter, '--paid', '20000.00');
  await net.cli('hospital-a-registrar', 'counter', 'reverse', first.encounter);
  await waitFor('the overpayment', async () => {
    const [one] = await overpayments();
    if (one?.overpayment_fen !== 1_320_000) return false;
    return (await net.cli(ADJUSTER, 'claim', 'explain', one.claim)).decisions.at(-1).kept_fen === 1_320_000;
  });

  const page = await signIn(ADJUSTER, '#/overpayments');
  const row = page.getByRole('row', { name: /2,800.00.*16,000.00.*13,200.00/ });
  await row.waitFor();
  await check(page, 'overpayments');
  await row.getByRole('link').click();
  await see(page, 'the policy year was recomputed');
  const book = async (yuan: string, reference: string) => {
    await page.getByLabel('Amount that the person returned').fill(yuan);
    await page.getByLabel("The bank's reference").fill(reference);
    await press(page, 'Book the money');
  };
  await book('6100', 'BANK-0411');
  await see(page, 'money was returned or set off');
  await press(page, 'Booked by mistake');
  await page.getByLabel('Amount that did arrive').fill('1600');
  await page.getByLabel('What was wrong').fill('实收 1600 元');
  await check(page, 'repayment-cancelled');
  await press(page, 'Cancel the excess');
  await see(page, 'a wrongly booked repayment was cancelled');
  await page
    .locator('dl', { hasText: /14,400.00/ })
    .first()
    .waitFor();
  expectError(page, /409|422/);
  await book('1600', 'BANK-0522');
  await press(page, 'It is another transfer');
  await page
    .locator('dl', { hasText: /12,800.00/ })
    .first()
    .waitFor();

  const third = await paidStay(413, person, 20000);
  await page.evaluate(`location.hash = '#/todo/${third.claim}'`);
  await page.locator('dl', { hasText: /Approved.*16,000.00.*Set off.*10,000.00.*Paid.*6,000.00/ }).waitFor();
  await waitFor('the end of the case', async () => (await overpayments()).length === 0);
});

lossyStory('after a revocation, a clerk confirms that the form is newer', async () => {
  const [person, clerk] = [net.newPerson(), 'hospital-a-registrar'];
  await net.enrol([person]);
  const [{ consent, grantee }] = (await net.cli('bureau-officer', 'consent', 'list', '--person', person)).consents;
  const given = await net.cli('bureau-officer', 'consent', 'give', '--person', person, '--grantee', grantee, '--form', '409');
  await net.cli('bureau-officer', 'consent', 'revoke', given.consent, '--form', '410');
  const { height } = await net.cli('bureau-officer', 'consent', 'revoke', consent, '--form', '2026-0411');
  await net.get(clerk, `/v1/status?min_height=${height}`);
  const page = await signIn(clerk, '#/counter');
  await press(page, /^Cover/);
  await page.getByLabel('ID number').fill(person);
  await page.keyboard.press('Enter');
  await press(page, 'Take the consent');
  await page.getByLabel('Number of the signed form').fill('A-409');
  expectError(page, /409/);
  await press(page, 'Record the consent');
  await press(page, 'It was signed after the revocation');
  await page.getByRole('row', { name: /Ready/ }).waitFor();
});

lossyStory('after a wrong person, a clerk records the refund of each person', async () => {
  const [person, clerk] = [net.newPerson(), 'hospital-a-registrar'];
  await net.enrol([person]);
  const { encounter } = await paidStay(421, person, 20000);
  await net.cli(clerk, 'counter', 'leave', encounter, '--paid', '23000.00', '--above-bill');
  await net.cli(clerk, 'counter', 'reverse', encounter, '--wrong-person', '--wait-ms', '30000');
  const page = await signIn(clerk, `#/stays/${encounter}`);
  await see(page, 'Settle with two persons');
  await see(page, 'how the recorded 23,000.00 is divided');
  await page.getByLabel('Paid by the real patient').fill('20000');
  await page.getByLabel('Paid by the wrongly named person').fill('3000');
  expectError(page, /40[09]|422/);
  await press(page, 'Record the amount collected');
  await press(page, 'I have checked it: record the amount');
  await see(page, 'The real patient still gets 20,000.00');
  await page.getByLabel('Paid by the real patient').fill('0');
  await press(page, 'Record the amount collected');
  // The insurer takes the 2,800.00 that it had paid by bank.
  await see(page, 'The wrongly named person still gets 200.00');
  await check(page, 'two-persons');
});

lossyStory('a stay that was settled comes back to the tasks while adjusters review its payout', async () => {
  const person = net.newPerson();
  await net.enrol([person]);
  const clerk = 'hospital-a-registrar';
  const bill = await net.call('support.insured_stays.settled_bundle', 421, person, [['自费材料', 30000, 'C']], {});
  const [, { stay, payers, due_now_fen }] = await net.post(clerk, '/v1/counter/settle?wait_ms=30000', bill);
  await net.post(clerk, `/v1/stays/${stay}/leave`, { paid_fen: due_now_fen });
  const isListed = async () => (await net.get(clerk, '/v1/stays?state=open')).stays.some((one: Json) => one.id === stay);
  await waitFor('the stay has no task', async () => !(await isListed()));
  await net.cli('bureau-officer', 'claim', 'request-review', payers[0].claim, '--reference', '复核申请-0421');
  await waitFor('the stay is listed again', isListed);
  const page = await signIn(clerk, '#/stays');
  await press(page, 'Tasks');
  await page.getByRole('row', { name: /00421.*Manual review/ }).click();
  await page.getByRole('heading', { name: /Adjusters are reviewing 1 payout/ }).waitFor();
  await page.getByRole('row', { name: /decided earlier.*Manual review/ }).waitFor();
  assert.equal(await page.getByText(/Nothing is open|^Agreed$|pays this part first/).count(), 0);

  await press(page, 'Reverse the bill');
  await page
    .getByRole('dialog')
    .getByRole('button', { name: /^Reverse .*00421/ })
    .click();
  await page.getByRole('heading', { name: /^Reversed/ }).waitFor();
});
