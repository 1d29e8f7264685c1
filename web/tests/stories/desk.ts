import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import {
  check,
  expectError,
  type Json,
  lossyStory,
  net,
  type Page,
  saveBy,
  search,
  see,
  signIn,
  story,
  waitFor,
} from '../harness';

const ADJUSTER = 'insurer-a-adjuster';
const REVIEWER = 'insurer-a-reviewer';
const DRUG_BILL = [
  ['床位费', 2850, 'A'],
  ['自费材料', 9150, 'C'],
  ['抗肿瘤药品', 90000, 'C', 'XL01EB'],
];
let lastStay = 6100;

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name }).first();
const select = (page: Page, name: string) => page.getByRole('radio', { name }).check();
const menu = (page: Page, name: string) => page.getByRole('navigation').getByRole('link', { name }).click();
const found = (page: Page) => page.locator('.panel', { has: page.getByRole('heading', { name: 'Found' }) });
const openCase = (page: Page, claim: string, work: string) =>
  page.getByRole('link', { name: new RegExp(`${work}.*${claim.slice(0, 8)}`) }).click();
const stateOf = async (claim: string): Promise<string> => (await net.get(ADJUSTER, `/v1/claims/${claim}`)).state;
const reaches = (claim: string, state: string) => waitFor(`the claim is ${state}`, async () => (await stateOf(claim)) === state);

async function newClaim(items: Json[], state: string, basic = 0) {
  const person = net.newPerson();
  await net.enrol(
    [person],
    'insurer-a',
    await net.product('insurer-a', { person_above: '50000.00', name: { zh: '天一甬宁保', en: 'Tianyi Yongning' } }),
  );
  const { claim } = (await net.call('support.desk_stays.report', ++lastStay, person, items, basic)).claims[0];
  await reaches(claim, state);
  return { claim: claim as string, person };
}

const saved = async (page: Page, name: string) => readFileSync(await saveBy(page, name), 'utf8');

/** What the chain and the command line show of a claim, without ids and times. */
async function history(claim: string) {
  await reaches(claim, 'closed');
  const { entries } = await net.cli(ADJUSTER, 'claim', 'timeline', claim);
  const { adjusters, payable_fen, withheld, reasons } = (await net.cli(ADJUSTER, 'claim', 'explain', claim)).decisions.at(-1);
  return { operations: entries.map((one: Json) => `${one.operation} ${one.event}`), adjusters, payable_fen, withheld, reasons };
}

async function paperAndRefusedItem(page: Page, claim: string) {
  await page.getByLabel('State').selectOption('waiting_paper');
  await see(page, claim.slice(0, 8));
  await menu(page, 'Payments');
  await page.getByRole('heading', { name: 'Payments' }).waitFor();
  await search(page, claim.slice(0, 8));
  await see(page, 'No payment was found');
  await menu(page, 'All claims');
  await see(page, 'This browser keeps the filters');
  assert.equal(await page.getByLabel('State').inputValue(), 'waiting_paper');
  await see(page, claim.slice(0, 8));
  await check(page, 'claims');
  await button(page, 'Reset the filters').click();
  assert.equal(await page.getByLabel('State').inputValue(), '');
  await page.getByText(claim.slice(0, 8)).click();
  await button(page, 'Take over').click();
  await select(page, 'Ask for a document');
  await page.getByLabel('Which document').fill('请提供耗材说明');
  await button(page, 'Sign: ask for the document').click();
  await page
    .getByLabel('Add the document')
    .setInputFiles({ name: 'a.pdf', mimeType: 'application/pdf', buffer: Buffer.from('%PDF 说明') });
  await reaches(claim, 'in_review');
  await menu(page, 'To do');
  await page.getByRole('link', { name: new RegExp(`Tianyi Yongning.*${claim.slice(0, 8)}`) }).waitFor();
  await button(page, 'Show details').click();
  await page.getByRole('link', { name: new RegExp(`\\*\\w{4} · \\w.*${claim.slice(0, 8)}`) }).waitFor();
  await openCase(page, claim, 'The document has arrived');
  assert.equal(await saved(page, 'Read document 1'), '%PDF 说明');
  await see(page, 'Of which class is item 1?');
  await select(page, 'Class C');
  await button(page, 'More').click();
  await page.getByLabel(/^R2/).fill('99,000');
  await see(page, 'more than the whole bill');
  await page.getByLabel(/^R2/).fill('');
  await page.getByLabel(/not paid.*整形/).fill('<b>整形项目</b>');
  await check(page, 'claim-more');
  await page.keyboard.press('Escape');
  await see(page, 'does not count yet');
  await page.getByLabel('Reason').fill('已核对');
  await menu(page, 'Letters');
  await page.getByRole('heading', { name: 'Letters' }).waitFor();
  await page.goBack();
  await page.getByRole('radio', { name: 'Class C', checked: true }).waitFor();
  assert.equal(await page.getByLabel('Reason').inputValue(), '已核对');
  await button(page, 'More').click();
  assert.equal(await page.getByLabel(/not paid.*整形/).inputValue(), '<b>整形项目</b>');
  await button(page, 'Compute the payout').click();
  await button(page, 'Sign: pay CNY 10,800.00').click();
  await see(page, 'The decision is on the chain');
  await reaches(claim, 'paid');
}

