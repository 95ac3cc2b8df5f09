// Runs `main.ts`. Bundling it with esbuild is much faster than loading TypeScript on demand. The
// bundle goes into dist/, because it needs the imports of the root package.json.
import { rmSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { build } from 'esbuild';

const outfile = 'dist/.build.mjs';
await build({
  entryPoints: ['tools/build/main.ts'],
  outfile,
  bundle: true,
  packages: 'external',
  platform: 'node',
  format: 'esm',
  logLevel: 'warning',
});
await import(pathToFileURL(outfile).href).finally(() => rmSync(outfile, { force: true }));
