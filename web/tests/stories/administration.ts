import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import {
  check,
  expectError,
  type Json,
  lossyStory,
  net,
  newPage,
  press,
  saveBy,
  see,
  setting,
  signIn,
  submitLogin,
  waitFor,
} from '../harness';

const SECURITY = 'hospital-a-security';

lossyStory('an administrator sees that a backup is missing, and then that it was made', async () => {
  const page = await signIn('hospital-a-system', '#/node');
  await see(page, 'No backup is known');
  await net.cli(SECURITY, 'backup', '--config', `${setting.directory}/nodes/hospital-a/node.toml`, '--to', `${net.root}/backups`);
  await page.getByRole('link', { name: 'Users' }).click();
  await see(page, 'Valid until');
  await page.goBack();
  await see(page, 'Not checked');
  await check(page, 'node');
  const report = JSON.parse(readFileSync(await saveBy(page, 'Save a report for support'), 'utf8'));
  assert.deepEqual([report.backups.length, report.status.peers.length], [1, 4]);
  await page.getByRole('button', { name: 'Back up now' }).click();
  await see(page, 'The backup is complete');
  await page.getByText('Not checked').nth(1).waitFor();

  const contradictions = [{ validator: 2, key: 'ab'.repeat(32), first: { signature: '01' }, second: { signature: '02' } }];
  await page.route('**/v1/contradictions', (route) => route.fulfill({ json: { contradictions } }));
  await page.getByRole('link', { name: 'Users' }).click();
  await see(page, 'Valid until');
  await page.goBack();
  await see(page, 'Validator 2 (key abababab) signed two conflicting messages. Save the report');
  assert.deepEqual(
    JSON.parse(readFileSync(await saveBy(page, 'Save a report for support'), 'utf8')).contradictions,
    contradictions,
  );

  const peers = Array.from({ length: 76 }, (_, n) => ({
    ...report.status.peers[0],
    name: `第${76 - n}医院`,
    address: `hospital-${n}:7100`,
    validator: false,
    answers: n >= 66,
    needed_as: n === 6 ? 'partner' : null,
  }));
  await page.route(/\/v1\/status/, (route) => route.fulfill({ json: { ...report.status, peers } }));
  await see(page, '10 of 76 answer · 1 needs attention');
  const names = page.locator('td[data-label=Institution]');
  assert.deepEqual([await names.count(), ...(await names.allTextContents()).slice(0, 2)], [10, '第70医院', '第11医院']);
  await press(page, 'Show all 76');
  await see(page, '第40医院');
});

lossyStory('administrators propose, read the warning, vote and withdraw', async () => {
  const page = await signIn('insurer-a-security', '#/votes');
  await press(page, 'New proposal');
  const form = page.getByRole('dialog');
  const joins = ['--kind', 'insurer', '--host', '127.0.0.1', '--joins', `${setting.directory}/genesis.json`, '--test-keystores'];
  const { card } = await net.cli(
    SECURITY,
    'keys',
    'new',
    `${net.root}/third`,
    '--region',
    '330200',
    '--short-name',
    'third',
    '--name',
    'Third',
    ...joins,
  );
  await form.locator('input[type=file]').setInputFiles(card);
  await form.getByLabel('Reason').fill('密钥泄露应急演练');
  await press(page, 'Review');
  await see(page, 'Third joins');
  await see(page, 'Compare the fingerprint');
  await press(page, /^Back$/);
  await form.getByLabel('What changes').selectOption('suspended');
  await form.getByLabel('Institution', { exact: true }).selectOption(await net.institution('hospital-b'));
  await press(page, 'Review');
  await see(page, 'Its auditor cannot answer');
  await check(page, 'proposal');
  await press(page, 'Sign: propose');
  await see(page, 'The proposal is on the chain');
  await signIn(SECURITY, '#/votes', page);
  await see(page, 'Its auditor cannot answer');
  await check(page, 'votes');
  // The node gets the vote, but its answer is lost. The page must send the same transaction again.
  expectError(page, /ERR_FAILED/);
  await page.route('**/v1/transactions', (route) => route.fetch().then(() => route.abort()), { times: 1 });
  await press(page, 'Approve');
  await press(page, 'Sign: approve');
  await see(page, 'Sent, not confirmed yet');
  await page.getByRole('dialog').waitFor({ state: 'detached' });
  for (const [who, vote] of [
    ['hospital-b', 'reject'],
    ['insurer-a', 'withdraw'],
  ] as const) {
    await signIn(`${who}-security`, '#/votes', page);
    await press(page, new RegExp(`^${vote}$`, 'i'));
    await press(page, `Sign: ${vote}`);
    await page.getByRole('dialog').waitFor({ state: 'detached' });
  }
  const [{ approvals, rejections, outcome }] = (await net.cli('insurer-a-security', 'gov', 'list')).proposals;
  assert.deepEqual([approvals.length, rejections.length, outcome], [2, 1, 'withdrawn']);
});