async function postLetters(page: Page, claim: string, person: string) {
  await page.evaluate(() => Object.assign(window, { print: () => {} }));
  await menu(page, 'Letters');
  await page.getByRole('row', { name: claim.slice(0, 8) }).waitFor();
  await check(page, 'letters');
  await button(page, 'Print and send all').click();
  await button(page, 'Record and print').click();
  assert.match((await page.locator('#printout').textContent()) ?? '', new RegExp(`${person}.*<b>整形项目</b>`, 's'));
  await reaches(claim, 'closed');
  await page.keyboard.press('Escape');
  await button(page, 'Sent by post').click();
  await button(page, 'All of this day').click();
  await button(page, 'Record and print').click();
  await button(page, 'Print again').waitFor();
  await page.evaluate(() => dispatchEvent(new Event('afterprint')));
  await page.keyboard.press('Escape');
  await search(page, person);
  await found(page)
    .getByRole('row', { name: /Given on.*Decision.*Print a copy/ })
    .waitFor();
  assert.equal(
    await found(page)
      .getByRole('row', { name: /Decision.*Hand over/ })
      .count(),
    0,
  );
}

async function exportClaims(page: Page, claim: string, person: string) {
  await menu(page, 'All claims');
  await see(page, /^\d+ claims? at /);
  const plain = await saved(page, 'Export all');
  assert.match(plain, new RegExp(`${claim},Closed,.*,Tianyi Yongning,`));
  assert.doesNotMatch(plain, /10800\.00/);
  await button(page, 'Show details').click();
  await page.getByRole('row', { name: new RegExp(`${claim.slice(0, 8)}.*${person.slice(-4)} Paid.*10,800.00`) }).waitFor();
  await see(page, 'Access recorded');
  await button(page, 'Add up the payouts').click();
  const sum = await page.getByText(/^Payouts of \d+ claims/).textContent();
  const detailed = await saved(page, 'Export with details');
  assert.match(detailed, new RegExp(`${claim},.*\\*${person.slice(-4)},Paid,10800.00`));
  const yuan = [...detailed.matchAll(/,(\d+\.\d\d),/g)].reduce((all, [, one]) => all + Number(one), 0);
  assert.equal(/CNY ([\d,.]+)\./.exec(sum ?? '')?.[1]?.replaceAll(',', ''), yuan.toFixed(2));
}

