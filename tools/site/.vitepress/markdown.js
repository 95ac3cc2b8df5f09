import { dirname, join } from 'node:path/posix';
import { fileURLToPath } from 'node:url';
import { formatSession } from '../../../src/app/playground/session.ts';
import { withFormulas } from '../formulas.ts';
import { PageSessions } from '../page-sessions.ts';

/** The name of a heading in an address, as GitHub makes it: the pages have links for both. */
export function githubSlug(heading) {
  return heading
    .trim()
    .toLowerCase()
    .replace(/[^\p{L}\p{N}\p{M}\s_-]/gu, '')
    .replace(/\s/g, '-');
}

const MOVED = { 'tools/site/index.md': 'index.md', 'README.md': 'overview.md' };

/** Where a Markdown file of the repository is on the site. */
export function pageOf(file) {
  return MOVED[file] ?? file.replace(/^tools\/site\//, 'docs/').replace(/README\.md$/, 'index.md');
}

/** What the pages need besides Markdown: see `changed`. */
export function forTheSite(markdown) {
  markdown.core.ruler.push('for-the-site', ({ tokens, env }) => {
    const sessions = new PageSessions(fileURLToPath(new URL('../../..', import.meta.url)));
    for (const token of tokens) {
      if (token.type === 'fence') {
        token.meta = { links: tryLinks(sessions.of(token.info, token.content), markdown) };
        showFile(token);
      }
      for (const child of token.children ?? [])
        if (child.type === 'link_open') child.attrSet('href', onSite(child.attrGet('href'), env));
    }
  });
  const { text } = markdown.renderer.rules;
  markdown.renderer.rules.text = (...args) => withFormulas(text(...args));
  const fence = markdown.renderer.rules.fence;
  markdown.renderer.rules.fence = (tokens, i, ...rest) =>
    (tokens[i].meta?.title ?? '') + fence(tokens, i, ...rest) + (tokens[i].meta?.links ?? '');
}

/** Links that open the commands of a block in the playground, with their files. */
function tryLinks(sessions, { utils }) {
  const links = sessions.map((session) => {
    const href = `${process.env.SITE_BASE ?? '/'}playground.html#${formatSession(session)}`;
    const which = sessions.length > 1 ? `: ${utils.escapeHtml(session.line)}` : '';
    return `<a href="${href}" target="_blank">Try it here${which}</a>`;
  });
  return links.length === 0 ? '' : `<p class="try-it" v-pre>${links.join('')}</p>\n`;
}

/** A block ```text NAME is a file: its name stands above it. */
function showFile(token) {
  const [language, name] = token.info.split(' ');
  if (name === undefined) return;
  token.info = language;
  token.meta = { title: `<p class="file-name">${name}</p>\n` };
}

/** Files of the repository that are not pages are on the site as text. */
function onSite(href, { relativePath }) {
  if (/^(?:[a-z]+:|#)/.test(href)) return href;
  const [path, anchor] = href.split('#');
  const target = join('/', dirname(relativePath), path).slice(1);
  const hash = anchor === undefined ? '' : `#${anchor}`;
  if (!/^(?:docs\/.*|(?:src\/|scenarios\/slides\/)?README|CONTRIBUTING)\.md$/.test(target))
    return `/source/${target.replace(/\/$/, '')}.txt`;
  return `/${pageOf(target).replace(/index\.md$/, '')}${hash}`;
}
