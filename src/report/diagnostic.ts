import type { Diagnostic } from '../support/input/diagnostic.js';
import { visible, visibleLines } from '../support/text/escape.js';
import { renderExcerpt, renderFix } from './excerpt.js';
import type { Style } from './style.js';

/**
 * Formats a diagnostic like a compiler: `file:line:column: code: message`, then the source line if
 * the style can supply it, then the hint, then one line for each later unreadable line. File names
 * and messages are treated as untrusted text.
 */
export function renderDiagnostic(
  diagnostic: Diagnostic,
  source: string | undefined,
  style: Style,
): string {
  const { at, others = [] } = diagnostic;
  const heading = renderHeading(diagnostic, source, style);
  const excerpt =
    at && source !== undefined
      ? renderExcerpt(at, (line) => style.sourceLine?.(source, line), style)
      : undefined;
  const advice = renderAdvice(diagnostic, style);
  const later = others.map((other) => renderHeading(other, source, style)).join('\n');
  const parts = [heading, excerpt, advice, later || undefined];
  return parts.filter((part) => part !== undefined).join(excerpt ? '\n\n' : '\n');
}

function renderHeading(
  { code, at, message }: Diagnostic,
  source: string | undefined,
  style: Style,
): string {
  const place = [
    ...(source === undefined ? [] : [visible(source)]),
    ...(at ? [at.line, at.column] : []),
  ].join(':');
  return `${place === '' ? 'sameview' : place}: ${style.bad(code)}: ${visible(message)}`;
}

/** The hint, followed by the new lines of its fix. */
export function renderAdvice({ hint, fix }: Diagnostic, style: Style): string | undefined {
  if (hint === undefined) return undefined;
  const advice = `  ${style.hint('hint:')} ${visibleLines(hint)}`;
  return fix ? `${advice}\n\n${renderFix(fix, style)}` : advice;
}
