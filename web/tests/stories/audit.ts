// The auditor's screens. The commands judge what the pages save.

import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { unzipSync } from 'fflate';
import {
  check,
  type Json,
  lossyStory,
  net,
  newPage,
  type Page,
  press,
  saveBy,
  search,
  see,
  signIn,
  story,
  waitFor,
} from '../harness';
import { assertSaysAsCommand, reportOf } from '../harness/evidence';

const AUDITOR = 'bureau-auditor';
const OFFICER = 'bureau-officer';

/** A paid stay, and a record that another hospital asks for before, during and after a consent. */
async function makeHistory() {
  const person = net.newPerson();
  await net.enrol([person]);
  const claim: string = (await net.reportStay(person, [['手术费', 42000, 'C']])).claims[0].claim;
  await waitFor('the payout', async () =>
    /paid|closed/.test((await net.get('hospital-a-registrar', `/v1/claims/${claim}`)).state),
  );
  const [, { record }] = await net.post('hospital-a-doctor', '/v1/records', {
    person: { value: person },
    content_base64: 'aGVsbG8=',
  });
  const request = () => net.post('hospital-b-doctor', `/v1/records/${record}/request`, { purpose: 'TREAT' });
  await net.post('hospital-a-doctor', `/v1/records/${record}/read`, { purpose: 'TREAT' });
  await request();
  const terms = ['--grantee', await net.institution('hospital-b'), '--purpose', 'TREAT', '--class', 'document'];
  const { consent } = await net.cli(OFFICER, 'consent', 'give', '--form', '2026-0117', '--person', person, ...terms);
  await net.cli('hospital-b-doctor', 'record', 'read', record, '--request', '--purpose', 'TREAT');
  await net.cli(OFFICER, 'consent', 'revoke', consent, '--form', '2026-0118');
  await request();
  return { person, claim, record, consent };
}
let made: ReturnType<typeof makeHistory> | undefined;
const history = () => (made ??= makeHistory());

/** A recipient without a network unpacks the archive and opens the page in it. */
async function handOver(page: Page) {
  const archive = await saveBy(page, 'Save the evidence');
  const folder = mkdtempSync(`${net.root}/received-`);
  const files = Object.entries(unzipSync(readFileSync(archive)));
  for (const [name, bytes] of files) writeFileSync(`${folder}/${name}`, bytes);
  const recipient = await newPage({ offline: true });
  await recipient.goto(`file://${folder}/verify.html`);
  await recipient.locator('input').setInputFiles([archive, net.genesis]);
  return { recipient, folder };
}

const open = (page: Page, name: string) => page.getByRole('link', { name }).first().click();
const claimLink = (page: Page, id: string) => page.getByRole('link', { name: id.slice(0, 8) }).first();
const ask = (page: Page) => press(page, /^Search$/);
const give = (page: Page, content: object, name = 'changed.json') =>
  page.locator('input[type=file]').setInputFiles({ name, mimeType: 'text/plain', buffer: Buffer.from(JSON.stringify(content)) });
const readJson = (file: string) => JSON.parse(readFileSync(file, 'utf8'));

/** For states that the shared network does not have. */
const changeAnswers = (page: Page, path: string, change: (answer: Json) => object) =>
  page.route(`**${path}*`, async (route) => {
    const answer = await (await route.fetch()).json();
    await route.fulfill({ json: { ...answer, ...change(answer) } });
  });

