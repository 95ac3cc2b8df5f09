import { execFileSync, execSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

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
const playground = readFileSync(join(ROOT, 'dist/playground.html'), 'utf8');
writeFileSync(
  join(DIST, 'playground.html'),
  playground.replace('</title>', '</title><link rel="help" href="docs/">'),
);
run('bin/sameview.js', 'explore', '-o', join(DIST, 'lesson.html'));
for (const path of linkedSources()) {
  mkdirSync(join(DIST, 'source', dirname(path)), { recursive: true });
  writeFileSync(join(DIST, 'source', `${path}.txt`), textOf(path));
}

/** Runs a script with Node. The programs in node_modules/.bin need a shell on Windows. */
function run(...words: readonly string[]): void {
  execFileSync(process.execPath, words, { cwd: ROOT, stdio: 'inherit' });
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
