// Runs tests/unit, or the named files of tests/stories. They are bundled first, because Node 18 does not read TypeScript.

import { readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { build } from 'esbuild';

const tests = dirname(fileURLToPath(import.meta.url));
const [kind, ...named] = process.argv.slice(2);
const files = named.length ? named : readdirSync(join(tests, kind));

const imports = [...files.map((name) => `./${kind}/${name}`), ...(kind === 'stories' ? ['./harness/play'] : [])];
const outfile = join(tests, `../generated/${kind}-${files[0]}.mjs`);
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
