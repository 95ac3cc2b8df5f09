import { fileURLToPath } from 'node:url';
import { buildSync } from 'esbuild';
import { colours } from '../../../src/explorer/html.js';
import type { HeaderAssets } from './header.js';

/** The style sheet and the script that every page of the site has in its head. */
export function headerAssets(): HeaderAssets {
  const built = (file: string): string =>
    buildSync({
      entryPoints: [fileURLToPath(new URL(file, import.meta.url))],
      bundle: true,
      minify: true,
      write: false,
    }).outputFiles[0]!.text.trim();
  return { style: `${colours()}\n${built('style.css')}`, script: built('script.js') };
}
