import { createHash, randomUUID } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { transform, version } from 'esbuild';

/* Hooks with which Node 20 imports TypeScript. `vitest.config.ts` says why the tests use them. */

const CACHE = fileURLToPath(new URL('../node_modules/.cache/test-hooks', import.meta.url));

const OPTIONS = { loader: 'ts', target: 'node20', sourcemap: 'inline', sourcesContent: false };

const isTypeScript = (url) => url !== undefined && new URL(url).pathname.endsWith('.ts');

/** In TypeScript, `./a.js` means `./a.ts`. */
export function resolve(specifier, context, next) {
  if (!specifier.startsWith('.') || !isTypeScript(context.parentURL)) return next(specifier);
  const url = new URL(specifier.replace(/\.js$/, '.ts'), context.parentURL);
  return existsSync(url) ? { url: url.href, shortCircuit: true } : next(specifier);
}

export async function load(url, _, next) {
  if (!isTypeScript(url)) return next(url);
  return { format: 'module', source: await translated(fileURLToPath(url)), shortCircuit: true };
}

/** Every worker imports most of the source, so each file is translated only once. */
async function translated(sourcefile) {
  const source = readFileSync(sourcefile);
  const key = createHash('sha1').update(JSON.stringify([version, OPTIONS, sourcefile]));
  const cached = join(CACHE, key.update(source).digest('hex'));
  if (existsSync(cached)) return readFileSync(cached, 'utf8');
  const { code } = await transform(source, { ...OPTIONS, sourcefile });
  try {
    // The rename keeps another worker from reading half a file.
    const temporary = join(CACHE, randomUUID());
    mkdirSync(CACHE, { recursive: true });
    writeFileSync(temporary, code);
    renameSync(temporary, cached);
  } catch {
    // The tests also run in read-only folders.
  }
  return code;
}
