import { existsSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { transform } from 'esbuild';

/* Hooks with which Node 20 imports TypeScript. `vitest.config.ts` says why the tests use them. */

const isTypeScript = (url) => url !== undefined && new URL(url).pathname.endsWith('.ts');

/** In TypeScript, `./a.js` means `./a.ts`. */
export function resolve(specifier, context, next) {
  if (!specifier.startsWith('.') || !isTypeScript(context.parentURL)) return next(specifier);
  const url = new URL(specifier.replace(/\.js$/, '.ts'), context.parentURL);
  return existsSync(url) ? { url: url.href, shortCircuit: true } : next(specifier);
}

export async function load(url, _, next) {
  if (!isTypeScript(url)) return next(url);
  const sourcefile = fileURLToPath(url);
  const options = { loader: 'ts', target: 'node20', sourcemap: 'inline', sourcesContent: false };
  const { code } = await transform(readFileSync(sourcefile), { ...options, sourcefile });
  return { format: 'module', source: code, shortCircuit: true };
}