story('an auditor answers who accessed data about a person, and a recipient verifies it offline', async () => {
  const [{ person, record, consent }, page] = await Promise.all([history(), signIn(AUDITOR, '#/audit')]);
  await page.getByLabel('ID number').fill(person);
  await page.getByLabel('Reason').fill('投诉 7');
  await ask(page);
  const { accesses } = await net.cli(AUDITOR, 'audit', 'person', '--number', person);
  await see(page, `${accesses.length - 2} accesses, 2 more refused. No `);
  await see(page, `consent ${consent.slice(0, 8)} · revoked on`);
  await see(page, /^consent revoked on \d\d-\d\d \d\d:\d\d$/);
  assert.equal(await page.locator('tbody').first().locator('tr').count(), accesses.length);
  await see(page, /(\d) of \1 institutions answered/);
  await see(page, 'Who asked about this person');
  await page.getByLabel('Name the person').check();
  const [title, form] = await Promise.all(['h1', '.audit-question'].map((part) => page.locator(part).first().boundingBox()));
  assert.ok(title && form && title.y < form.y, 'the title stands above the form');
  await check(page, 'audit');

  const { recipient, folder } = await handOver(page);
  await see(recipient, 'Visits on the chain: 1.');
  await see(recipient, `The person with the number ${person}`);
  const whole = readJson(`${folder}/person.json`);
  await see(recipient, 'The person whom the signed statement above names');
  for (const at of [1, 2]) {
    const name = `part-${at}.json`;
    writeFileSync(`${folder}/${name}`, whole.parts[at]);
    await recipient.locator('input').setInputFiles(`${folder}/${name}`);
    await reportOf(recipient, name).locator('.proof-full').dispatchEvent('click');
    await assertSaysAsCommand(reportOf(recipient, name), `${folder}/${name}`, net.genesis, 'en');
  }
  await give(recipient, { ...whole, parts: whole.parts.slice(0, -1) });
  await recipient.locator('[data-verdict=changed]').waitFor();
  await recipient.locator('input').setInputFiles(`${folder}/person.json`);
  await see(recipient, /^Verified$/);
  await see(recipient, 'own record, ');
  await see(recipient, 'accesses to bills without a claim');
  await check(recipient, 'verify');
  await page.getByLabel('Name the person').uncheck();
  await press(page, 'Verify it as a recipient');
  await see(page, 'A person whom this file does not name');
  await page.keyboard.press('Escape');

  await open(page, record.slice(0, 8));
  await see(page, 'Not in the evidence: 2 refused accesses');
  await page.goBack();
  await see(page, 'Your question is recorded too');
  await page.getByLabel('Period').selectOption('other');
  await page.getByLabel('First day').fill('2020-02-01');
  await page.getByLabel('Last day').fill('2020-01-01');
  await ask(page);
  await see(page, 'The last day is before the first day.');
  assert.equal(await page.locator('tbody tr').count(), 0);
});

lossyStory('two persons request a bill under an order, and a court verifies the amount', async () => {
  const [{ person, claim }, first, second] = await Promise.all([
    history(),
    signIn(OFFICER, '#/orders'),
    signIn(AUDITOR, '#/orders'),
  ]);
  await first.getByRole('searchbox').fill(person);
  await Promise.all([first.waitForResponse('**/v1/claims/search'), first.keyboard.press('Enter')]);
  await first.getByText(claim.slice(0, 8)).click();
  await first.getByLabel('Order reference').fill('浙0212-2026-0417');
  const request = await saveBy(first, 'Sign: request');

  await give(second, { ...readJson(request), order: 'another order' });
  await press(second, /^Sign: approve/);
  await see(second, 'the operation differs in: order');
  await second.locator('input[type=file]').setInputFiles(request);
  await see(second, '浙0212-2026-0417');
  await press(second, /^Sign: approve/);
  await see(second, 'has arrived');

  await open(first, 'Approved already?');
  await press(first, 'Open the decisions');
  await see(first, 'Not checked: the engine decides the same');
  await check(first, 'audit-claim-unchecked');
  await press(first, 'Open the bill and recompute');
  const paid = 'CNY 20,400.00'; // 20% from 6,000 to 20,000, and 80% above
  await see(first, `Recomputed from the bill: ${paid}`);
  await see(first, '手术费');
  await check(first, 'audit-claim');

  await first.getByLabel('With amounts').check();
  const { recipient, folder } = await handOver(first);
  await see(recipient, `${paid} of CNY 42,000.00 paid.`);
  await see(recipient, `${paid} after limits`);
  await net.call('verify', `${folder}/1-claim.json`);
  const file = readJson(`${folder}/1-claim.json`);
  const [one] = file.decisions;
  await give(recipient, { ...file, decisions: [{ ...one, calculation_en: '9,999.00' }] }, 'texts');
  await see(recipient, 'They are not verified, and not shown');
  assert.equal(await recipient.getByText('9,999.00').count(), 0);
  await check(recipient, 'verify-court');
  await give(recipient, { ...file, decisions: [] });
  await see(recipient, 'It is missing in this file');
  const forged = {
    twice: [one, one],
    longer: [{ ...one, decision: `${one.decision}00` }],
    shifted: [{ ...one, salt: one.salt + one.decision, decision: '' }],
  };
  for (const [name, decisions] of Object.entries(forged)) {
    await give(recipient, { ...file, decisions }, name);
    assert.equal(await reportOf(recipient, name).getAttribute('data-verdict'), 'changed');
  }
});

