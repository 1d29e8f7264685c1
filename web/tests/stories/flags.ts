import { check, expectError, lossyStory, net, press, see, signIn, waitFor } from '../harness';

const ADJUSTER = 'insurer-a-adjuster';
const COMPLIANCE = 'insurer-a-compliance';

lossyStory('an officer publishes rules, an adjuster works on their flags, and the month shows the results', async () => {
  const officer = await signIn(COMPLIANCE, '#/flags');
  await see(officer, 'The default rules are running');
  expectError(officer, /400/);
  await officer.getByLabel('Choose a rules file').setInputFiles(await net.call('support.flagged.write_rules'));
  await press(officer, 'Publish the rules');
  await see(officer, 'The earlier rules stay in force');
  await officer.getByLabel('Add a list').setInputFiles(`${net.root}/prices.json`);
  await press(officer, 'Publish the rules');
  await see(officer, 'The new rules are in force');

  const persons = [net.newPerson(), net.newPerson(), net.newPerson()];
  await net.enrol(persons);
  const marked = await net.call('support.flagged.report', 431, persons[0], '示例营养液');
  await net.call('support.flagged.report', 432, persons[1], '示例营养液');
  const stopped = await net.call('support.flagged.report', 433, persons[2], '示例白蛋白', 'hospital-b');

  const page = await signIn(ADJUSTER, '#/flags');
  const mark = page.getByRole('row', { name: marked.slice(0, 8) });
  await mark.getByRole('button', { name: 'No violation' }).click();
  await see(page, '示例营养液');
  await page.getByLabel('Reason').fill('有医嘱');
  await press(page, 'Close as no violation');
  await mark.waitFor({ state: 'detached' });
  await page
    .getByRole('row', { name: stopped.slice(0, 8) })
    .first()
    .getByRole('link')
    .click();
  await see(page, 'Amount at risk CNY 1,000.00');
  await check(page, 'claim-flags');
  const review = ['claim', 'review', stopped, '--verdict', 'accept', '--reason', '无适应症', '--refuse-item', '2=无适应症'];
  await net.call('interfaces.console_stories.confirmed', ADJUSTER, ...review);
  await waitFor('the saved money', async () => (await net.get(COMPLIANCE, '/v1/risk/report')).total.saved_fen === 80_000);

  await press(officer, 'Check the staff now');
  await see(officer, 'CNY 800.00');
  await officer.getByRole('img', { name: 'Violation 0, No violation 1, Open 1' }).first().waitFor();
  await check(officer, 'flags');
  await press(officer, 'Tables');
  await officer.getByRole('row', { name: /Albumin without an indication.*100%.*800.00/ }).waitFor();
  await officer.getByRole('row', { name: 'Own rule “nutrition”' }).waitFor();
});

lossyStory("a hospital's officer sees whose records a login opened, and confirms the flag", async () => {
  const person = net.newPerson();
  await net.cli('hospital-b-compliance', 'risk', 'publish', await net.call('support.flagged.write_rules'));
  await net.call('support.flagged.browse', 'D0417', [person, net.newPerson(), net.newPerson()]);
  const page = await signIn('hospital-b-compliance', '#/flags');
  await press(page, 'Check the staff now');
  const row = page.getByRole('row', { name: 'D0417' });
  await row.getByRole('button', { name: 'Confirm violation' }).click();
  await see(page, person);
  await see(page, '3 persons will get a notice');
  await page.getByLabel('Reason').fill('与诊疗无关');
  await check(page, 'flag-on-staff');
  await press(page, 'Close as violation');
  await page.getByRole('dialog').waitFor({ state: 'detached' });
  await press(page, /^Violation$/);
  await row.getByText(/^Violation · /).waitFor();
});
