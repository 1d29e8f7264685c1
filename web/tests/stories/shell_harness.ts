import assert from 'node:assert/strict';
import { check, findings, newPage, story } from '../harness';

story('the checks find the faults of a bad page', async () => {
  const page = await newPage();
  await page.setContent(`<html lang="en"><title>bad</title>
    <div class="switch"><button lang="zh">中文</button><button lang="en">English</button></div>
    <p style="width: 40px">Countersignature</p><span id="mouse">Open</span><input>
    <script>mouse.addEventListener('click', () => {}); console.error('broken')</script>`);
  await check(page, 'bad-page');
  const found = [...findings].join('\n');
  findings.clear();
  for (const fault of [/overflows: Countersignature/, /cannot reach <span/, /axe label/, /log: broken/])
    assert.match(found, fault);
});
