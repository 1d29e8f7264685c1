import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { check, expectError, type Json, lossyStory, net, type Page, press, saveBy, see, signIn, waitFor } from '../harness';

const CLERK = 'hospital-b-registrar';
const ADJUSTER = 'insurer-b-adjuster';

const row = (page: Page, name: RegExp) => page.getByRole('row', { name });
const follow = (page: Page, name: string | RegExp) => page.getByRole('link', { name }).first().click();
const fileOf = (name: string, text: string) => ({ name, mimeType: '', buffer: Buffer.from(text) });
const totalOf = async (stay: string) => (await net.get(CLERK, `/v1/stays/${stay}`)).total;

/** All bills of a stay have one invoice, and nothing says which is newer. */
const billOf = (number: number, person: string, yuan: number): Promise<Json> =>
  net.call('support.insured_stays.settled_bundle', number, person, [['自费材料', yuan, 'C']], {});

lossyStory(
  'a clerk says which bill is the newest; the older one is then superseded, and only its stay leads back to it',
  async () => {
    const person = net.newPerson();
    await net.enrol([person], 'insurer-b');
    const [first, second] = [await billOf(501, person, 20000), await billOf(501, person, 23000)];
    const [, { stay }] = await net.post(CLERK, '/v1/counter/settle?wait_ms=30000', first);
    await net.post(CLERK, '/v1/discharges', second);

    const page = await signIn(CLERK, '#/todo');
    await follow(page, /Which bill is the newest.*00501/);
    const candidate = page.locator('.task-candidates > *', { hasText: '23,000.00' });
    await candidate.getByText('not reported').waitFor();
    await check(page, 'todo');
    assert.equal(await totalOf(stay), 2_000_000);
    await candidate.getByRole('button', { name: 'This bill is right' }).click();
    await see(page, 'The task is answered');
    await waitFor('the correction', async () => (await totalOf(stay)) === 2_300_000);

    await follow(page, 'Settle a discharge');
    const old = fileOf('old.json', JSON.stringify(first));
    await page.locator('input[type=file]').setInputFiles(old);
    await see(page, 'This bill is superseded');
    await page.locator('dl', { hasText: /version 2CNY 23,000.00.*CNY 20,000.00/ }).waitFor();
    assert.equal(await page.getByRole('button', { name: /^Settle|^Correct|report/i }).count(), 0);
    await check(page, 'superseded');

    await follow(page, 'Open the stay');
    await press(page, 'Replace the bill');
    expectError(page, /409|422/);
    await page.getByLabel('Select the file').setInputFiles(fileOf('other.json', JSON.stringify(await billOf(502, person, 100))));
    await see(page, 'has only the bill of');
    await page.getByLabel('Select the file').setInputFiles(old);
    await page.locator('dialog dl', { hasText: /CNY 23,000.00.*CNY 20,000.00/ }).waitFor();
    await press(page, 'Replace version 2');
    await page.getByRole('dialog', { name: 'Which bill is the newest?' }).waitFor();
    await check(page, 'stopped');
    await press(page, 'The selected bill is right');
    await see(page, 'version 3');
    assert.equal(await totalOf(stay), 2_000_000);

    await press(page, /^More$/);
    await follow(page, 'Inbox');
    await row(page, /00501 outdated/)
      .first()
      .waitFor();
    await check(page, 'inbox');
  },
);

lossyStory('a task whose facts have changed takes no answer, and shows the new ones', async () => {
  const person = net.newPerson();
  for (const yuan of [1000, 2000]) await net.post(CLERK, '/v1/discharges', await billOf(503, person, yuan));
  const page = await signIn(CLERK, '#/todo');
  await follow(page, /Which bill is the newest.*00503/);
  await see(page, 'CNY 2,000.00');
  await net.post(CLERK, '/v1/discharges', await billOf(503, person, 3000));
  expectError(page, /409/);
  await page.locator('.task-candidates > *', { hasText: '2,000.00' }).getByRole('button').click();
  await see(page, 'The facts have changed');
  await see(page, 'CNY 3,000.00');
  await press(page, 'Discard what is not reported');
  await page.getByRole('link', { name: /00503/ }).waitFor({ state: 'detached' });
});

