import { createHash } from 'node:crypto';
import { properties } from '../draw/render/svg-style.js';
import { visible } from '../support/text/escape.js';
import type { Work } from '../support/work.js';
import { type ChainSource, isEditable } from './editable-text.js';
import type { PageSubject } from './subject/subject.js';
import { withPlan } from './tour/embedded-plan.js';

/** The page's built scripts and style sheet. */
export interface PageAssets {
  /** The script for a chain, and the one for a run or a ring. */
  readonly script: string;
  readonly steps: string;
  readonly style: string;
  /**
   * The editor script, which the page runs when the user starts editing. It is the largest by far,
   * so it is stored as its hash, a space and its packed text.
   */
  readonly editor: string;
  /** The script for an algorithm, and the one for the worker in which the algorithm runs. */
  readonly algorithm: string;
  readonly algorithmWorker: string;
}

/**
 * An alternative entry script. It reads its data from #front and its worker's script from #worker,
 * and may run the script in #behind.
 */
interface EntryScript {
  readonly script: string;
  readonly worker: string;
  readonly data: object;
}

/**
 * A self-contained page. Its content security policy blocks external resources and allows only the
 * page's own scripts, identified by hash, so text from a chain file cannot run as code.
 */
export function* explorerPage(
  subject: PageSubject | undefined,
  assets: PageAssets,
  { front, source }: { front?: EntryScript; source?: ChainSource | undefined } = {},
): Work<string> {
  const isChain = subject?.kind === 'given' || subject?.kind === 'generated';
  const planned = isChain ? yield* withPlan(subject) : subject;
  const own = subject ? escapedScript('steps' in subject ? assets.steps : assets.script) : '';
  const [script, deferredScript] = front ? [escapedScript(front.script), own] : [own, ''];
  const editor = source || (subject && isEditable(subject)) ? assets.editor : '';
  const style = [colours(), assets.style.trim()].join('\n');
  const allowed = [
    `script-src ${hashesOf(script, deferredScript)} ${editor.split(' ')[0]}`.trimEnd(),
    `style-src ${hashesOf(style)}`,
  ];
  return htmlPage('sameview', allowed, style, [
    `<noscript>${WITHOUT_SCRIPTS}</noscript>`,
    ...inertElement('application/json', 'subject', planned && embedded(planned)),
    ...inertElement('application/json', 'front', front && embedded(front.data)),
    ...inertElement('application/json', 'source', source && embedded(source)),
    ...inertElement('text/plain', 'editor', editor),
    ...inertElement('text/plain', 'worker', front && escapedScript(front.worker)),
    ...inertElement('text/plain', 'behind', deferredScript),
    `<script>${script}</script>`,
  ]);
}

/** An element that holds a text, which the browser neither shows nor runs. */
export function inertElement(
  type: string,
  id: string,
  text: string | undefined,
): readonly string[] {
  return text ? [`<script type="${type}" id="${id}">${text}</script>`] : [];
}

/** Escapes a script to ASCII, and so that it cannot close its enclosing element. */
export function escapedScript(script: string): string {
  return ascii(script.trim().replaceAll('</script', '<\\/script'));
}

const WITHOUT_SCRIPTS = 'Enable JavaScript to see the diagrams. This page works offline.';

/** A document that cannot make network requests. `allowed` adds content security policy rules. */
export function htmlPage(
  title: string,
  allowed: readonly string[],
  style: string,
  body: readonly string[],
): string {
  const policy = [
    "default-src 'none'",
    ...allowed,
    'img-src data: blob:',
    'worker-src blob:',
    "base-uri 'none'",
    "form-action 'none'",
  ];
  return `<!DOCTYPE html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policy.join('; ')}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<link rel="icon" href="data:,">
<title>${title}</title>
<style>${style}</style>
</head>
<body>
${body.join('\n')}
</body>
</html>
`;
}

/** The hashes that identify these scripts or style sheets in a content security policy. */
export function hashesOf(...texts: readonly string[]): string {
  const fingerprint = (it: string) =>
    `'sha256-${createHash('sha256').update(it).digest('base64')}'`;
  return texts.filter(Boolean).map(fingerprint).join(' ');
}

/** Serialises to JSON, escaped so that it cannot close its enclosing element. */
function embedded(subject: object): string {
  return ascii(visible(JSON.stringify(subject)).replaceAll('<', '\\u003c'));
}

/**
 * Escapes non-ASCII characters in a script or JSON, because browsers store an ASCII-only page in
 * half the memory and display it sooner.
 */
function ascii(script: string): string {
  return script.replace(
    /[^\0-\x7f]/g,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}

/** CSS for the system colour scheme, unless the reader picks another. Print is always light. */
export function colours(): string {
  const [light, dark] = [properties('light'), `${properties('dark')};color-scheme:dark`];
  return [
    `:root{${light}}`,
    `@media screen and (prefers-color-scheme:dark){:root:not([data-theme]){${dark}}}`,
    `@media screen{:root[data-theme=dark]{${dark}}:root[data-theme=light]{color-scheme:light}}`,
  ].join('\n');
}
