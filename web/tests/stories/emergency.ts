import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { check, net, press, saveBy, see, signIn, story } from '../harness';

story('a doctor opens the records of an unconscious patient, and the bureau counts it', async () => {
  const person = net.newPerson();
  await net.enrol([person]);
  await net.reportStay(person, [['华法林钠片', 4321, 'A']], { diagnosis: ['I48.900', '心房颤动'] });
  const summary = { person: { value: person }, class: 'clinical_summary', content_base64: btoa('allergic to penicillin') };
  await net.post('hospital-a-doctor', '/v1/records', summary);
  await net.post('hospital-a-doctor', '/v1/records', { ...summary, class: 'image', level: 4 });

  const page = await signIn('hospital-b-doctor', '#/emergency');
  await see(page, 'the patient is told');
  await page.getByLabel('ID number').fill(person);
  await page.getByLabel('Reason').fill('昏迷，无家属陪同');
  await press(page, 'Find records');
  await see(page, 'Needs a consent');
  await see(page, 'no full medical history');
  const saving = page.waitForEvent('download');
  await page.getByRole('row', { name: 'Discharge summary' }).getByRole('button').click();
  assert.equal(readFileSync(await (await saving).path(), 'utf8'), 'allergic to penicillin');
  await check(page, 'emergency');
  await press(page, /^Open$/);
  await see(page, '华法林钠片');
  await see(page, 'I48.900');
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

  await see(await signIn('bureau-auditor', '#/emergencies'), '2 in all');
});

story("a doctor reads an own record, and another hospital's doctor needs a consent", async () => {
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
