import { packText } from '../editor/packed-text.js';
import type { PageAssets } from '../explorer/html.js';
import { colours, escapedScript, htmlPage, inert, named } from '../explorer/html.js';
import type { Example } from './session.js';

/** What the page is made of: scripts and a style sheet, as they are built, and the examples. */
export interface PlaygroundParts {
  /** The script of the workers. */
  readonly program: string;
  readonly page: string;
  /** The explorer's page is opened in a frame. Its editor is that of the playground, too. */
  readonly explorer: PageAssets;
  readonly style: string;
  readonly examples: readonly Example[];
}

/**
 * The playground: one file that needs no other. Its security policy forbids network requests.
 * Algorithms that the user writes there are evaluated, which other pages of ours forbid.
 */
export function playgroundPage(parts: PlaygroundParts): string {
  const { script, steps, editor, algorithm } = parts.explorer;
  const scripts = [parts.page, script, steps, editor, algorithm].map(escapedScript);
  const allowed = [
    `script-src 'unsafe-eval' ${named(...scripts)}`,
    "style-src 'unsafe-inline'",
    'frame-src blob:',
  ];
  return htmlPage('sameview playground', allowed, `${colours()}\n${parts.style}`, [
    '<noscript>Enable JavaScript to use the playground. It works offline.</noscript>',
    ...inert('text/plain', 'examples', packText(JSON.stringify(parts.examples))),
    ...inert('text/plain', 'program', escapedScript(parts.program)),
    ...inert('text/plain', 'editor', escapedScript(editor)),
    `<script>${scripts[0]}</script>`,
  ]);
}