lossyStory('an administrator enrols a member, replaces its keys and suspends it', async () => {
  const files = `${setting.directory}/profiles/hospital-a-ward`;
  const { member, request, profile } = await net.cli(SECURITY, 'member', 'new', files, '--role', 'clinician');
  const onChain = async () => (await net.get(SECURITY, '/v1/members')).members.find((one: Json) => one.member === member);
  const page = await signIn(SECURITY, '#/members');
  const open = (file: string) => page.getByLabel('Open a request file').setInputFiles(file);
  await open(profile);
  await see(page, 'is not a request file');
  await open(request);
  await page.getByRole('dialog').getByLabel('Name').fill('骨科病区');
  await press(page, 'Sign: enrol');
  await see(page, 'The user can sign in now');
  await check(page, 'members');
  await net.cli('hospital-a-ward', 'member', 'new-keys', '--request', `${files}.keys.json`);
  await open(`${files}.keys.json`);
  await press(page, 'Sign: replace the keys');
  await see(page, 'The keys are replaced');
  assert.equal((await onChain()).key, JSON.parse(readFileSync(`${files}.keys.json`, 'utf8')).member.signing_key);
  await page.getByRole('row', { name: 'gateway' }).first().click();
  await see(page, 'cannot work without it');
  await press(page, 'Close');
  for (const [row, outcome] of [
    ['security administrator', 'This is the last security'],
    ['骨科病区', 'The user is suspended'],
  ] as const) {
    await page.getByRole('row', { name: row }).click();
    await page.getByLabel('Suspend this user').check();
    await press(page, 'Sign: suspend');
    await see(page, outcome);
    await page.keyboard.press('Escape');
  }
  assert.ok((await onChain()).valid_to_ms < Date.now() + 60_000);
});

lossyStory('a new employee gets an account without a command', async () => {
  const page = await newPage();
  await page.goto(net.url(SECURITY));
  await press(page, 'New employee');
  await page.getByLabel('Your name').fill('李薇');
  await page.getByLabel('clinician').check();
  await page.getByLabel('Choose a passphrase').fill('a long passphrase');
  await page.getByLabel('Repeat the passphrase').fill('another passphrase');
  await press(page, 'Make the request');
  await see(page, 'The two passphrases differ');
  await check(page, 'new-employee');
  await page.getByLabel('Repeat the passphrase').fill('a long passphrase');
  await press(page, 'Make the request');
  const login = await saveBy(page, 'Save the login file');
  const request = await saveBy(page, 'Save the request');
  await press(page, 'Close');
  const office = await signIn(SECURITY, '#/members');
  await office.getByLabel('Open a request file').setInputFiles(request);
  await press(office, 'Sign: enrol');
  await see(office, 'The user can sign in now');
  await submitLogin(page, login, 'a long passphrase');
  await page.locator('nav.tasks').waitFor();
});

