import assert from 'node:assert/strict';
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expectError, net, newPage, setting, story } from '../harness';

/** Names of XML namespaces and FHIR systems, and the license comments of libraries. Nothing is loaded from them. */
const NO_ADDRESS =
  /http:\/\/www\.w3\.org\/|https:\/\/baolian\.example\/fhir\/|http:\/\/terminology\.hl7\.org\/|\/\*! Bundled license information.*?\*\/|^<!--$.*?^-->$/gms;

story('no built file names another host, and the page has no inline code', async () => {
  const folder = `${setting.build}/share/baolian/console`;
  for (const name of readdirSync(folder).filter((one) => /\.(html|js|css|svg)$/.test(one))) {
    const text = readFileSync(`${folder}/${name}`, 'utf8').replace(NO_ADDRESS, '');
    // The manual's text cites addresses, but its pages load nothing from them.
    const address = name.startsWith('manual.') ? /src="\w+:[^"]*/g : /\b(https?|wss?):\/\/\w[\w./-]*/g;
    assert.deepEqual(text.match(address), null, name);
  }
  assert.doesNotMatch(readFileSync(`${folder}/index.html`, 'utf8'), /<script(?![^>]* src=)|<style| style=| on\w+=/);
});

story('the browser runs no inline script in the console, and no other page can frame it', async () => {
  const page = await newPage({ demo: true });
  expectError(page, /Content Security Policy/);
  await page.goto(`${net.url('bureau')}/?as=nobody`);
  await assert.rejects(page.addScriptTag({ content: 'document.title = "ran"' }), /Content Security Policy/);

  const server = createServer((_, answer) =>
    answer.setHeader('Content-Type', 'text/html').end(`<iframe src="${net.url('bureau')}/"></iframe>`),
  );
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const refusal = page.waitForEvent('console', (message) => message.text().includes('frame-ancestors'));
  await page.goto(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`);
  await refusal;
  server.close();
});
