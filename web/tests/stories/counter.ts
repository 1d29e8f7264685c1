import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import {
  check,
  expectError,
  lossyStory,
  net,
  newPage,
  type Page,
  PHONE,
  press,
  see,
  signIn,
  updatedNow,
  waitFor,
} from '../harness';

const CLERK = 'hospital-a-registrar';

async function enter(page: Page, label: string, text: string) {
  await page.getByLabel(label).last().fill(text);
  await page.keyboard.press('Enter');
}

async function onSignedForm(page: Page, button: string) {
  await press(page, button);
  await page.getByRole('dialog').waitFor();
  await enter(page, 'Number of the signed form', '2026-0117');
  await page.getByRole('dialog').waitFor({ state: 'hidden' });
}

async function newCode(phone: Page): Promise<string> {
  await phone.getByLabel('Passphrase').fill('八个字以上的口令啊');
  await enter(phone, 'Type it again', '八个字以上的口令啊');
  return phone.locator('code').innerText();
}

/** The first scan is made while another person is open. */
async function registerPhone(counter: Page): Promise<Page> {
  const phone = await newPage({ viewport: PHONE });
  expectError(phone, /401/);
  expectError(counter, /409/);
  await phone.goto(`${net.url(CLERK)}/#/my`);
  const code = await newCode(phone);
  await net.post(CLERK, '/v1/phones', { person: { value: net.newPerson() }, key: code.replace(/\s/g, ''), form: '2026-0114' });
  await press(counter, /^Phone$/);
  await counter.getByLabel('checked the identity card').check();
  await counter.getByLabel('Number of the signed form').fill('2026-0116');
  await enter(counter, 'Scan the code', code);
  await see(counter, 'press "Not me" on the phone');
  await press(phone, 'Not me');
  await enter(counter, 'Scan the code', await newCode(phone));
  await press(phone, 'Yes, register');
  await see(counter, 'A phone was registered');
  return phone;
}

async function consentAgain(phone: Page, person: string) {
  // The consent of an enrolment has the id of its policy.
  const [policy] = await net.enrol([person]);
  await net.cli(CLERK, 'consent', 'revoke', String(policy), '--form', '2026-0119');
  await phone.getByRole('link', { name: 'My insurance' }).click();
  await press(phone, /^Consent$/);
  await see(phone, 'It serves these policies');
  await check(phone, 'phone-policies');
  await press(phone, 'Yes, I consent');
  await see(phone, 'You have consented to claims');
}

