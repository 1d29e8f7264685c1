import assert from 'node:assert/strict';
import { check, findings, net, newPage, see, story, waitFor } from '../harness';

story('the checks find the faults of a bad page', async () => {
  const page = await newPage();
  await page.setContent(`<html lang="en"><title>bad</title>
    <div class="switch"><button lang="zh">中文</button><button lang="en">English</button></div>
    <p style="width: 40px">Countersignature</p><span id="mouse">Open</span><input><p>It stays in English.</p>
    <script>mouse.addEventListener('click', () => {}); console.error('broken')</script>`);
  await check(page, 'bad-page');
  const found = [...findings].join('\n');
  findings.clear();
  for (const fault of [/overflows: Countersignature/, /cannot reach <span/, /axe label/, /log: broken/, /Chinese page: It stays/])
    assert.match(found, fault);
});

story('an English sentence on a Chinese page is found without a call of check', async () => {
  const page = await newPage({ language: 'zh' });
  await page.goto(net.url('hospital-a'));
  await see(page, '帮助');
  await page.evaluate(() => {
    const add = (tag: string, fields: object) => document.body.append(Object.assign(document.createElement(tag), fields));
    add('p', { textContent: '请运行 baolian member login-file，备注“paid in cash”，Bank of China' });
    add('p', { textContent: 'a letter as it was issued', translate: false });
    add('p', { title: 'Try again later' });
    add('p', { textContent: '医保局: it confirms no settlements' });
  });
  await waitFor('the last finding', () => [...findings].some((one) => one.includes('confirms')));
  const found = [...findings].map((one) => one.replace('English on a Chinese page: ', ''));
  findings.clear();
  assert.deepEqual(found, ['Try again later', '医保局: it confirms no settlements']);
});
