import { execFileSync, execSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { sitePlayground } from '../build/pages.js';
import { writePython } from './python.js';

/** Builds the site into tools/site/dist, a folder for any static host: npm run site. */
const ROOT = fileURLToPath(new URL('../..', import.meta.url));
const SITE = join(ROOT, 'tools/site');
const DIST = join(SITE, 'dist');

if (!existsSync(join(SITE, 'node_modules')))
  execSync('npm ci --no-audit --no-fund', { cwd: SITE, stdio: 'inherit' });
run(join(SITE, 'node_modules/vitepress/bin/vitepress.js'), 'build', SITE);
run(
  join(ROOT, 'tools/node_modules/typedoc/bin/typedoc'),
  ...['--options', join(ROOT, 'tools/build'), '--out', join(DIST, 'api'), '--logLevel', 'Warn'],
);
const sameview = (line: string, page: string): void =>
  run('bin/sameview.js', ...line.split(' '), '-o', join(DIST, page));
sameview('lesson', 'lesson.html');
sameview('explore --algorithm floodset -n 4 -f 2', 'bivalence.html');
linkToDocs(await sitePlayground(), 'playground.html');
linkToDocs(readFileSync(join(DIST, 'lesson.html'), 'utf8'), 'lesson.html');
await writePython(join(DIST, 'python'));
for (const path of linkedSources()) {
  mkdirSync(join(DIST, 'source', dirname(path)), { recursive: true });
  writeFileSync(join(DIST, 'source', `${path}.txt`), textOf(path));
}

/** Runs a script with Node. The programs in node_modules/.bin need a shell on Windows. */
function run(...words: readonly string[]): void {
  execFileSync(process.execPath, words, { cwd: ROOT, stdio: 'inherit' });
}

/** Writes a page into the site, and tells it where the documentation and its neighbours are. */
function linkToDocs(html: string, page: string): void {
  const links = Object.entries({
    home: './',
    help: 'docs/',
    next: 'playground.html#algorithm',
  }).map(([rel, href]) => `<link rel="${rel}" href="${href}">`);
  writeFileSync(join(DIST, page), html.replace('</title>', `</title>${links.join('')}`));
}

/** The files and folders of the repository to which pages lead. */
function linkedSources(): ReadonlySet<string> {
  const pages = readdirSync(DIST, { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.html') && !file.startsWith('api/'))
    .map((file) => readFileSync(join(DIST, file), 'utf8'));
  return new Set(
    pages.flatMap((page) =>
      Array.from(page.matchAll(/href="[^"]*\/source\/([^"]+)\.txt/g), ([, path]) => path!),
    ),
  );
}

/** A folder is all of its files, one after the other. */
function textOf(path: string): string {
  const place = join(ROOT, path);
  if (!statSync(place).isDirectory()) return readFileSync(place, 'utf8');
  return readdirSync(place, { recursive: true, encoding: 'utf8' })
    .filter((file) => statSync(join(place, file)).isFile())
    .sort()
    .map((file) => `==> ${path}/${file}\n\n${readFileSync(join(place, file), 'utf8')}`)
    .join('\n');
}