lossyStory('an amount above the bill is recorded only after its facts, and the journal has each movement', async () => {
  const person = net.newPerson();
  const [, { stay }] = await net.post(CLERK, '/v1/counter/settle?wait_ms=30000', await billOf(504, person, 5000));
  const page = await signIn(CLERK, `#/stays/${stay}`);
  await press(page, 'Another amount');
  await page.getByLabel('Actual amount').fill('6000');
  expectError(page, /409|422/);
  await press(page, /^Check out/);
  await press(page, 'Not now');
  await see(page, 'Not confirmed');
  assert.deepEqual((await net.get(CLERK, `/v1/journal?stay=${stay}`)).entries, []);
  await press(page, /^Check out/);
  await press(page, 'I have checked it: record the amount');
  await press(page, 'Record: CNY 1,000.00 paid back');
  await see(page, 'Nothing is open');
  await follow(page, 'Journal');
  await row(page, /00504 Cash Patient 6,000.00/).waitFor();
  await row(page, /00504 Patient Cash 1,000.00/).waitFor();
  await check(page, 'journal');
  assert.match(readFileSync(await saveBy(page, 'Save as CSV'), 'utf8'), /00504,Patient,Cash,1000.00,/);
});

lossyStory('a transfer that came back is not shown as paid until it is sent again', async () => {
  const person = net.newPerson();
  await net.enrol([person], 'insurer-b');
  const [{ claim }] = (await net.reportStay(person, [['自费材料', 30000, 'C']])).claims;
  const states = async () =>
    (await net.get(ADJUSTER, `/v1/payments?amounts=0&claim=${claim}`)).payments.map((one: Json) => one.state);
  await waitFor('the payment', async () => (await states()).includes('posted'));
  const page = await signIn(ADJUSTER, '#/payments');
  const ofClaim = (state: string) => row(page, new RegExp(`${claim.slice(0, 8)} ${state}`));
  await ofClaim('Paid · test bank').getByRole('button', { name: 'It came back' }).click();
  await page.getByLabel("The bank's reason").fill('账户已注销');
  await press(page, 'Record: the transfer came back');
  await ofClaim('Transfer came back').waitFor();
  await follow(page, 'All claims');
  await ofClaim('Transfer came back').waitFor();
  await follow(page, 'To do');
  await follow(page, 'A transfer came back');
  await see(page, '账户已注销');
  await check(page, 'todo-payment');
  await press(page, 'Send it again');
  await waitFor('the second payment', async () => (await states()).some((one: string) => /paid|posted/.test(one)));
});

lossyStory('a bureau imports deaths with a saved sender, and the old list does not undo a correction', async () => {
  const [dead, alive] = [net.newPerson(), net.newPerson()];
  const list = fileOf('deaths.csv', `身份证号,某日,回访\n${dead},2026-03-01,是\n${alive},2026-03-02,否\n`);
  const page = await signIn('bureau-officer', '#/deaths');
  expectError(page, /400|409|422/);
  const importList = async (choose: () => Promise<unknown>) => {
    await press(page, 'Import a list');
    await page.getByLabel('Select and check a list').setInputFiles(list);
    await page.getByText('Choose the sheet').click();
    await choose();
    await press(page, 'Check again');
    await see(page, '是, 否');
    await page.getByLabel('I have checked the unknown columns').check();
    await press(page, 'Record 2 lines');
  };
  await importList(() => page.getByLabel('Columns to use').fill('to=B'));
  await see(page, '2 lines recorded');
  await page.getByText('Save these choices').click();
  await page.getByLabel('Name of the sender').fill('civil-affairs');
  await press(page, 'Save the choices');
  await see(page, 'Saved.');
  await check(page, 'deaths-list');

  await press(page, 'Entries');
  await press(page, 'Enter one person');
  await page.getByLabel('ID number').fill(alive);
  await page.getByLabel('This person is alive').check();
  await press(page, 'Enter as alive');
  await press(page, 'Change the register');
  await row(page, new RegExp(`${alive} alive`)).waitFor();
  await check(page, 'deaths');

  await importList(() => page.getByLabel('Saved sender').selectOption('civil-affairs'));
  await see(page, 'wait under To do: 1');
  await follow(page, 'To do');
  await follow(page, 'A report about a death');
  await check(page, 'todo-death');
  await press(page, 'Keep the register as it is');
  await follow(page, 'Register of deaths');
  await row(page, new RegExp(`${alive} alive`)).waitFor();

  await follow(page, 'Senders of files');
  await row(page, /civil-affairs.*to=B/).waitFor();
  await check(page, 'senders');
  await press(page, /^Remove$/);
  await press(page, 'Remove civil-affairs');
  await see(page, 'No sender is saved');
});
