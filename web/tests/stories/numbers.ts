import { check, net, press, saveBy, search, see, signIn, story } from '../harness';

const dayIn = (days: number) => new Date(Date.now() + days * 86_400_000).toISOString().slice(0, 10);

story('a newborn is enrolled under a birth certificate, and gets its resident number later', async () => {
  const born = dayIn(-40);
  const digits = `999999${born.replaceAll('-', '')}001`;
  const resident = digits + '10X98765432'[[...digits].reduce((sum, digit) => ((sum + Number(digit)) * 2) % 11, 0)];
  const product = await net.product('insurer-b', { from: dayIn(-60) });
  const page = await signIn('insurer-b-registrar', `#/enrolment/${product}/1`);
  const bureau = await signIn('bureau-officer', '#/past-cover');
  const approve = async (file: string, shown: string) => {
    await bureau.getByLabel("Open an insurer's file").setInputFiles(file);
    await see(bureau, shown);
    return saveBy(bureau, 'Sign: allow past cover for 1 person');
  };
  await page.getByLabel('Kind of ID').selectOption('BIR');
  await page.getByLabel(/^ID number/).fill('T990000001');
  await page.getByLabel('Day of birth').fill(born);
  await page.getByLabel('First day of cover').fill(born);
  await check(page, 'enrolment-document');
  const enrolment = await approve(await saveBy(page, 'Save a file for the bureau'), 'BIRT990000001');
  await page.getByLabel('Send a signed file').setInputFiles(enrolment);
  await see(page, '1 person enrolled');

  await page.getByRole('link', { name: 'Policies' }).click();
  await search(page, 'BIRT990000001');
  await press(page, 'Add a number');
  await page.getByLabel('New ID number').fill(resident);
  const prepared = await saveBy(page, 'Save a file for the bureau');
  await check(page, 'add-number');
  await page.keyboard.press('Escape');
  const signed = await approve(prepared, resident);
  await see(bureau, 'BIRT990000001');
  await check(bureau, 'add-number-approval');
  await page.getByLabel('Send a signed file').setInputFiles(signed);
  await see(page, '1 person enrolled');
  await search(page, resident);
  await page.getByRole('button', { name: 'Show amounts' }).waitFor();
});
