import { existsSync, readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { ROOT } from '../folder.js';

const textOf = (path: string) => readFileSync(ROOT + path, 'utf8');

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

/**
 * The relative links in the packed pages, and those of them that lead nowhere.
 * @param files the files that npm puts into the package, as paths from its root
 */
export function packedLinks(files: readonly string[]) {
  const links = files.filter((file) => file.endsWith('.md')).flatMap(relativeLinks);

  const dead = links.filter(({ page, target, anchor }) => {
    const isForUsers = page === 'README.md' || page.startsWith('docs/');
    const exists = isForUsers
      ? files.some((file) => `${file}/`.startsWith(`${target}/`))
      : existsSync(ROOT + target);
    const namesSection = anchor !== undefined && target.endsWith('.md');
    return !exists || (namesSection && !anchorsOf(target).includes(anchor));
  });
  return { links, dead };
}
