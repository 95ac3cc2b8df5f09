import { lookalikeIn } from '../words/lookalike.js';
import { quote } from '../words/quote.js';
import { type Diagnostic, type Invalid, invalid, refused } from './diagnostic.js';
import {
  FORMATS,
  type FormatName,
  firstLine,
  formatCalled,
  otherFormat,
  versionFault,
} from './format.js';
import { type TextLine, textLine } from './text-line.js';

/** The first line of a text in a format, as in `sameview/chain 1`. */
export interface FirstLine {
  readonly kind: 'first line';
  readonly version: number;
  /** What follows in the same line: there the model may stand, too. */
  readonly rest: TextLine | undefined;
}

const FIRST_LINE = /^\s*(\S+)[ \t]+(\S+)(?:[ \t]+(\S.*))?$/;

/** Reads the first line of a text that should be in this format. */
export function readFirstLine(
  line: TextLine,
  format: FormatName,
  isStrict: boolean,
): FirstLine | Invalid {
  const { text, indent, number } = line;
  const at = { line: number, column: indent + 1 };
  const [head = '', name = '', version = '', rest] = FIRST_LINE.exec(text) ?? [];
  const isPlain = !isStrict || (rest === undefined && !/[A-Z]/.test(name));
  const found = isPlain ? formatCalled(name.toLowerCase()) : undefined;
  if (found !== undefined && found !== format) return refused(otherFormat(found, format, at));
  const fault = found === undefined ? unknownFormat(line, format) : lookalikeFault(line, format);
  const refusal = fault ?? versionFault(format, version, at);
  if (refusal) return refused(refusal);
  return {
    kind: 'first line',
    version: Number(version),
    rest: textLine(' '.repeat(head.length - (rest?.length ?? 0)) + (rest ?? ''), number),
  };
}

export function firstLineHint(format: FormatName): string {
  return `${FORMATS[format].title} begins with the line "${firstLine(format)}"`;
}

function unknownFormat(line: TextLine, format: FormatName): Diagnostic {
  const { text, indent, number } = line;
  const at = { line: number, column: indent + 1 };
  const comment = text.startsWith('//', indent) ? '; in JSON, delete this comment' : '';
  const hint = firstLineHint(format) + comment;
  if (text.startsWith('{', indent)) {
    const message = `${FORMATS[format].title} has no form in JSON, only as text`;
    return invalid('format.schema', at, message, hint).diagnostic;
  }
  const message = `expected "${firstLine(format)}", found ${quote(text.slice(indent))}`;
  return lookalikeFault(line, format) ?? invalid('format.syntax', at, message, hint).diagnostic;
}

function lookalikeFault({ text, number }: TextLine, format: FormatName): Diagnostic | undefined {
  const found = lookalikeIn(text);
  const at = found && { line: number, column: found.offset + 1 };
  return found && invalid('format.syntax', at, found.message, firstLineHint(format)).diagnostic;
}
