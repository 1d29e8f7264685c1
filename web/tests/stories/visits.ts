import assert from 'node:assert/strict';
import { check, net, type Page, press, see, signIn, story } from '../harness';

async function selectVisit(page: Page, number: number, person: string) {
  const bundle = await net.call('support.insured_stays.settled_bundle', number, person, [['门诊检查', 400, 'A']], {
    'basic-pool': 150,
  });
  const { resource } = bundle.entry.find(
    (one: { resource: { resourceType: string } }) => one.resource.resourceType === 'Encounter',
  );
  resource.class.code = 'AMB';
  resource.extension = [{ url: 'https://baolian.example/fhir/StructureDefinition/report-kind', valueCode: 'outpatient' }];
  await page
    .locator('input[type=file]')
    .setInputFiles({ name: 'visit.json', mimeType: '', buffer: Buffer.from(JSON.stringify(bundle)) });
}

story('a clerk settles an ordinary visit, and sees at once when no policy covers one', async () => {
  const person = net.newPerson();
  await net.enrol([person], 'insurer-a', await net.call('support.insured_stays.publish', 'group-outpatient', 'insurer-a'));
  const page = await signIn('hospital-a-registrar', '#/discharge');
  await selectVisit(page, 771, net.newPerson());
  await see(page, 'No insurer pays for this visit');
  assert.equal(await page.getByRole('button', { name: 'Settle', exact: true }).count(), 0);
  await check(page, 'visit-not-covered');
  await selectVisit(page, 772, person);
  await page.getByRole('row', { name: /Patient.*130.00/ }).waitFor();
  await press(page, 'Settle');
  await see(page, 'CNY 130.00');
  await see(page, 'Visit ZY-DEMO-00772');
  await check(page, 'visit-settled');
});