lossyStory('a person registers a phone, sees an access, revokes the consent, and the next access is refused', async () => {
  const person = net.newPerson();
  writeFileSync(`${net.root}/summary.txt`, '出院小结');
  const { record } = await net.cli('hospital-a-doctor', 'record', 'put', '--person', person, `${net.root}/summary.txt`);
  const access = async (how: string) => {
    const { height } = await net.get(CLERK, '/v1/status');
    await net.get('hospital-b-doctor', `/v1/status?min_height=${height}`);
    return (await net.post('hospital-b-doctor', `/v1/records/${record}/${how}`, { purpose: 'TREAT' }))[1].outcome;
  };
  const counter = await signIn(CLERK, '#/counter');
  await enter(counter, 'ID number', person);
  await press(counter, 'Consents');
  await press(counter, 'New consent');
  await counter.getByLabel('Institution').selectOption(await net.institution('hospital-b'));
  await counter.getByLabel('Number of the signed form').fill('2026-0115');
  await check(counter, 'counter-consent');
  await counter.evaluate('window.print = () => {}');
  await press(counter, 'Print the form to sign');
  assert.match(
    (await counter.locator('#printout').textContent()) ?? '',
    new RegExp(`${person}Recipient.+May read.*2026-0115.*Person's signature`),
  );
  await counter.evaluate(() => dispatchEvent(new Event('afterprint')));
  await press(counter, 'Record the consent');
  await see(counter, 'in effect');
  const phone = await registerPhone(counter);
  await see(phone, 'no access is listed here');
  await see(phone, 'Ask for the rest at a counter of the bureau');

  assert.equal(await access('request'), 'granted');
  await phone.getByText('A clinician read your medical record').waitFor();
  await phone.getByRole('link', { name: 'Consents' }).click();
  await press(phone, 'Revoke');
  await check(phone, 'phone-consents');
  let release = () => {};
  const released = new Promise<void>((resolve) => {
    release = resolve;
  });
  await phone.route('**/v1/my/operations', (route) => released.then(() => route.continue()), { times: 1 });
  await press(phone, 'Yes, revoke');
  await press(phone, 'Close');
  await see(phone, 'cannot be cancelled');
  release();
  await see(phone, 'revoked on');
  assert.equal(await access('request'), 'denied');
  await phone.getByRole('link', { name: 'Accesses' }).click();
  await see(phone, '1 was refused');
  await see(phone, 'You revoked your consent today');
  await check(phone, 'phone');
  await consentAgain(phone, person);
  await phone.getByRole('link', { name: 'Accesses' }).click();

  await phone.reload();
  await enter(phone, 'Passphrase', '八个字以上的口令啊');
  await press(phone, 'I disagree');
  await see(phone, 'must answer for this access');

  await onSignedForm(counter, 'Remove a phone');
  await see(phone, 'no longer registered');
  await press(counter, 'Accesses');
  await see(counter, /refused/i);
  // The next request has a wrong time.
  expectError(counter, /401/);
  await counter.clock.setFixedTime(Date.now() + 121_000);
  await counter.getByLabel('ID number').waitFor();
});

/** A declined review leaves the payout as it is, and its letter waits for the person. */
async function declineReview(person: string, claim: string, stays: Page, phone: Page) {
  // An open claim would take its letter at once, which closes it.
  await phone.getByRole('link', { name: 'My claims' }).click();
  const review = ['claim', 'review', claim];
  const { content_hash } = await net.cli('insurer-a-adjuster', ...review, '--verdict', 'decline', '--reason', '维持原决定');
  await net.cli('insurer-a-reviewer', ...review, '--proposal', content_hash);
  await see(phone, 'Settled');
  await phone.getByRole('link', { name: 'Reminders' }).click();
  await phone.getByRole('link', { name: 'Show' }).first().waitFor();
  await check(phone, 'phone-reminders');
  await phone.goBack();
  await enter(stays, 'Stay, person', claim);
  await stays.getByRole('row', { name: /06311.*Settled/ }).waitFor();
  const { letters } = (await net.post(CLERK, '/v1/letters/query', { person: { value: person } }))[1];
  const product = letters[0].product_name_en;
  assert.ok(product);
  await phone
    .getByRole('link', { name: /Settled/ })
    .filter({ hasText: product })
    .click();
  await phone.locator('h1 + p', { hasText: product }).waitFor();
  await see(phone, 'Settled with the hospital');
  await phone.locator('dl', { hasText: /Payout18,800.00/ }).waitFor();
}

