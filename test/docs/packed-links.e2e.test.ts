import { execSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { expect, test } from 'vitest';
import { ROOT } from '../folder.js';

const textOf = (path: string) => readFileSync(ROOT + path, 'utf8');

/** The files that npm puts into the package, as paths from its root. */
function packedFiles(): readonly string[] {
  const listing = execSync('npm pack --dry-run --json --ignore-scripts', {
    cwd: ROOT,
    encoding: 'utf8',
    maxBuffer: 1e8,
    stdio: ['ignore', 'pipe', 'ignore'],
  });
  return JSON.parse(listing)[0].files.map((file: { path: string }) => file.path);
}

/** The anchors that GitHub gives to the headings of a page. */
function anchorsOf(page: string): readonly string[] {
  const headings = textOf(page).match(/(?<=^#+ ).*/gm) ?? [];
  return headings.map((heading) =>
    heading
      .toLowerCase()
      .replace(/[^\p{L}\p{N} _-]/gu, '')
      .replaceAll(' ', '-'),
  );
}

function relativeLinks(page: string) {
  const links = textOf(page).matchAll(/\]\(([^)#:\s]*)(?:#([^)]+))?\)/g);
  return Array.from(links, ([, path, anchor]) => {
    const target = path ? posix.join(posix.dirname(page), path).replace(/\/$/, '') : page;
    return { page, target, anchor };
  });
}

test('each link leads to its section, and in the README and the manual to a packed file', () => {
  const files = packedFiles();
  const links = files.filter((file) => file.endsWith('.md')).flatMap(relativeLinks);

  const dead = links.filter(({ page, target, anchor }) => {
    const isForUsers = page === 'README.md' || page.startsWith('docs/');
    const exists = isForUsers
      ? files.some((file) => `${file}/`.startsWith(`${target}/`))
      : existsSync(ROOT + target);
    const namesSection = anchor !== undefined && target.endsWith('.md');
    return !exists || (namesSection && !anchorsOf(target).includes(anchor));
  });
  expect(links.length).toBeGreaterThan(200);
  expect(dead).toEqual([]);
});
