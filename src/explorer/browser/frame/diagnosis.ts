import type { SourceExcerpt } from '../../../report/excerpt.js';
import type { Diagnostic } from '../../../support/input/diagnostic.js';
import { visible, visibleLines } from '../../../support/text/escape.js';
import { h } from '../dom.js';

/**
 * Shows a diagnostic as a command prints it, after a verdict such as "Rejected". The wording is
 * not adjusted, because a message may begin with a user's name, and a hint may end with a command.
 */
export function diagnosis(
  verdict: string,
  { at, code, message, hint, others = [] }: Diagnostic,
  excerpt: SourceExcerpt | undefined,
): HTMLElement {
  const heading = at ? `${verdict} at line ${at.line}.` : `${verdict}.`;
  return h(
    'div',
    { class: 'diagnosis' },
    h('p', { class: 'gist' }, h('strong', { class: 'fault' }, heading), ' ', h('code', {}, code)),
    h('p', {}, visible(message)),
    excerpt && quotedLines(excerpt),
    hint && h('p', {}, `Hint: ${visibleLines(hint)}`),
    others.map((other) => h('p', {}, `Line ${other.at?.line}: ${visible(other.message)}`)),
  );
}

/** The marker is on the token itself, so that it stays there when a phone wraps the line. */
function quotedLines({ line, previous, before, token, after }: SourceExcerpt): HTMLElement {
  return h(
    'div',
    { class: 'quoted-lines' },
    previous && [h('span', {}, String(line - 1)), h('code', {}, previous)],
    h('span', {}, String(line)),
    h('code', {}, before, h('mark', {}, token || ' '), after),
  );
}