lossyStory('a clerk checks, reports and corrects a discharge, and the patient reads the result', async () => {
  const person = net.newPerson();
  await net.enrol([person]);
  const page = await signIn(CLERK, '#/discharge');
  const select = (text: string) =>
    page
      .locator('input[type=file]')
      .setInputFiles({ name: 'stay.json', mimeType: '', buffer: Buffer.from(`\uFEFF${text}`, 'utf16le') });
  const selectStay = async (number: string, stapler: number) => {
    const items = [
      ['手术费', 56000, 'A'],
      ['进口耗材', 37000, 'C'],
      ['吻合器', stapler, null],
    ];
    await select(
      JSON.stringify(
        await net.call('support.insured_stays.settled_bundle', 6311, number, items, {
          'basic-pool': 38000,
          'serious-illness': 4500,
          aid: 1500,
        }),
      ),
    );
  };
  expectError(page, /400/);
  await selectStay('9.99999E+17', 300);
  await see(page, 'number is missing or wrong');
  await selectStay(person, 300);
  await see(page, 'has no class');
  await check(page, 'counter-check');
  await press(page, 'Only report');
  await page.getByRole('button', { name: 'Letters and consents' }).waitFor();
  await see(page, 'Needs a document');
  // Its answer was lost, which does not make the bill one that was reported before.
  assert.equal(await page.getByText('reported before').count(), 0);
  await page.keyboard.press('/');
  await selectStay(person, 3000);
  await see(page, 'This is a correction');
  expectError(page, /409|422/);
  await press(page, 'Correct the bill');
  await press(page, 'The selected bill is right');
  await press(page, 'I have checked it: report the bill');
  await see(page, 'version 2');
  await page.getByLabel('Item 3').selectOption({ label: 'Class C, outside the catalogue' });
  await press(page, 'Send to the insurer');
  await page.getByRole('row', { name: /18,800.00/ }).waitFor();
  await check(page, 'counter');
  await press(page, 'Letters and consents');
  await onSignedForm(page, 'Hand over the letter');
  await see(page, 'This decision pays 18,800.00');
  await check(page, 'counter-letter');

  const [{ claims }] = (await net.cli(CLERK, 'stay', 'list', '--person', person)).stays;
  const phone = await newPage({ demo: true, viewport: PHONE });
  await phone.goto(`${net.url(CLERK)}/?as=registrar#/my?claim=${claims[0].claim}`);
  for (const sum of ['− 44,000.00', '− 12,000.00', '− 21,200.00', '18,800.00']) await see(phone, sum);
  await check(phone, 'phone-claim');
  await press(phone, 'Ask two adjusters');
  await press(phone, 'Yes, ask');
  await see(phone, 'Adjusters are reviewing');
  await page.getByRole('link', { name: 'Stays' }).click();
  await enter(page, 'Stay, person', person);
  await page.getByRole('row', { name: /06311.*In review/ }).waitFor();
  await check(page, 'stays');
  await declineReview(person, claims[0].claim, page, phone);
});

lossyStory("the bureau's counter takes in a document, withdraws the claim, revokes the consent and issues a code", async () => {
  const person = net.newPerson();
  await net.enrol([person]);
  const [{ claim }] = (await net.reportStay(person, [['吻合器', 9000, null]])).claims;
  const reach = (state: string) =>
    waitFor(state, async () => (await net.cli('bureau-officer', 'claim', 'show', claim)).state === state);
  const page = await signIn('bureau-officer', '#/counter');
  expectError(page, /400/);
  await page.getByLabel('ID number').press('/');
  assert.equal(await page.getByLabel('ID number').inputValue(), '');
  await enter(page, 'ID number', '9.99999E+17');
  await see(page, 'not valid');
  await reach('waiting_paper');
  await enter(page, 'ID number', person);
  await press(page, 'Take in a document');
  await page.locator('input[type=file]').setInputFiles({ name: '说明.pdf', mimeType: '', buffer: Buffer.from('%PDF 自费') });
  await enter(page, 'Number of the signed form', '2026-0118');
  await see(page, 'Done.');
  await reach('in_review');
  await onSignedForm(page, 'Withdraw');
  await see(page, 'Withdrawn');
  await press(page, 'Consents');
  await onSignedForm(page, 'Revoke');
  await see(page, 'revoked on');
  await press(page, 'One-time code');
  await page.getByLabel('Institution').selectOption(await net.institution('insurer-a'));
  await press(page, 'Issue the code');
  await see(page, 'Valid once');
  await page.keyboard.press('Escape');

  const own = ['--person-key', `${net.root}/unproven.key`, '--key-passphrase-file', `${net.root}/unproven.passphrase`];
  writeFileSync(`${net.root}/unproven.passphrase`, 'a passphrase of a person');
  await net.cli(CLERK, 'consent', 'new-key', ...own.slice(1));
  await net.cli(CLERK, 'consent', 'register-key', '--person', person, '--form', '2026-0119', ...own);
  const { key } = await waitFor('the key', async () => (await net.get('bureau-officer', '/v1/person-keys?all=1')).keys[0]);
  await page.getByRole('link', { name: 'Unproven keys' }).click();
  await see(page, 'No key lacks evidence');
  await page.getByLabel('others vouched for').check();
  await see(page, key.slice(0, 8));
  await check(page, 'person-keys');
  await page.locator(`tr:has([title="${key}"]) button`).click();
  await enter(page, 'Number of the signed form', '2026-0120');
  await page.getByTitle(key).waitFor({ state: 'detached' });
});

