import assert from 'node:assert/strict';
import { check, net, press, saveBy, see, signIn, story } from '../harness';

async function openErasure(person: string, clerk = 'bureau-officer') {
  const page = await signIn(clerk, '#/counter');
  await page.getByLabel('ID number').fill(person);
  await page.keyboard.press('Enter');
  await press(page, /^Erasure$/);
  return page;
}

story('a person asks for an erasure, objects, asks again, and gets the proof', async () => {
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
  await see(page, '1 task cancelled');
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