async function closeMonth(page: Page, claim: string) {
  const { policy, reporter_name } = await net.get(ADJUSTER, `/v1/claims/${claim}`);
  await menu(page, 'Payments');
  await found(page).waitFor();
  assert.equal(await page.getByRole('searchbox').inputValue(), claim.slice(0, 8));
  await search(page, '');
  await button(page, 'Send all open').click();
  await see(page, 'No payment is open');
  assert.equal(await page.getByRole('main').getByText('10,800.00').count(), 0);
  await button(page, 'Show amounts').click();
  await see(page, 'Access recorded');
  const later = net.newPerson();
  await net.enrol([later]);
  const paidLater = (await net.reportStay(later, [['手术费', 42000, 'A']])).claims[0].claim;
  await waitFor('a later payment', async () => /paid|closed/.test(await stateOf(paidLater)));
  await button(page, 'Compare with the chain').click();
  await see(page, /The list agrees with the chain.*Both as of block \d/);
  await check(page, 'payments');
  assert.match(await saved(page, 'Save as CSV'), new RegExp(`${claim},${policy},${reporter_name},Paid · test bank,.*,10800.00`));

  await page.getByLabel('Month').selectOption({ index: 1 });
  await see(page, 'This browser keeps the filters');
  await button(page, 'Show amounts').waitFor();
  await search(page, '10,800.00');
  await found(page)
    .getByRole('row', { name: new RegExp(`${claim.slice(0, 8)} Paid \\S`) })
    .waitFor();

  expectError(page, /400.*policies/);
  await menu(page, 'Policies');
  await see(page, 'Enter an ID number');
  await search(page, '999999197903120001');
  await see(page, 'This is not a valid ID number');
  await search(page, policy.slice(0, 8));
  await page.getByRole('row', { name: new RegExp(`${policy.slice(0, 8)}.*in force`) }).waitFor();
  await see(page, claim.slice(0, 8));
}

/** The second decision repeats the amount, and orders no payment. */
async function upholdReview(page: Page, claim: string) {
  const { proposals } = await net.get(REVIEWER, '/v1/proposals');
  await net.cli(
    REVIEWER,
    'claim',
    'review',
    claim,
    '--proposal',
    proposals.find((one: Json) => one.claim === claim).content_hash,
  );
  await page.getByRole('heading', { name: 'a letter is due' }).waitFor();
  await page.locator('dl', { hasText: /last decision0.00/ }).waitFor();
  assert.equal((await net.get(ADJUSTER, `/v1/payments?claim=${claim}&amounts=0`)).payments.length, 1);
  await button(page, 'Compute again').click();
  await see(page, 'The bill gives the same payout');
}

lossyStory("a claims officer's month takes no command", async () => {
  const { claim, person } = await newClaim(
    [
      ['进口耗材', 30000, null],
      ['整形', 8000, 'C'],
    ],
    'waiting_paper',
  );
  const page = await signIn(ADJUSTER, '#/claims');
  expectError(page, /404.*decision/);
  await paperAndRefusedItem(page, claim);
  await postLetters(page, claim, person);
  await closeMonth(page, claim);
  await exportClaims(page, claim, person);

  await net.cli('bureau-officer', 'claim', 'request-review', claim, '--reference', '复核申请-0007');
  await reaches(claim, 'in_review');
  await menu(page, 'To do');
  await openCase(page, claim, 'asked for a review');
  await select(page, 'Confirm the earlier decision');
  await page.getByLabel('Reason').fill('原决定无误');
  await button(page, 'Sign: confirm').click();
  await see(page, 'Another adjuster now finds the claim');
  await upholdReview(page, claim);

  await menu(page, 'Manual review');
  await page.getByRole('heading', { name: 'Manual review' }).waitFor();
  await search(page, person);
  await button(page, 'List the policy').click();
  await page.getByLabel('Reason').fill('重复投保');
  await page.keyboard.press('Enter');
  await found(page).getByRole('button', { name: 'Decide automatically again' }).first().click();
  await button(page, 'List the policy').click();
  await page.getByLabel('Reason').fill('重复投保');
  await page.keyboard.press('Enter');
  await see(page, '重复投保');
  await page.getByRole('searchbox').fill('');
  await see(page, '重复投保');
  await check(page, 'manual-review');
  await page.getByRole('row', { name: '重复投保' }).getByRole('button').click();
  await page.getByText('重复投保').waitFor({ state: 'detached' });
});

