// Builds the console and its manual: node build.mjs BUILD writes BUILD/share/baolian/console.

import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { gzipSync } from 'node:zlib';
import { build } from 'esbuild';
import { buildManual } from './src/manual/build.mjs';
import { buildVerifyPage, withVerifier } from './src/verify/build.mjs';

const web = import.meta.dirname;
const files = new Map();

/** Adds the files of one entry point. Returns their addresses by extension. */
async function bundle(entry, options = {}) {
  const { outputFiles } = await build({
    absWorkingDir: web,
    entryPoints: [entry],
    entryNames: '[name]-[hash]',
    outdir: 'console',
    write: false,
    bundle: true,
    minify: true,
    charset: 'utf8',
    format: 'esm',
    target: ['chrome100', 'firefox114', 'safari15.4'],
    loader: { '.svg': 'copy' },
    external: ['crypto'], // sm-crypto-v2 imports it only outside of browsers
    ...options,
  });
  for (const file of outputFiles) files.set(basename(file.path), file.contents);
  return Object.fromEntries(outputFiles.map(({ path }) => [path.split('.').pop(), `/console/${basename(path)}`]));
}

/** The licenses that come with the libraries in the pages. */
function licenses() {
  const { packages } = JSON.parse(readFileSync(join(web, 'package-lock.json'), 'utf8'));
  return Object.entries(packages)
    .filter(([path, { dev }]) => path && !dev && existsSync(join(web, path)))
    .flatMap(([path, { version }]) =>
      readdirSync(join(web, path))
        .filter((name) => /^LICEN[CS]E/.test(name))
        .map((name) => `${basename(path)} ${version}\n\n${readFileSync(join(web, path, name), 'utf8')}`),
    )
    .join('\n\n');
}

if (process.argv.length !== 3) {
  console.error('usage: node build.mjs BUILD, the folder that contains bin/baoliand');
  process.exit(2);
}

const worker = async (entry) => (await bundle(entry, { inject: ['src/worker/buffer.mjs'] })).js;
const workers = { default: await worker('src/worker/worker.ts'), sm: await worker('src/worker/sm_worker.ts') };
const verifier = await bundle('src/verify/library.tsx', withVerifier);
const addresses = {
  ...(await bundle('src/main.tsx', {
    define: { WORKER_URLS: JSON.stringify(workers), VERIFIER_URL: JSON.stringify(verifier.js) },
  })),
  ...(await bundle('src/icon.svg')),
};
const index = readFileSync(join(web, 'src/index.html'), 'utf8').replace(/\{(\w+)\}/g, (_, type) => addresses[type]);
files.set('index.html', index);
files.set('verify.html', await buildVerifyPage(licenses()));
files.set('licenses.txt', licenses());

const manualStyle = await bundle('src/manual/manual.css');
for (const [name, content] of buildManual(dirname(web), { ...addresses, ...manualStyle })) files.set(name, content);

const out = resolve(process.argv[2], 'share/baolian/console');
rmSync(out, { recursive: true, force: true });
mkdirSync(out, { recursive: true });
for (const [name, content] of files) {
  writeFileSync(join(out, name), content);
  if (!name.endsWith('.png')) writeFileSync(join(out, `${name}.gz`), gzipSync(content));
}
