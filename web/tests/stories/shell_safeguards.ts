import assert from 'node:assert/strict';
import {
  check,
  expectError,
  loginFile,
  net,
  newPage,
  type Page,
  press,
  see,
  signIn,
  story,
  submitLogin,
  waitFor,
} from '../harness';

const ADJUSTER = 'insurer-b-adjuster';
const MINUTE_MS = 60_000;
const NETWORK_ERRORS = /net::ERR_|503|401/;

const letPass = (page: Page, ms: number) =>
  page.evaluate((shiftMs) => {
    const before = Date.now;
    Date.now = () => before() + shiftMs;
  }, ms);

async function heapOf(page: Page): Promise<string> {
  const devtools = await page.context().newCDPSession(page);
  let heap = '';
  devtools.on('HeapProfiler.addHeapSnapshotChunk', ({ chunk }) => {
    heap += chunk;
  });
  await devtools.send('HeapProfiler.takeHeapSnapshot');
  return heap;
}

story('a bill is opened with the keyboard, and after 15 minutes without use neither it nor the key is left', async () => {
  const person = net.newPerson();
  await net.enrol([person], 'insurer-b');
  const { claim } = (await net.reportStay(person, [['Zolbetuximab', 42000, 'A']])).claims[0];
  await waitFor('the payout', async () => /paid|closed/.test((await net.cli(ADJUSTER, 'claim', 'show', claim)).state));
  const page = await newPage();
  expectError(page, /401/);
  await signIn(ADJUSTER, '#/claims', page);
  await see(page, claim.slice(0, 8));
  for (const key of ['/', 'Escape', 'j', 'j', 'k', 'Enter']) await page.keyboard.press(key);
  // The heap would keep a text that the story looks for.
  await see(page, '42,000.00');
  assert.ok((await heapOf(page)).includes('Zolbetuximab'));

  await letPass(page, 14 * MINUTE_MS);
  await page.keyboard.press('Shift');
  await letPass(page, 14 * MINUTE_MS);
  await see(page, /^0:\d\d$/);
  await letPass(page, MINUTE_MS);
  await see(page, 'Locked, because');
  await waitFor('the end of the worker', () => page.workers().length === 0);
  const left = (await heapOf(page)) + (await page.evaluate(() => JSON.stringify([localStorage, sessionStorage, location])));
  for (const secret of ['Zolbetuximab', person, net.passphrase(ADJUSTER)]) assert.ok(!left.includes(secret), secret);

  // A colleague who signs in here does not open that bill.
  await submitLogin(page, await loginFile('insurer-b-reviewer'), net.passphrase('insurer-b-reviewer'));
  await page.getByRole('heading', { name: 'To do' }).waitFor();
});

story('without a network each screen says what is wrong, and goes on afterwards', async () => {
  const visited = new Set<string>();
  const page = await newPage();
  expectError(page, NETWORK_ERRORS);
  for (const profile of [ADJUSTER, 'hospital-a-registrar', 'bureau-compliance', 'hospital-b-security']) {
    await signIn(profile, '', page);
    await see(page, 'up to date');
    if (profile === 'hospital-a-registrar') {
      assert.equal(await page.locator('nav.tasks a').count(), 5);
      await press(page, /^More$/);
      await page.getByRole('link', { name: 'Unproven keys' }).waitFor();
    }
    await page.context().setOffline(true);
    for (const hash of await page
      .locator('nav a[href^="#"]')
      .evaluateAll((links) => links.map((one) => (one as HTMLAnchorElement).hash))) {
      if (visited.has(hash)) continue;
      visited.add(hash);
      await page.evaluate((to) => location.assign(to), hash);
      await page.locator(`nav [aria-current][href="${hash}"]`).waitFor();
      await page.locator('.loading').first().waitFor({ state: 'detached' });
      await see(page, /cannot be reached.*read and print what is shown/);
    }
    await page.context().setOffline(false);
    await page.getByRole('alert').first().waitFor({ state: 'detached' });
  }
  assert.ok(visited.size > 10);
});

story('a write whose answer is lost with its node is carried out once', async () => {
  const person = net.newPerson();
  await net.product('insurer-b');
  const page = await signIn('insurer-b-registrar', '#/enrolment');
  expectError(page, NETWORK_ERRORS);
  await page.route(
    '**/v1/policies',
    async (route) => {
      await route.fetch();
      await net.kill('insurer-b');
      await route.abort();
    },
    { times: 1 },
  );
  await page.getByRole('textbox', { name: 'ID number' }).fill(person);
  await press(page, /^Enrol$/);
  await see(page, 'Sent, not confirmed yet');
  await see(page, 'read and print what is shown');
  await check(page, 'node-stopped');
  await net.startStopped();
  await see(page, `${person} is enrolled`);
  const [, { policies }] = await net.post('insurer-b-registrar', '/v1/policies/query', { person: { value: person } });
  assert.equal(policies.length, 1);
});

story('without a quorum lists work and write buttons are off', async () => {
  await net.product('insurer-b');
  const page = await signIn('insurer-b-registrar', '#/enrolment');
  await page.getByRole('textbox', { name: 'ID number' }).fill(net.newPerson());
  const enrol = page.getByRole('button', { name: /^Enrol$/ });
  assert.ok(await enrol.isEnabled());
  await net.kill('hospital-a', 'hospital-b');
  await see(page, /waits for a quorum.*Lists still work/);
  assert.ok(await enrol.isDisabled());
  await page.getByRole('link', { name: 'Products', exact: true }).click();
  await page.getByRole('heading', { name: 'Products', exact: true }).waitFor();
  await page.locator('[data-row]').first().waitFor();
});

story('a banner stands above every page until the network is upgraded', async () => {
  const page = await newPage();
  const present = await (await fetch(`${net.url('bureau')}/console/config.json`)).json();
  let version = 3;
  await page.route('**/console/config.json', (route) =>
    route.fulfill({ json: { ...present, demo: undefined, protocol_version: version } }),
  );
  await signIn('bureau-officer', '#/counter', page);
  const banner = page.getByRole('alert').filter({ hasText: /has protocol version 3.*baolian gov upgrade/ });
  await banner.waitFor();
  await check(page, 'upgrade-mode');
  version = 4;
  await banner.waitFor({ state: 'detached' });
});
