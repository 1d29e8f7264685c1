// Builds verify.html: one file that may run its own script and style, and load or send nothing.
import { createHash } from 'node:crypto';
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';

/** Options of esbuild that let tests/verifier run in a browser. */
export const withVerifier = { alias: { 'node:crypto': './src/verify/node_crypto.ts' }, inject: ['src/worker/buffer.mjs'] };

const allowed = (text) => `'sha256-${createHash('sha256').update(text).digest('base64')}'`;

/** The page is handed on alone, so it carries the licenses of its libraries. */
export async function buildVerifyPage(licenses) {
  const { outputFiles } = await build({
    ...withVerifier,
    absWorkingDir: fileURLToPath(new URL('../..', import.meta.url)),
    entryPoints: ['src/verify/main.tsx'],
    outdir: 'verify',
    write: false,
    bundle: true,
    external: ['crypto'],
    minify: true,
    format: 'esm',
    target: ['chrome100', 'firefox114', 'safari15.4'],
  });
  const [script, style] = ['.js', '.css'].map((type) => outputFiles.find(({ path }) => path.endsWith(type)).text);
  const policy = `default-src 'none'; script-src ${allowed(script)} 'wasm-unsafe-eval'; style-src ${allowed(style)}; img-src data:; base-uri 'none'; form-action 'none'`;
  return `<!doctype html>
<html lang="zh-CN">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policy}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>保链 · 验证证据 Verify evidence</title>
<link rel="icon" href="data:,">
<style>${style}</style>
</head>
<body>
<noscript>请启用 JavaScript 后再使用。 This page needs JavaScript.</noscript>
<div id="app"></div>
<script type="module">${script}</script>
<!--
${licenses.replaceAll('--', '')}
-->
</body>
</html>
`;
}
