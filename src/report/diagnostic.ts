import type { Diagnostic } from '../support/input/diagnostic.js';
import { visible, visibleLines } from '../support/text/escape.js';
import { renderExcerpt, renderFix } from './excerpt.js';
import type { Style } from './style.js';

/**
 * Formats a diagnostic like a compiler: `file:line:column: code: message`, then the source line if
 * the style can supply it, then the hint. File names and messages are treated as untrusted text.
 */
export function renderDiagnostic(
  diagnostic: Diagnostic,
  source: string | undefined,
  style: Style,
): string {
  const { code, at, message } = diagnostic;
  const place = [
    ...(source === undefined ? [] : [visible(source)]),
    ...(at ? [at.line, at.column] : []),
  ].join(':');
  const heading = `${place === '' ? 'sameview' : place}: ${style.bad(code)}: ${visible(message)}`;
  const excerpt =
    at && source !== undefined
      ? renderExcerpt(at, (line) => style.sourceLine?.(source, line), style)
      : undefined;
  const advice = renderAdvice(diagnostic, style);
  return [heading, excerpt, advice].filter((it) => it !== undefined).join(excerpt ? '\n\n' : '\n');
}

/** The hint, followed by the new lines of its fix. */
export function renderAdvice({ hint, fix }: Diagnostic, style: Style): string | undefined {
  if (hint === undefined) return undefined;
  const advice = `  ${style.hint('hint:')} ${visibleLines(hint)}`;
  return fix ? `${advice}\n\n${renderFix(fix, style)}` : advice;
}