/** Searches the claims of an insurer for a new person, which hides `claim`. Returns the new claim. */
async function findOtherClaim(page: Page, claim: string) {
  const other = net.newPerson();
  await net.enrol([other]);
  const otherClaim: string = (await net.reportStay(other, [['手术费', 100, 'A']])).claims[0].claim;
  await net.get(OFFICER, `/v1/status?min_height=${(await net.get('hospital-a-registrar', '/v1/status')).height}`);
  await page.getByLabel('Institution').selectOption(await net.institution('insurer-a'));
  await page.getByLabel('List').selectOption('claims_of_insurer');
  await ask(page);
  await search(page, other);
  await claimLink(page, claim).waitFor({ state: 'detached' });
  await claimLink(page, otherClaim).waitFor();
  return otherClaim;
}

async function readLists(page: Page, claim: string) {
  await open(page, 'Check payouts');
  await page.getByLabel('Insurer').selectOption(await net.institution('insurer-a'));
  await ask(page);
  await see(page, claim.slice(0, 8));
  await see(page, 'encrypted');
  await check(page, 'audit-payouts');
  await open(page, 'Participants');
  await see(page, /\d institutions on/);
  await search(page, 'legal orders');
  await see(page, 'officer for legal orders');
  await check(page, 'audit-members');
  await open(page, 'Staff log');
  await see(page, 'What did our staff do');
  await ask(page);
  await see(page, '2026-0118');
  await check(page, 'audit-staff');
}

story('an auditor follows an employee, and finds who attested a consent', async () => {
  const { record, consent } = await history();
  const page = await signIn(AUDITOR, `#/audit?record=${record}`);
  await page.locator('a.audit-employee').first().click();
  await see(page, 'What did this employee access');
  await ask(page);
  await see(page, 'the consent was revoked');
  await see(page, 'Ask the employer');
  await check(page, 'audit-employee');
  await page.evaluate((id) => location.assign(`#/audit?acted=${id}`), consent);
  await see(page, '2 operations for the person');
  await page.locator('a.audit-employee').first().click();
  await page.getByLabel('List').selectOption('attested');
  await ask(page);
  await see(page, consent.slice(0, 8));
  await check(page, 'audit-attested');
});

story('an auditor asks about institutions, invoices, payouts, members, staff and deadlines', async () => {
  const [{ person, claim, record }, page] = await Promise.all([history(), signIn(OFFICER, '#/audit?about=institution')]);
  await page.getByLabel('List').selectOption('denials_by_institution');
  await ask(page);
  await see(page, 'the consent was revoked');
  await net.cli(AUDITOR, 'audit', 'person', '--number', person);
  await page.getByLabel('List').selectOption('reads_by_institution');
  await ask(page);
  await page.getByRole('button', { name: 'What was asked' }).first().click();
  await page.locator('dialog dl').waitFor();
  await page.keyboard.press('Escape');

  const otherClaim = await findOtherClaim(page, claim);

  const invoice = await net.call('support.console_audit.report_invoice_twice', net.newPerson());
  await press(page, /^Invoice$/);
  await page.getByLabel('Invoice code').fill(invoice.code);
  await page.getByLabel('Invoice number').fill(invoice.number);
  await ask(page);
  await see(page, 'Submitted again and refused: 1 attempt.');
  await saveBy(page, 'Save the evidence');

  await readLists(page, claim);

  const { insurer, insurer_name, reporter_name, filed_ms } = await net.get(AUDITOR, `/v1/claims/${claim}`);
  const missed = {
    index: 0,
    claim,
    deadline: 'insurer_pay',
    due_ms: filed_ms,
    debtor: insurer,
    debtor_name: insurer_name,
    insurer_name,
    reporter_name,
    open: true,
  };
  const flags = [claim, otherClaim].map((about) => ({ index: 0, about, flag: 'corrected_too_late', raised_ms: filed_ms }));
  await changeAnswers(page, '/v1/audit/overdue', () => ({ deadlines: [missed], flags, missing: 3 }));
  await open(page, 'Overdue and flags');
  await see(page, '1 deadline missed, 1 still owed.');
  await see(page, '3 entries older than the snapshot');
  await check(page, 'audit-overdue');
  await claimLink(page, otherClaim).waitFor();
  await search(page, person);
  await claimLink(page, otherClaim).waitFor({ state: 'detached' });
  assert.equal(await page.getByRole('link', { name: claim.slice(0, 8) }).count(), 2);
  await open(page, claim.slice(0, 8));
  await see(page, 'claim decided');

  const headers = { 'Baolian-Behind': 'no quorum' };
  await page.route('**/v1/audit/records/*', async (route) => route.fulfill({ response: await route.fetch(), headers }));
  await page.evaluate(`location.hash = '/audit?record=${record}'`);
  await see(page, 'This node did not follow the chain');
  await page
    .getByRole('button', { name: /^consent / })
    .first()
    .click();
  await press(page, 'Show the form');
  await see(page, '2026-0117');
  await page.unrouteAll({ behavior: 'ignoreErrors' });
});

