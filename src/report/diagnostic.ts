import type { Diagnostic } from '../input/diagnostic.js';
import { visible, visibleLines } from '../text/escape.js';
import type { Style } from './style.js';

/**
 * A diagnostic as compilers write it: `file:line:column: code: message`, with the hint below. Names
 * of files and texts in the message are untrusted.
 */
export function renderDiagnostic(
  { code, at, message, hint }: Diagnostic,
  source: string | undefined,
  style: Style,
): string {
  const place = [
    ...(source === undefined ? [] : [visible(source)]),
    ...(at ? [at.line, at.column] : []),
  ].join(':');
  const head = `${place === '' ? 'sameview' : place}: ${style.bad(code)}: ${visible(message)}`;
  return hint === undefined ? head : `${head}\n  ${style.hint('hint:')} ${visibleLines(hint)}`;
}
