import type { Diagnostic } from '../support/input/diagnostic.js';
import { visible, visibleLines } from '../support/text/escape.js';
import { renderExcerpt } from './excerpt.js';
import type { Style } from './style.js';

/**
 * Formats a diagnostic like a compiler: `file:line:column: code: message`, then the source line if
 * the style can supply it, then the hint. File names and messages are treated as untrusted text.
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
  const heading = `${place === '' ? 'sameview' : place}: ${style.bad(code)}: ${visible(message)}`;
  const excerpt =
    at && source !== undefined
      ? renderExcerpt(at, (line) => style.sourceLine?.(source, line), style)
      : undefined;
  const advice = hint === undefined ? undefined : `  ${style.hint('hint:')} ${visibleLines(hint)}`;
  return [heading, excerpt, advice].filter((it) => it !== undefined).join(excerpt ? '\n\n' : '\n');
}