story('the browser compares a checkpoint, and does not take the word of the node', async () => {
  const [{ person }, page] = await Promise.all([history(), signIn(AUDITOR, '#/checkpoints')]);
  const makeBlock = () => net.cli(AUDITOR, 'audit', 'person', '--number', person);
  const older = await net.get(AUDITOR, '/v1/audit/checkpoint');
  await makeBlock();
  const file = await saveBy(page, 'Save a checkpoint');
  await makeBlock();
  assert.equal((await net.cli(AUDITOR, 'audit', 'checkpoint', file)).checkpoint, 'same');
  const saved = readJson(file);
  await give(page, saved, 'checkpoint.json');
  await see(page, 'Same: the saved block');
  await check(page, 'checkpoints');
  await give(page, { ...saved, header: { ...saved.header, state_root: '0'.repeat(64) } });
  await see(page, 'This file was changed');
  await changeAnswers(page, '/v1/audit/checkpoint', ({ history: path }) => ({ history: path.slice(1) }));
  await give(page, saved);
  await see(page, "The node's answer does not prove");

  await changeAnswers(page, '/v1/audit/checkpoint', () => older);
  // The page waits a second between its tries.
  await page.evaluate('{ const later = setTimeout; window.setTimeout = (run, ms) => later(run, ms === 1000 ? 0 : ms); 0 }');
  await give(page, saved);
  await see(page, 'Rewritten: the chain is shorter');
});

story('an auditor follows a claim through the chain explorer and takes evidence', async () => {
  const [{ claim, person }, page] = await Promise.all([history(), signIn(AUDITOR, '#/chain')]);
  await see(page, 'Newest blocks');
  await page.getByLabel('Height, hash or id').fill(person);
  await ask(page);
  await see(page, 'all 64 digits');
  assert.ok(!page.url().includes(person));
  for (const address of ['/1,070', '/abc', '/1/x', '/1/0/0', '/-1', '/1?from=x', '?find=xyz']) {
    await page.evaluate((end) => location.assign(`#/chain${end}`), address);
    await see(page, 'This address names no height or id');
    await page.goBack();
    await see(page, 'Newest blocks');
  }
  await page.getByLabel('Height, hash or id').fill('abcdef01');
  await ask(page);
  await see(page, 'No id that you may see begins with abcdef01');
  await page.getByLabel('Height, hash or id').fill(claim.slice(0, 8));
  await ask(page);
  const [{ height, leaf }] = (await net.cli(AUDITOR, 'chain', 'search', claim)).operations;
  await page.locator(`.explorer a[href="#/chain/${height}"]`).first().click();
  await see(page, 'Signed by ');
  await check(page, 'explorer-block');
  await page.locator(`a[href="#/chain/${height}/${leaf}"]`).click();
  await see(page, 'All facts on the chain');
  await check(page, 'explorer-operation');
  assert.doesNotMatch((await page.locator('.explorer').textContent()) ?? '', /:\d\d\.\d{3}/);
  const archive = await saveBy(page, 'Save the evidence');
  assert.ok(new TextDecoder().decode(unzipSync(readFileSync(archive))['1-operation.json']).includes(claim));
  await open(page, 'Checkpoints');
  await page.locator('input[type=file]').setInputFiles(archive);
  await see(page, 'Same: the saved block');
  await page.goto(`${net.url(AUDITOR)}/#/audit?claim=${claim}`);
  await page.locator(`h1 a[href="#/chain?find=${claim}"]`).waitFor();
});
