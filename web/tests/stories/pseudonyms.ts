import { check, net, see, signIn, story } from '../harness';

story("a key holder's auditor sees how much each institution asked; an insurer's auditor does not", async () => {
  await net.enrol([net.newPerson(), net.newPerson(), net.newPerson()]);
  const page = await signIn('bureau-auditor', '#/pseudonyms');
  await see(page, 'in use');
  // Persons, customers, enrolled.
  await page.getByRole('row', { name: /^\D+ 0 3 3 / }).waitFor();
  await check(page, 'pseudonyms');
  await page.getByLabel('Month').selectOption({ index: 2 });
  await see(page, 'No questions in this month.');

  await see(await signIn('insurer-a-compliance', '#/pseudonyms'), 'This institution is not a pseudonym key holder.');
});