lossyStory('two adjusters decide a claim with a doubt, with one access each, as on the command line', async () => {
  await net.call('support.live_stays.publish_code_map');
  const { claim } = await newClaim(DRUG_BILL, 'in_review', 2280);
  const { claim: twin } = await newClaim(DRUG_BILL, 'in_review', 2280);
  const { content_hash } = await net.cli(
    ADJUSTER,
    'claim',
    'review',
    twin,
    '--reason',
    '属于特定药品目录',
    '--expense',
    '2=90000.00',
  );
  const first = await signIn(ADJUSTER, '#/todo');
  const signatures = new Set<string>();
  first.on('request', (request) => request.url().endsWith('/decision') && signatures.add(request.postDataJSON().request_id));
  await openCase(first, claim, 'Decide');
  await see(first, 'R1 or R2?');
  assert.equal(await first.getByRole('radio', { checked: true }).count(), 0);
  for (const [answer, sum] of [
    ['Not R2', '66,120.00'],
    ['Do not pay', '630.00'],
    ['Belongs to R2', '59,430.00'],
  ] as const) {
    await select(first, answer);
    await see(first, `Sign: pay CNY ${sum}`);
    await see(first, 'R1 or R2?');
  }
  await button(first, 'Sign: pay').click();
  await see(first, 'Write a reason.');
  await first.getByLabel('Reason').fill('属于特定药品目录');
  await first.getByLabel('Reason').blur();
  await check(first, 'claim');
  await button(first, 'Preview the letter').click();
  await first.getByRole('dialog').getByText('属于特定药品目录').waitFor();
  await first.keyboard.press('Escape');

  // A node that prepares another payout than it shows gets no signature.
  await first.route(
    '**/proposal',
    async (route) => {
      const [, other] = await net.post(ADJUSTER, `/v1/claims/${claim}/proposal`, {
        ...route.request().postDataJSON(),
        expenses: [],
      });
      const payouts = [{ ...other.payouts[0], amount_fen: 5943000 }];
      await route.fulfill({ json: { ...other, payable_fen: 5943000, granted_fen: 5943000, payouts } });
    },
    { times: 1 },
  );
  await button(first, 'Sign: pay').click();
  await see(first, 'differs in: sum');
  await button(first, 'Sign: pay').dblclick();
  await see(first, 'Another adjuster now finds the claim');
  assert.equal(signatures.size, 1);

  const second = await signIn(REVIEWER, '#/todo');
  await openCase(second, claim, 'second signature');
  await see(second, '属于特定药品目录');
  await check(second, 'claim-second-signature');
  await button(second, 'Sign: pay CNY 59,430.00').click();
  await see(second, 'The decision is on the chain');
  const { record } = await net.get(ADJUSTER, `/v1/claims/${claim}`);
  const { accesses } = await net.cli('insurer-a-compliance', 'audit', 'record', record);
  assert.equal(accesses.filter((one: Json) => one.read_by === 'person').length, 2);
  await openCase(second, twin, 'second signature');
  await button(second, 'Sign: pay CNY 59,430.00').waitFor();
  await net.cli(REVIEWER, 'claim', 'review', twin, '--proposal', content_hash);
  await see(second, 'This claim has changed');
  await button(second, 'Sign: pay').waitFor({ state: 'detached' });
  assert.deepEqual(await history(claim), await history(twin));
});

/** The node's answer, changed to a bill without a payment split, with a return that its total lacks, and with a second doubt. */
async function faultyBill(page: Page) {
  await page.route(
    '**/options',
    async (route) => {
      const [, look] = await net.post(ADJUSTER, new URL(route.request().url()).pathname, {});
      look.bill.has_payment_split = false;
      look.bill.items.push({ ...look.bill.items[1], name: '退费', amount_fen: 100_000, returned: true });
      look.doubts.push({ code: 'items_total_mismatch', text_zh: '明细与合计不符', text_en: 'items and total differ' });
      look.product.liabilities[0].name_en = 'Own costs';
      await route.fulfill({ json: look });
    },
    { times: 1 },
  );
}

