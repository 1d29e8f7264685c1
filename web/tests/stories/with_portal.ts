// This file changes the bureau's options, so its name puts it last.

import assert from 'node:assert/strict';
import { check, expectError, lossyStory, net, newPage, PHONE, press, see } from '../harness';

const PASSPHRASE = 'eight or more';

lossyStory('a resident insures herself and her son at the portal, registers her phone, consents, and is paid', async () => {
  const { address, mother, son } = await net.call('interfaces.city_portal.start', net.url('bureau'));
  const phone = await newPage({ viewport: PHONE });
  expectError(phone, /401/);
  await phone.goto(address);
  await phone.getByLabel('ID number').fill(mother);
  await press(phone, 'Test login');
  const cards = (person: string) => phone.locator('section').filter({ hasText: `****${person.slice(-4)}` });
  for (const person of [mother, son]) {
    await cards(person).getByRole('button', { name: 'Agree and pay' }).first().click();
    await cards(person).getByText('Insured', { exact: true }).waitFor();
  }

  await press(phone, 'Register this phone');
  await phone.getByLabel('Passphrase').fill(PASSPHRASE);
  await phone.getByLabel('Type it again').fill(PASSPHRASE);
  await press(phone, 'Continue');
  await phone.waitForURL(`${net.url('bureau')}/#/my`);
  await phone.getByLabel('Passphrase').fill(PASSPHRASE);
  await phone.keyboard.press('Enter');
  await press(phone, 'Yes, register');
  await phone.getByRole('link', { name: 'Reminders' }).click();
  const renewal = phone.getByRole('link', { name: 'Insure or renew' });
  assert.equal(await renewal.getAttribute('href'), address);

  await net.call('interfaces.city_portal.enrol_by_employer', await net.product('insurer-b'));
  const { claims } = await net.reportStay(mother, [
    ['手术费', 3000, 'A'],
    ['进口耗材', 26000, 'C'],
  ]);
  assert.equal(claims.length, 0);
  await phone.getByRole('link', { name: 'My insurance' }).click();
  await press(phone, /^Consent$/);
  await press(phone, 'Yes, I consent');
  await phone.getByRole('dialog').waitFor({ state: 'hidden' });
  assert.equal(await renewal.getAttribute('href'), address);
  await phone.locator('nav a[href="#/my/claims"]').click();
  await see(phone, '7,600.00');
  await check(phone, 'phone-claims');
  await phone.getByRole('link', { name: /7,600.00/ }).click();
  await phone.locator('p.strong.ok').waitFor();
  await net.call('interfaces.city_portal.stop');
});
