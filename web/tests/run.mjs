// Runs tests/unit or tests/stories. They are bundled first, because Node 18 does not read TypeScript.

import { readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { build } from 'esbuild';

const tests = dirname(fileURLToPath(import.meta.url));
const kind = process.argv[2];
const [part, parts, group] = (process.argv[3] ?? '0/1/usual').split('/');
const areas = (process.env.BAOLIAN_STORIES ?? '').split(',');
const files = readdirSync(join(tests, kind))
  .filter((name) => /\.tsx?$/.test(name) && (kind === 'unit' || areas.some((area) => name.startsWith(area))))
  .filter((name) => (/^(v\d|regions)$/.test(group) ? name.startsWith(`${group}_`) : !/^(v\d|regions)_/.test(name)))
  .sort()
  .filter((_, index) => index % Number(parts) === Number(part));
if (files.length === 0) throw new Error(`no file of tests/${kind} begins with ${areas.join(' or ')}`);

const imports = [...files.map((name) => `./${kind}/${name}`), ...(kind === 'stories' ? ['./harness/play'] : [])];
const outfile = join(tests, `../generated/${kind}-${part}-${group}.mjs`);
await build({
  stdin: { contents: imports.map((path) => `import '${path}';`).join('\n'), resolveDir: tests },
  outfile,
  bundle: true,
  platform: 'node',
  format: 'esm',
  packages: 'external',
  sourcemap: 'inline',
  loader: { '.css': 'empty' },
});
process.chdir(join(tests, '../..'));
process.setSourceMapsEnabled(true);
// libsodium takes random numbers from it, and Node 18 has it only as a module.
globalThis.crypto ??= (await import('node:crypto')).webcrypto;
await import(pathToFileURL(outfile));
