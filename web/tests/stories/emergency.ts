import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { unzipSync } from 'fflate';
import { check, type Json, lossyStory, net, press, saveBy, see, signIn, waitFor } from '../harness';

async function reviewFlag(person: string, summary: string) {
  const officer = 'hospital-b-compliance';
  const { flag, member } = await waitFor('the flag', async () =>
    (await net.get(officer, '/v1/risk/flags')).flags.find((one: Json) => one.topic === 'emergency'),
  );
  await waitFor('both records', async () => (await net.get(officer, `/v1/risk/flags/${flag}`)).records.length === 2);
  const page = await signIn(officer, '#/flags');
  await page.getByRole('cell', { name: `User without a name (${member.slice(0, 8)})` }).click();
  const dialog = page.getByRole('dialog');
  // The first answer was lost, so the doctor's page opened the record again.
  await dialog
    .getByRole('row', { name: new RegExp(`${summary.slice(0, 8)}.*received`) })
    .nth(1)
    .waitFor();
  await see(page, person);
  assert.deepEqual([await dialog.locator('tbody tr').count(), await dialog.getByRole('link').count()], [3, 0]);
  await dialog.getByRole('button', { name: 'No violation' }).click();
  await page.getByLabel('Reason').fill('抢救记录属实');
  await check(page, 'flag-emergency');
  await page.keyboard.press('Escape');
  await page.getByRole('row', { name: 'Emergency' }).getByRole('button', { name: 'No violation' }).click();
  assert.equal(await page.getByLabel('Reason').inputValue(), '抢救记录属实');
  await page.keyboard.press('Escape');

  await page.getByRole('link', { name: 'Emergency accesses' }).click();
  await press(page, /^List$/);
  await see(page, '3 emergency accesses.');
  await see(page, summary.slice(0, 8));
  assert.equal(await page.getByRole('link', { name: summary.slice(0, 8) }).count(), 0);
}

async function listAndSave(summary: string) {
  const page = await signIn('bureau-auditor', '#/emergencies');
  await press(page, 'List all 3');
  await see(page, '3 emergency accesses.');
  await check(page, 'emergency-accesses');
  const rows = readFileSync(await saveBy(page, 'Save as CSV'), 'utf8')
    .split('\r\n')
    .filter((row) => row.includes(',Emergency access,'));
  assert.equal(rows.length, 3);
  assert.match(rows[0] ?? '', new RegExp(`^\\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d:\\d\\d,.*,${summary},.+,received,`));
  const files = unzipSync(readFileSync(await saveBy(page, 'Save the evidence')));
  const text = (name: string) => new TextDecoder().decode(files[name]);
  assert.match(text('README.txt'), /not only about emergencies/);
  writeFileSync(`${net.root}/emergencies.json`, text('1-reads_by_institution.json'));
  await net.call('verify', `${net.root}/emergencies.json`);
  assert.ok(text('1-reads_by_institution.json').includes(summary));
}

lossyStory(
  'a doctor opens the records of an unconscious patient, and an officer and an auditor list what was opened',
  async () => {
    const person = net.newPerson();
    await net.enrol([person]);
    await net.call('support.console_audit.report_with_code_map', person, [['华法林钠片', 4321, 'A']], ['E11.900', '糖尿病']);
    const summary = { person: { value: person }, class: 'clinical_summary', content_base64: btoa('allergic to penicillin') };
    const [, { record }] = await net.post('hospital-a-doctor', '/v1/records', summary);
    await net.post('hospital-a-doctor', '/v1/records', { ...summary, class: 'image', level: 4 });

    const page = await signIn('hospital-b-doctor', '#/emergency');
    await see(page, 'the patient is told');
    await page.getByLabel('ID number').fill(person);
    await page.getByLabel('Reason').fill('昏迷，无家属陪同');
    await press(page, 'Find records');
    await see(page, 'Needs a consent');
    await see(page, 'not a full medical history');
    const saving = page.waitForEvent('download');
    await page.getByRole('row', { name: 'Discharge summary' }).getByRole('button').click();
    assert.equal(readFileSync(await (await saving).path(), 'utf8'), 'allergic to penicillin');
    await check(page, 'emergency');
    await press(page, /^Open$/);
    await see(page, '华法林钠片');
    await page.getByRole('row', { name: /E11.900.*2型糖尿病/ }).waitFor();
    assert.doesNotMatch(await page.getByRole('dialog').innerText(), /4,?321/);
    await check(page, 'emergency-bill');
    await page.keyboard.press('Escape');

    await page.getByLabel('ID number').fill(net.newPerson());
    await page.getByText('Discharge summary').waitFor({ state: 'detached' });
    await press(page, 'Find records');
    await see(page, 'No record was found');

    const own = await signIn('hospital-a-doctor', '#/records');
    await own.getByLabel('ID number').fill(person);
    await press(own, 'Find records');
    await press(own, /^Open$/);
    await see(own, '华法林钠片');

    await reviewFlag(person, record);
    await listAndSave(record);
  },
);

lossyStory("a doctor reads an own record, and another hospital's doctor needs a consent", async () => {
  const person = { value: net.newPerson() };
  const caughtUp = async () =>
    net.get('hospital-b-doctor', `/v1/status?min_height=${(await net.get('hospital-a-doctor', '/v1/status')).height}`);
  await net.post('hospital-a-doctor', '/v1/records', { person, class: 'clinical_summary', content_base64: btoa('referred') });
  const own = await signIn('hospital-a-doctor', '#/records');
  await own.getByLabel('ID number').fill(person.value);
  await press(own, 'Find records');
  assert.equal(readFileSync(await saveBy(own, 'Save'), 'utf8'), 'referred');
  await check(own, 'records');

  const other = await signIn('hospital-b-doctor', '#/records');
  await other.getByLabel('ID number').fill(person.value);
  await press(other, 'Find records');
  await see(other, 'No consent for treatment');
  await other.getByLabel('Record id').fill(await own.locator('td.mono').innerText());
  await caughtUp();
  await press(other, 'Request the record');
  await see(other, 'The access was refused');
  const terms = { grantee: await net.institution('hospital-b'), purposes: ['TREAT'], classes: ['clinical_summary'] };
  const to = new Date(Date.now() + 300 * 86_400_000).toISOString().slice(0, 10);
  await net.post('hospital-a-registrar', '/v1/consents', { person, ...terms, to, attest: true, form: '2026-0131' });
  await caughtUp();
  await press(other, 'Find records');
  assert.equal(readFileSync(await saveBy(other, 'Save'), 'utf8'), 'referred');
  assert.equal(readFileSync(await saveBy(other, 'Request the record'), 'utf8'), 'referred');
});
