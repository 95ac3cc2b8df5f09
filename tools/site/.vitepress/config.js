import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { defineConfig } from 'vitepress';
import { headerAssets } from '../header/assets.ts';
import { HEADER_LINKS } from '../header/header.ts';
import { forTheSite, githubSlug, pageOf } from './markdown.js';
import { MINI_SEARCH } from './search.js';

const ROOT = fileURLToPath(new URL('../../..', import.meta.url));

const SITE_HEADER = `${ROOT}tools/site/.vitepress/theme/site-header.js`;

const header = headerAssets();

/** The sign for two executions that look the same. */
const ICON = `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 16 16">
  <path d="M1 9q3.5-5 7-1t7-1" fill="none" stroke="#2a6fb0" stroke-width="2.5"/></svg>`;

export default defineConfig({
  title: 'sameview',
  description: 'Generate, check and draw the proof that consensus needs f+1 rounds.',
  lang: 'en',
  head: [
    ['link', { rel: 'icon', href: `data:image/svg+xml,${encodeURIComponent(ICON)}` }],
    ['style', {}, header.style],
    ['script', {}, header.script],
  ],
  // The site's own header has the navigation and the choice of theme.
  appearance: false,
  vite: { resolve: { alias: [{ find: /^.*\/VPNav\.vue$/, replacement: SITE_HEADER }] } },
  srcDir: '../..',
  srcExclude: [
    ...allBut('', ['README.md', 'CONTRIBUTING.md', 'docs', 'scenarios', 'src', 'tools']),
    ...allBut('scenarios/', ['slides']),
    ...allBut('src/', ['README.md']),
    ...allBut('tools/', ['site']),
    ...allBut('tools/site/', ['index.md', 'reference']),
    'docs/api/**',
  ],
  outDir: './dist',
  rewrites: pageOf,
  // On a host that has the site in a folder: SITE_BASE=/sameview/ npm run site.
  base: process.env.SITE_BASE ?? '/',
  markdown: {
    // Pages have no HTML: <FILE> is text.
    html: false,
    anchor: { slugify: githubSlug },
    theme: { light: 'github-light-high-contrast', dark: 'github-dark-high-contrast' },
    config: forTheSite,
  },
  themeConfig: {
    search: { provider: 'local', options: { miniSearch: MINI_SEARCH } },
    headerLinks: HEADER_LINKS,
    sidebar: [...sidebar(readFileSync(`${ROOT}docs/README.md`, 'utf8')), referenceGroup()],
    outline: { level: [2, 3] },
  },
});

/** Patterns for everything in a folder except the given names. */
function allBut(folder, names) {
  return readdirSync(ROOT + folder)
    .filter((name) => !names.includes(name))
    .flatMap((name) => [folder + name, `${folder}${name}/**`]);
}

/** The list of all pages, as it stands in the documentation: a group for each of its sections. */
function sidebar(list) {
  return list
    .split(/^## /m)
    .slice(1)
    .map((section) => ({
      text: section.split('\n')[0].replace(/:.*/, ''),
      items: Array.from(section.matchAll(/\]\(([^)]+\.md)\)/g), ([, path]) => ({
        text: titleOf(`${ROOT}docs/${path}`),
        link: `/docs/${path.replace(/(?:README)?\.md$/, '')}`,
      })),
    }));
}

/** The pages that build.ts generates, to which the manual cannot link. */
function referenceGroup() {
  const itemsIn = (folder) =>
    readdirSync(`${ROOT}tools/site/${folder}`).map((file) => ({
      text: titleOf(`${ROOT}tools/site/${folder}/${file}`),
      link: `/docs/${folder}/${file.replace(/\.md$/, '')}`,
    }));
  return {
    text: 'Commands and errors',
    items: ['reference/generated', 'reference/diagnostics'].flatMap(itemsIn),
  };
}

function titleOf(page) {
  return /^# (.*)/m.exec(readFileSync(page, 'utf8'))[1];
}