story('a faulty bill is shown as it is, and a declined claim is not headed as paid', async () => {
  const { claim } = await newClaim(DRUG_BILL, 'in_review');
  const page = await signIn(ADJUSTER, '#/todo');
  const review = (profile: string, ...options: string[]) => net.cli(profile, 'claim', 'review', claim, ...options);
  await faultyBill(page);
  await openCase(page, claim, 'Decide');
  await see(page, 'Decide: 2 referral reasons to clear');
  for (const name of ['basic insurance not stated', 'Sum of the items 101,000.00', '2 自费材料 C 9,150.00 Own costs'])
    await page.getByRole('row', { name }).waitFor();
  await button(page, 'More').click();
  await page.getByLabel(/not paid.*自费材料/).waitFor();
  assert.equal(await page.getByLabel(/not paid.*退费/).count(), 0);
  await page.keyboard.press('Escape');

  await select(page, 'Decline the claim');
  await page.getByLabel('Reason').fill('不属于保障范围');
  await see(page, 'Sign: decline');
  await review(REVIEWER, '--reason', '属于特定药品目录', '--expense', '2=90000.00');
  await button(page, 'Sign: decline').click();
  await see(page, /signed a payout of CNY 59,430.00.*replaces it and is final at once/);
  await button(page, 'Sign: decline').click();
  await reaches(claim, 'paid');
  await menu(page, 'All claims');
  await page.getByRole('row', { name: new RegExp(`${claim.slice(0, 8)} Settled`) }).click();
  await see(page, 'Decided: no payout');

  await net.cli('bureau-officer', 'claim', 'request-review', claim, '--reference', '复核申请-0008');
  await reaches(claim, 'in_review');
  const { content_hash } = await review(ADJUSTER, '--verdict', 'decline', '--reason', '原决定无误');
  await review(REVIEWER, '--proposal', content_hash);
  await menu(page, 'Letters');
  // Fails for two rows: the review's letter replaces the first one.
  await page.getByRole('row', { name: new RegExp(`Decision.*${claim.slice(0, 8)}`) }).waitFor();
});

story('a queue of 10,000 cases opens with its first page and keeps few rows in the document', async () => {
  const page = await signIn(ADJUSTER, '#/letters');
  const idOf = (index: number) => String(index).padStart(8, '0').padEnd(64, 'a');
  const cases = Array.from({ length: 10_000 }, (_, index) => ({
    claim: idOf(index),
    case: 'decision',
    work: 'decision',
    reporter_name: '甬江第一医院',
  }));
  // All the rest comes as the second page, which saves 198 rounds of scrolling.
  await page.route('**/v1/cases?*', (route) =>
    route.fulfill({
      json: route.request().url().includes('after=')
        ? { cases: cases.slice(50), next: null }
        : { cases: cases.slice(0, 50), next: '50' },
    }),
  );
  const asked: string[] = [];
  page.on('request', (request) => request.url().includes('/v1/cases?') && asked.push(request.url()));
  await menu(page, 'To do');
  await see(page, '00000001');
  assert.deepEqual(
    asked.filter((url) => url.includes('after=') || !/limit=(50|100)\b/.test(url)),
    [],
  );
  assert.equal(await page.locator('[data-row]').count(), 50);
  await waitFor('the last case', async () => {
    await page.locator('.scrolls').evaluate((queue) => queue.scrollTo(0, queue.scrollHeight));
    return page.getByText('00009999').isVisible();
  });
  assert.ok((await page.locator('[data-row]').count()) <= 200);
});

story('an adjuster enters the fact that a bill lacks', async () => {
  const person = net.newPerson();
  await net.enrol([person], 'insurer-a', await net.call('support.desk_stays.publish_million'));
  const items = [['手术费', 25000, 'A', 'X1']];
  const { claim } = (await net.call('support.desk_stays.report', ++lastStay, person, items, 0, { away: 'no' })).claims[0];
  await reaches(claim, 'in_review');
  const page = await signIn(ADJUSTER, `#/claims/${claim}`);
  await page.getByRole('radio', { name: /^settled by basic insurance.*15,000\.00/ }).waitFor();
  await see(page, 'local');
  assert.ok(await button(page, /^Sign/).isDisabled());
  await select(page, 'not settled by basic insurance');
  await see(page, 'Special terms apply, because basic insurance did not settle the bill');
  await page.getByLabel('Reason').fill('已向医院核实');
  await check(page, 'claim-fact');
  await button(page, 'More').click();
  await page.getByLabel('The bill states: local').selectOption('away=yes');
  expectError(page, /400.*options/);
  await button(page, 'Compute the payout').click();
  await see(page, /no term of the product depends on the fact/i);
  await button(page, 'More').click();
  await page.getByLabel('The bill states: local').selectOption('away=no');
  await button(page, 'Compute the payout').click();
  await button(page, 'Sign: pay CNY 9,000.00').click();
  await see(page, 'The decision is on the chain');
  await see(page, 'Entered: not settled by basic insurance');
});