lossyStory('an administrator issues a token for a system and ends it', async () => {
  const program = ['--role', 'data_officer', '--program', 'HIS 5.2', '--responsible', 'hospital-a-system'];
  const { request } = await net.cli(SECURITY, 'member', 'new', `${net.root}/HIS`, ...program);
  await net.cli(SECURITY, 'member', 'enrol', request);
  const page = await signIn(SECURITY, '#/systems');
  await press(page, 'New token');
  await page.getByLabel('Purpose').fill('出院上报');
  await page.getByLabel('Network addresses').fill('127.0.0.1，127.1.0.0/16');
  await press(page, 'Issue the token');
  await see(page, 'Select at least one job');
  await page.getByLabel('Access log sender').check();
  await check(page, 'token');
  expectError(page, /409/);
  await press(page, 'Issue the token');
  await see(page, 'shown only now');
  await see(page, 'the console has ended that token');
  const shown = await page.locator('.token').innerText();
  const { tokens } = await net.get(SECURITY, '/v1/tokens');
  assert.deepEqual(tokens.map((one: Json) => `${one.state} ${shown.includes(one.id)}`).sort(), ['ended false', 'valid true']);
  await press(page, 'Close');
  await press(page, /^End$/);
  await press(page, 'End this token');
  await page.getByRole('button', { name: /^End$/ }).waitFor({ state: 'detached' });
  await page.getByRole('cell', { name: 'Access log sender', exact: true }).first().waitFor();
  await check(page, 'systems');
  const [{ routes, networks, state }] = (await net.get(SECURITY, '/v1/tokens')).tokens;
  const sent = ['*', '*/AuditEvent', '*/report', 'patients', 'staff'].map((end) => `POST /v1/accesses/${end}`);
  assert.deepEqual(
    [routes.sort(), networks.length, state],
    [['GET /v1/accesses/*/metadata', ...sent, 'POST /v1/visits'], 2, 'ended'],
  );
});

lossyStory('a parameter is proposed in its unit, and an older proposal for it says that it is replaced', async () => {
  const { parameters } = await net.get(SECURITY, '/v1/governance');
  const { id, value } = parameters.find((one: Json) => one.name === 'insurer_pay_ms');
  const days = value / 86_400_000;
  const page = await signIn(SECURITY, '#/votes');
  for (const more of [1, 2]) {
    await press(page, 'New proposal');
    const form = page.getByRole('dialog');
    await form.getByLabel('What changes').selectOption('parameter');
    await form.getByLabel('Parameter and').selectOption(String(id));
    await form.getByLabel('New value').fill(String(days + more));
    await form.getByLabel('Reason').fill(`延长付款期限${more}`);
    await press(page, 'Review');
    await form.getByText(`insurer_pay_ms: ${days} days → ${days + more} days`).waitFor();
    if (more === 2) await see(page, 'sets this parameter too, and stays open');
    await press(page, 'Sign: propose');
    await page.getByRole('link', { name: `延长付款期限${more}` }).waitFor();
  }
  await page.getByRole('link', { name: /延长付款期限1 replaced/ }).click();
  await see(page, 'it undoes that value');
});

lossyStory('a clerk takes over the key that a suspended user registered', async () => {
  const desk = `${setting.directory}/profiles/hospital-a-desk`;
  const program = ['--role', 'data_officer', '--program', '自助机', '--responsible', 'hospital-a-system'];
  const { request } = await net.cli(SECURITY, 'member', 'new', desk, ...program);
  const { member } = await net.cli(SECURITY, 'member', 'enrol', request);
  writeFileSync(`${net.root}/person.passphrase`, 'a passphrase of the person');
  const key = [`${net.root}/person.key`, '--key-passphrase-file', `${net.root}/person.passphrase`];
  await net.cli('hospital-a-doctor', 'consent', 'new-key', ...key);
  await net.cli('hospital-a-desk', 'consent', 'register-key', '--person', net.newPerson(), '--form', '5', '--person-key', ...key);
  const page = await signIn('hospital-a-registrar', '#/stays');
  await net.cli(SECURITY, 'member', 'suspend', member);
  await waitFor('the stop', async () => (await net.get('hospital-a-registrar', '/v1/person-keys')).keys.length);
  await page.evaluate("location.hash = '#/person-keys'");
  await see(page, 'Stopped; registered by');
  await check(page, 'person-keys');
  await press(page, /^Take over$/);
  await press(page, 'Take over all these keys');
  await see(page, 'No key lacks evidence');
});
