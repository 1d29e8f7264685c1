import assert from 'node:assert/strict';
import { check, expectError, lossyStory, net, newPage, PHONE, press, saveBy, see, signIn, waitFor } from '../harness';

async function openErasure(person: string, clerk = 'bureau-officer') {
  const page = await signIn(clerk, '#/counter');
  await page.getByLabel('ID number').fill(person);
  await page.keyboard.press('Enter');
  await press(page, /^Erasure$/);
  return page;
}

lossyStory('a person reads the notice of an erasure on the phone', async () => {
  const [person, clerk] = [{ value: net.newPerson() }, 'hospital-b-registrar'];
  const [, { record }] = await net.post('hospital-b-doctor', '/v1/records', {
    person,
    class: 'image',
    content_base64: btoa('image'),
  });
  const phone = await newPage({ viewport: PHONE });
  expectError(phone, /401/);
  await phone.goto(`${net.url(clerk)}/#/my`);
  for (const label of ['Passphrase', 'Type it again']) await phone.getByLabel(label).fill('八个字以上的口令啊');
  await phone.keyboard.press('Enter');
  const key = (await phone.locator('code').innerText()).replace(/\s/g, '');
  await net.post(clerk, '/v1/phones', { person, key, form: '2026-0130' });
  await press(phone, 'Yes, register');
  await phone.getByRole('link', { name: 'Reminders' }).waitFor();
  await net.post(clerk, '/v1/records/erase', { person, form: 'SC-0', records: [record] });
  const reason = async () => (await net.post(clerk, '/v1/audit/erasure', { person }))[1].records[0].reason;
  assert.equal(await reason(), 'notice');
  await phone.getByRole('link', { name: 'Reminders' }).click();
  await see(phone, '请在两日内提出异议');
  await press(phone, 'I have read this');
  await phone.getByText('请在两日内提出异议').waitFor({ state: 'detached' });
  await waitFor('the time to object', async () => (await reason()) === 'objection');
});

lossyStory('a person asks for an erasure, objects, asks again, and gets the proof', async () => {
  const person = net.newPerson();
  await net.enrol([person]);
  await net.reportStay(person, [['手术费', 4200, 'A']]);
  await net.post('hospital-b-doctor', '/v1/records', {
    person: { value: person },
    class: 'image',
    content_base64: btoa('image'),
  });

  const hospital = await openErasure(person, 'hospital-a-registrar');
  const stay = /hospital bill · stay ZY-\S+ · \d{4}-/;
  await hospital.getByRole('checkbox', { name: stay }).check();
  await press(hospital, 'Erase 1 record');
  await hospital.getByRole('dialog').getByRole('listitem').filter({ hasText: stay }).waitFor();
  await hospital.close();

  const page = await openErasure(person);
  const ask = async (button: string, form: string) => {
    await press(page, button);
    await see(page, 'It is final');
    await page.getByRole('dialog').getByRole('textbox').fill(form);
    await press(page, 'Take the request');
    await see(page, `Form ${form}`);
  };
  await see(page, 'Consents and emergencies open it until then');
  await page.getByRole('checkbox', { name: 'images' }).check();
  await ask('Erase 1 record', 'SC-1');
  await press(page, 'Cancel all that wait');
  await page.getByRole('dialog').getByRole('listitem').filter({ hasText: 'images' }).waitFor();
  await press(page, 'Cancel these erasures');
  await see(page, '1 erasure cancelled');
  await page.getByLabel('Name to print').fill('王五');
  await page.emulateMedia({ media: 'print' });
  for (const text of ['Name 王五', '1 erasure cancelled', /Printed by .* \d{4}-/]) await see(page, text);
  await page.emulateMedia({ media: 'screen' });
  await press(page, 'Show all records');
  await press(page, 'Choose all');
  await ask('Erase 2 records', 'SC-2');
  await page.getByRole('link', { name: 'Undelivered notices' }).click();
  await page.getByLabel('About').selectOption('erasure');
  await see(page, `********${person.slice(-4)}`);
  await check(page, 'notices');
  await page.getByLabel('ID number').fill(person);
  await press(page, 'Hand over');
  await see(page, '请在两日内提出异议');
  await press(page, 'Record as delivered');
  await see(page, 'notices recorded as delivered');
  await page.close();

  await net.call('interfaces.console_stories.pass_time_to_object', person);
  const later = await openErasure(person);
  const answered = later.getByRole('row', { name: /images.*Erased.*kept until/ });
  await see(later, 'Older backups');
  // Each look is recorded, so the tab does not reload by itself.
  for (let looks = 0; !(await answered.isVisible()); looks++) {
    assert.ok(looks < 30, 'the hospital answers');
    await press(later, /^Phone$/);
    await later.waitForTimeout(1000);
    await press(later, /^Erasure$/);
    await see(later, 'Older backups');
  }
  await later.getByRole('row', { name: /hospital bill.*Waits/ }).waitFor();
  await check(later, 'erasure');
  assert.ok(await saveBy(later, 'Save the evidence'));
  await later.getByRole('link', { name: 'Late erasures' }).click();
  await see(later, 'no answer is overdue');
});
