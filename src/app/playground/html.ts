import { packText } from '../../explorer/editor/packed-text.js';
import { colours, escapedScript, hashesOf, htmlPage, inertElement } from '../../explorer/html.js';
import type { DeclaredOptions, OptionFlags } from './options/declared.js';
import type { EmbeddedAssets } from './program.js';
import type { Example } from './session.js';

/** What the build collects for the page. */
export interface PlaygroundData {
  readonly examples: readonly Example[];
  readonly options: DeclaredOptions;
  readonly flags: OptionFlags;
}

/** The page's contents: the built scripts and style sheet, and the examples. */
export interface PlaygroundParts {
  /** The worker script. */
  readonly program: string;
  readonly page: string;
  /** The assets for the explorer, which opens in a frame. */
  readonly explorer: EmbeddedAssets;
  readonly style: string;
  readonly data: PlaygroundData;
  /** Set for the site's copy, which downloads Python from the site. */
  readonly hasPython: boolean;
}

/**
 * The playground as one self-contained file. Its content security policy forbids network requests,
 * except those for Python. Unlike our other pages it allows eval, to run the user's algorithms.
 */
export function playgroundPage(parts: PlaygroundParts): string {
  const { script, steps, style, algorithm } = parts.explorer;
  const scripts = [parts.page, script, steps, algorithm].map(escapedScript);
  const hashes = hashesOf(...scripts);
  const allowed = [
    `script-src 'unsafe-eval' ${hashes}${parts.hasPython ? ' blob:' : ''}`,
    ...(parts.hasPython ? ["connect-src 'self' blob:"] : []),
    "style-src 'unsafe-inline'",
    'frame-src blob:',
  ];
  return htmlPage('sameview playground', allowed, `${colours()}\n${parts.style}`, [
    '<noscript>Enable JavaScript to use the playground. It works offline.</noscript>',
    ...inertElement('text/plain', 'data', packText(JSON.stringify(parts.data))),
    ...inertElement('text/plain', 'program', escapedScript(parts.program)),
    ...Object.entries({ script, steps, style, algorithm }).flatMap(([id, it]) =>
      inertElement('text/plain', id, escapedScript(it)),
    ),
    `<script>${scripts[0]}</script>`,
  ]);
}
