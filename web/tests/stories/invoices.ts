// Hospital B is the clearing centre from here on, so these stories are the last of their network.

import assert from 'node:assert/strict';
import { check, expectError, lossyStory, net, newPage, type Page, PHONE, press, see, signIn, story, waitFor } from '../harness';

const CLERK = 'hospital-b-registrar';
const TODAY = new Date(Date.now() + 8 * 3_600_000).toISOString().slice(0, 10);
const PASSPHRASE = '八个字以上的口令啊';

async function addPhoto(page: Page, number: string) {
  const paper = await newPage({ viewport: { width: 700, height: 420 } });
  await paper.setContent(
    `<h1>医疗住院收费票据（虚构）</h1><p>票据代码 33060126 票据号码 ${number}<p>手术费 3,000.00<p>进口耗材 26,000.00`,
  );
  await page
    .getByLabel('Add photos or a PDF')
    .setInputFiles({ name: 'photo.png', mimeType: 'image/png', buffer: await paper.screenshot() });
  await page.getByRole('img', { name: 'Scan 1' }).waitFor();
}

async function typeBill(page: Page, number: string, days: object = { Admitted: TODAY, Discharged: TODAY }) {
  const fields = {
    'Hospital or pharmacy': '外地人民医院',
    ...days,
    'Diagnoses (ICD-10)': 'K80.1',
    'Invoice code': '33060126',
    'Invoice number': number,
    Total: '29,000.00',
    'Basic insurance paid': '0',
  };
  for (const [label, text] of Object.entries(fields)) await page.getByLabel(label, { exact: true }).fill(text);
  await page.getByLabel('Out of town').selectOption('yes');
  await press(page, 'Add a line');
  for (const [at, [name, sum, kind]] of [['手术费', '3000', 'A'] as const, ['进口耗材', '26000', 'C'] as const].entries()) {
    await page.getByLabel('Category or item').nth(at).fill(name);
    await page.getByLabel('Class', { exact: true }).nth(at).selectOption(kind);
    await page.getByLabel('Amount', { exact: true }).nth(at).fill(sum);
  }
}

async function openNextTask(): Promise<Page> {
  const { id } = await waitFor('the task', async () =>
    (await net.get(CLERK, '/v1/tasks')).tasks.find(({ kind }: { kind: string }) => kind === 'invoice_waits'),
  );
  const page = await signIn(CLERK, `#/todo/${id}`);
  await page.getByRole('link', { name: 'Open the invoice' }).click();
  await page.getByRole('img', { name: 'Scan 1' }).waitFor();
  return page;
}

async function accept(page: Page) {
  await page.getByLabel('Reference of the check').fill('查验-0412');
  await press(page, /^Accept$/);
}

lossyStory('an adjuster types an invoice, and the clearing centre accepts and corrects it', async () => {
  await net.call('regions.invoices.make_office');
  await net.startStopped();
  const person = net.newPerson();
  await net.enrol([person]);
  const desk = await signIn('insurer-a-adjuster', '#/enter-invoice');
  await desk
    .getByLabel('Add photos or a PDF')
    .setInputFiles({ name: 'a.png', mimeType: 'image/png', buffer: Buffer.from('<svg/>') });
  await see(desk, 'a.png is not a PDF, JPEG or PNG file');
  await addPhoto(desk, '0000700001');
  await desk.getByLabel('ID number', { exact: true }).fill(person);
  await desk.getByLabel('Also type the bill').check();
  await typeBill(desk, '0000700001');
  await press(desk, /^Hand in$/);
  await see(desk, 'The clearing centre will check it');
  await check(desk, 'invoice-enter');

  const office = await openNextTask();
  assert.equal(await office.getByLabel('Invoice number').inputValue(), '0000700001');
  assert.equal(await office.getByRole('img', { name: 'Scan 1' }).evaluate((image: HTMLImageElement) => image.naturalWidth), 700);
  await check(office, 'invoice-check');
  await accept(office);
  await see(office, 'version 1 of the bill');
  const [{ claims }] = (await net.get('insurer-a-adjuster', '/v1/invoices')).invoices;
  const ordered = async () => (await net.get('insurer-a-adjuster', `/v1/payments?claim=${claims[0]}`)).payments[0]?.amount_fen;
  assert.equal(await waitFor('the payment', ordered), 760_000);
  await office.getByLabel('Total', { exact: true }).fill('28000');
  await press(office, 'Correct the bill');
  await see(office, 'The lines add up to 29,000.00');
  await office.getByLabel('Amount', { exact: true }).nth(1).fill('25000');
  await press(office, 'Correct the bill');
  await see(office, 'version 2 of the bill');
  await office.getByRole('link', { name: 'Back to the list' }).click();
  await press(office, /^All$/);
  await see(office, 'Accepted');
});

