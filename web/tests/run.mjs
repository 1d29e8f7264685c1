// Runs tests/unit, or the named files of tests/stories. They are bundled first, because Node does not read JSX.

import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { build } from 'esbuild';

const tests = import.meta.dirname;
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
await import(pathToFileURL(outfile));
