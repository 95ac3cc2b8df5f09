import { createHash } from 'node:crypto';
import { properties } from '../draw/render/svg-style.js';
import { visible } from '../text/escape.js';
import { isEditable } from './editable-text.js';
import type { PageSubject } from './subject/subject.js';

/** The script and the style sheet of the page, as they are built. */
export interface PageAssets {
  /** The script for a chain, and the one for a run or a ring. */
  readonly script: string;
  readonly steps: string;
  readonly style: string;
  /** The script of the editor. The page runs it when the user begins to edit. */
  readonly editor: string;
  /** The script that runs an algorithm. */
  readonly algorithm: string;
}

/** Another script that opens the page. It finds its data in #front, and may start #behind. */
interface Front {
  readonly script: string;
  readonly data: object;
}

/**
 * A page that needs no other file. Its security policy allows nothing from elsewhere, and no script
 * but its own, which it names by its hash. So text from a chain file cannot run as code.
 */
export function explorerPage(
  subject: PageSubject | undefined,
  assets: PageAssets,
  front?: Front,
): string {
  const own = subject ? escapedScript('steps' in subject ? assets.steps : assets.script) : '';
  const [script, behind] = front ? [escapedScript(front.script), own] : [own, ''];
  const editor = subject && isEditable(subject) ? escapedScript(assets.editor) : '';
  const style = [colours(), assets.style.trim()].join('\n');
  const allowed = [`script-src ${named(script, editor, behind)}`, `style-src ${named(style)}`];
  return htmlPage('sameview', allowed, style, [
    `<noscript>${WITHOUT_SCRIPTS}</noscript>`,
    ...inert('application/json', 'subject', subject && embedded(subject)),
    ...inert('application/json', 'front', front && embedded(front.data)),
    ...inert('text/plain', 'editor', editor),
    ...inert('text/plain', 'behind', behind),
    `<script>${script}</script>`,
  ]);
}

/** An element that holds a text, which the browser neither shows nor runs. */
export function inert(type: string, id: string, text: string | undefined): readonly string[] {
  return text ? [`<script type="${type}" id="${id}">${text}</script>`] : [];
}

/** A script that cannot end the element around it, in ASCII. */
export function escapedScript(script: string): string {
  return ascii(script.trim().replaceAll('</script', '<\\/script'));
}

const WITHOUT_SCRIPTS = 'Enable JavaScript to see the diagrams. This page works offline.';

/** A document that can send no request. `allowed` are further rules of its security policy. */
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

/** The fingerprints by which a security policy names these scripts or style sheets. */
export function named(...texts: readonly string[]): string {
  const fingerprint = (it: string) =>
    `'sha256-${createHash('sha256').update(it).digest('base64')}'`;
  return texts.filter(Boolean).map(fingerprint).join(' ');
}

/** JSON that cannot end the element around it. */
function embedded(subject: object): string {
  return ascii(visible(JSON.stringify(subject)).replaceAll('<', '\\u003c'));
}

/**
 * A script or JSON without other characters than ASCII: a browser holds a page of such characters
 * in half the memory, and shows it sooner.
 */
function ascii(script: string): string {
  return script.replace(
    /[^\0-\x7f]/g,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}

/** The colours of the system, unless the reader has chosen others; on paper always light. */
export function colours(): string {
  const [light, dark] = [properties('light'), `${properties('dark')};color-scheme:dark`];
  return [
    `:root{${light}}`,
    `@media screen and (prefers-color-scheme:dark){:root:not([data-theme]){${dark}}}`,
    `@media screen{:root[data-theme=dark]{${dark}}:root[data-theme=light]{color-scheme:light}}`,
  ].join('\n');
}