lossyStory('a person sends invoices by phone: one is returned, and one waits for her consent', async () => {
  const person = net.newPerson();
  await net.enrol([person], 'insurer-a', await net.product('insurer-a', { authorization: 'per_claim' }));
  const phone = await newPage({ viewport: PHONE });
  expectError(phone, /401/);
  await phone.goto(`${net.url('bureau')}/#/my`);
  await phone.getByLabel('Passphrase').fill(PASSPHRASE);
  await phone.getByLabel('Type it again').fill(PASSPHRASE);
  await phone.keyboard.press('Enter');
  const key = (await phone.locator('code').innerText()).replace(/\s/g, '');
  await net.post('bureau-officer', '/v1/phones', { person: { value: person }, key, form: '2026-0114' });
  await press(phone, 'Yes, register');
  const showInvoices = async () => {
    await phone.locator('nav a[href="#/my/claims"]').click();
    await phone.getByRole('link', { name: 'Send an invoice' }).click();
  };
  const send = async (number: string) => {
    await showInvoices();
    await addPhoto(phone, number);
    await press(phone, /^Hand in$/);
    await see(phone, 'The clearing centre will check it');
    return openNextTask();
  };

  const first = await send('0000700001');
  expectError(first, /422|409|403/);
  await typeBill(first, '0000700001');
  await accept(first);
  await see(first, 'is reported already');
  await press(first, /^Return$/);
  await first.getByLabel('Reason').fill('该票据已报销');
  await press(first, 'Return it, with a notice');
  await see(first, 'Returned');

  const second = await send('0000700002');
  await typeBill(second, '0000700002');
  await accept(second);
  await see(second, 'needs a consent for this bill');
  await showInvoices();
  await see(phone, '该票据已报销');
  await check(phone, 'phone-invoices');
  await press(phone, 'Give consent');
  await see(phone, 'only for the bill that you handed in');
  await press(phone, 'Yes, I consent');
  await phone.getByRole('link', { name: 'Open the claim' }).click();
  await see(phone, '7,600.00');
});

story('the node reads the visits and the sale that the form writes', async () => {
  const person = net.newPerson();
  await net.enrol([person]);
  const desk = await signIn('insurer-a-adjuster', '#/enter-invoice');
  const kinds = {
    outpatient: {},
    'special-outpatient': { 'Number of the registration': 'TB-1', 'Code of the special disease': 'M07801' },
    sale: { 'Number of the prescription': 'CF-1', 'Hospital that prescribed': '外地人民医院', 'Day of the prescription': TODAY },
  };
  for (const [kind, more] of Object.entries(kinds)) {
    await addPhoto(desk, '0000700003');
    await desk.getByLabel('ID number', { exact: true }).fill(person);
    await desk.getByLabel('Also type the bill').check();
    await desk.getByLabel('Kind of bill').selectOption(kind);
    await typeBill(desk, '0000700003', { Day: TODAY, ...more });
    await press(desk, /^Hand in$/);
    await see(desk, 'The clearing centre will check it');
  }
});

lossyStory('the security administrator admits an outlet, which can then ask for a cover', async () => {
  const { office } = (await net.cli(CLERK, 'region', 'list')).own_entry;
  const where = ['--office', office.address, '--fingerprint', office.fingerprint, '--genesis', net.genesis];
  const make = (folder: string) =>
    net.cli(
      CLERK,
      'outlet',
      'new',
      `${net.root}/${folder}`,
      '--code',
      'H33020500017',
      '--name',
      '江北区诊所'.repeat(5),
      ...where,
    );
  const { card } = await make('outlet');
  const elsewhere = await signIn('hospital-a-security', '#/members');
  await elsewhere.getByLabel('Open a request file').setInputFiles(card);
  await see(elsewhere, 'Give it to the clearing centre');
  const page = await signIn('hospital-b-security', '#/members');
  await page.getByLabel('Open a request file').setInputFiles(card);
  await see(page, 'Compare the key with the holder of this code');
  await check(page, 'outlet');
  await press(page, 'Sign: admit');
  await see(page, 'The outlet can settle now');
  const person = net.newPerson();
  await net.enrol([person]);
  const { policies } = await net.cli('../../outlet/outlet', 'counter', 'cover', '--person', person);
  assert.equal(policies.length, 1);
  await page.getByLabel('Open a request file').setInputFiles((await make('second-outlet')).card);
  await see(page, 'A valid outlet has this code');
});