lossyStory('a stay that is corrected to another person is not summed twice, and not found under the first', async () => {
  const [first, second] = [net.newPerson(), net.newPerson()];
  await net.enrol([first, second]);
  // These bills also lack their payment split.
  const fileOf = async (person: string) => {
    const bundle = await net.call('support.insured_stays.settled_bundle', 6312, person, [['吻合器', 9000, null]], {
      'basic-pool': 1000,
    });
    const text = JSON.stringify(updatedNow(bundle), (_, value) =>
      Array.isArray(value) ? value.filter((one) => !one.url?.endsWith('invoice-payment')) : value,
    );
    return { name: 'stay.json', mimeType: '', buffer: Buffer.from(text) };
  };
  const page = await signIn('hospital-a-doctor', '#/discharge');
  await page.locator('input[type=file]').setInputFiles([await fileOf(first), await fileOf(second)]);
  await see(page, 'occurs more than once');
  await see(page, 'does not say what they paid');
  assert.doesNotMatch(await page.locator('main').innerText(), /1[68],000/);
  await press(page, 'Report 2 stays');
  await see(page, 'The bill was corrected');
  await page.getByRole('link', { name: 'Stays' }).click();
  await enter(page, 'Stay, person', first);
  await see(page, 'has reported no such stay');
  await enter(page, 'Stay, person', second);
  await page.getByRole('row', { name: /06312.*filed/ }).click();
  await see(page, 'The amount is unknown');
  await press(page, 'Next person');
  await page.getByRole('searchbox').waitFor();
  await page.evaluate(
    () =>
      new Promise((resolve) => {
        addEventListener('hashchange', resolve);
        history.back();
      }),
  );
  await page.waitForURL(/#\/stays$/);
});

async function signAtLeisure(page: Page, insurer: string) {
  await press(page, 'New consent');
  await page.getByLabel('Institution').selectOption(await net.institution('hospital-b'));
  assert.ok(await page.getByRole('checkbox', { name: /bill/i }).isChecked(), 'a doctor needs the bills');
  await page.getByLabel('Institution').selectOption(insurer);
  await page.getByLabel('Number of the signed form').fill('702');
  const lastDay = await waitFor('the last day', () => page.getByLabel('Last day').inputValue());
  await page.evaluate('window.print = () => {}');
  await press(page, 'Print the form to sign');
  assert.ok((await page.locator('#printout').textContent())?.includes(lastDay));
  await page.evaluate(() => dispatchEvent(new Event('afterprint')));
  // The patient reads the form. Requests have a wrong time meanwhile.
  expectError(page, /401/);
  await page.evaluate('window.realNow = Date.now; Date.now = () => realNow() + 121_000');
  await page.waitForTimeout(1500);
  await page.evaluate('Date.now = realNow');
  assert.equal(await page.getByLabel('Number of the signed form').inputValue(), '702');
  await press(page, 'Record the consent');
  await page.getByRole('dialog').waitFor({ state: 'hidden' });
}

lossyStory('a person has one consent for each recipient and purpose, at the counter and on the phone', async () => {
  const person = net.newPerson();
  const [a, b] = [await net.institution('insurer-a'), await net.institution('insurer-b')];
  await net.enrol([person]);
  await net.enrol([person], 'insurer-b');
  const { height } = await net.cli('bureau-officer', 'consent', 'give', '--person', person, '--grantee', b, '--form', '701');
  await net.get(CLERK, `/v1/status?min_height=${height}`);
  const given = async (grantee: string): Promise<{ state: string; to_ms: number }[]> =>
    (await net.cli(CLERK, 'consent', 'list', '--person', person)).consents.filter(
      (one: { grantee: string }) => one.grantee === grantee,
    );
  const states = async (grantee: string) => (await given(grantee)).map(({ state }) => state);
  const page = await signIn(CLERK, '#/counter');
  const rows = (name: RegExp) => page.getByRole('row', { name });
  await enter(page, 'ID number', person);
  await press(page, 'Consents');
  await signAtLeisure(page, a);
  const [enrolled, signed] = await given(a);
  assert.equal(signed?.to_ms, enrolled?.to_ms);
  await rows(/in effect/)
    .first()
    .waitFor();
  assert.equal(await rows(/in effect/).count(), 2);
  await check(page, 'counter-consents');

  const { grantee_name: name } = (await net.cli(CLERK, 'consent', 'list', '--person', person)).consents.find(
    (one: { grantee: string }) => one.grantee === a,
  );
  await rows(new RegExp(name)).getByRole('button', { name: 'Revoke' }).click();
  await enter(page, 'Number of the signed form', '803');
  await rows(/revoked on/).waitFor();
  assert.deepEqual(
    [await states(a), await states(b)],
    [
      ['revoked', 'revoked'],
      ['effective', 'effective'],
    ],
  );

  await net.cli(
    CLERK,
    'consent',
    'give',
    '--person',
    person,
    '--grantee',
    a,
    '--encounter',
    'ZY-704',
    '--form',
    '904',
    '--after-revocation',
  );
  await press(page, /^Cover/);
  await rows(/Consent for one stay/).waitFor();
  await check(page, 'cover-one-stay');

  const phone = await registerPhone(page);
  await phone.getByRole('link', { name: 'Consents' }).click();
  await phone.getByRole('listitem').filter({ hasNotText: name }).getByRole('button', { name: 'Revoke' }).click();
  await press(phone, 'Yes, revoke');
  await see(phone, 'revoked on');
  assert.deepEqual(await states(b), ['revoked', 'revoked']);
  await check(phone, 'phone-recipients');
});

lossyStory('a stay is not final while a second policy waits for a consent', async () => {
  const person = net.newPerson();
  await net.enrol([person]);
  await net.enrol([person], 'insurer-b');
  const { consents } = await net.cli('bureau-officer', 'consent', 'list', '--person', person);
  const insurer = await net.institution('insurer-b');
  const { consent } = consents.find(({ grantee }: { grantee: string }) => grantee === insurer);
  const { height } = await net.cli('bureau-officer', 'consent', 'revoke', consent, '--form', '2026-0120');
  await net.get(CLERK, `/v1/status?min_height=${height}`);
  const { claims } = await net.reportStay(person, [['自费材料', 2400, 'C']]);
  await waitFor('settled', async () => /paid|closed/.test((await net.get(CLERK, `/v1/claims/${claims[0].claim}`)).state));
  const page = await signIn(CLERK, '#/stays');
  await enter(page, 'Stay, person', person);
  await page.getByRole('row', { name: /a consent for a further policy/ }).click();
  await see(page, 'A further policy lacks a consent');
  await press(page, 'Letters and consents of this patient');
  await press(page, 'Consents');
  await press(page, 'New consent');
  await page.getByLabel('Institution').selectOption(insurer);
  await page.getByLabel('Stay number').fill('ZY-O');
  await page.getByLabel('Number of the signed form').fill('2026-0121');
  await press(page, 'Record the consent');
  await see(page, 'No stay of this person was reported with this number');
  await press(page, 'Record the consent');
  await page.getByRole('dialog').waitFor({ state: 'hidden' });
});
