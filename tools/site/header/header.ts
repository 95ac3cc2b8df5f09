import { hashesOf } from '../../../src/explorer/html.js';

/* The header of every page of the site. `script.ts` adds its theme button. */

const BASE = process.env['SITE_BASE'] ?? '/';

/** The router of VitePress must leave a link with a `target` to the browser. */
const LINKS = [
  ['Lesson', 'lesson.html', ' target="_self"'],
  ['Explorer', 'explorer.html', ' target="_self"'],
  ['Playground', 'playground.html#last-or-algorithm', ' target="_self"'],
  ['Docs', 'docs/', ''],
  ['Library', 'api/index.html', ' target="_self" class="wide"'],
] as const;

/** The header's content. */
export const HEADER_LINKS =
  `<a class="title" href="${BASE}">sameview</a><nav aria-label="Site">` +
  LINKS.map(([text, path, more]) => `<a href="${BASE}${path}"${more}>${text}</a>`).join('') +
  '</nav>';

export interface HeaderAssets {
  readonly style: string;
  readonly script: string;
}

/** Adds the header to a page that VitePress did not build, and allows it in the page's policy. */
export function withHeader(html: string, { style, script }: HeaderAssets): string {
  const header = `<div class="site-header" role="region" aria-label="Site header">${HEADER_LINKS}</div>`;
  const icon = html.includes('rel="icon"') ? '' : '<link rel="icon" href="data:,">';
  return html
    .replace('script-src ', () => `script-src ${hashesOf(script)} `)
    .replace(/style-src (?='sha)/, () => `style-src ${hashesOf(style)} `)
    .replace('</head>', () => `${icon}<style>${style}</style><script>${script}</script></head>`)
    .replace('<body>', () => `<body>${header}`);
}
