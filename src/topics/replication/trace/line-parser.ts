import { cleanLine } from '../../../support/input/clean-line.js';
import { type Invalid, invalid } from '../../../support/input/diagnostic.js';
import { catchTimeout, searchEach } from '../../../support/input/time-limit.js';
import { withoutTypography } from './damaged-line.js';

/** A JSON object in a log, or a text line that a parser matches. */
export interface LogRecord {
  readonly value: object;
  readonly line: number;
  readonly column: number;
  readonly text: string;
  /** The expression whose groups are the fields of `value`. */
  readonly parser: RegExp | undefined;
}

/** A line of a text log. `undecoded` is set if its bytes are not valid UTF-8. */
export interface UnparsedLine {
  readonly text: string;
  readonly line: number;
  readonly undecoded: Invalid | undefined;
}

/** A record, a diagnostic for an unreadable line, or undefined for other program output. */
type Parsed = LogRecord | Invalid | undefined;

/**
 * Matches lines against a user's regular expressions, with a time limit for each line. Starting the
 * timer costs more than a match, so lines come in batches. If an expression hangs, the results end
 * with a diagnostic for that line.
 */
export function parseLines(
  parsers: readonly RegExp[],
  lines: readonly UnparsedLine[],
): readonly Parsed[] {
  const results: Parsed[] = [];
  const maxLength = lines.reduce((max, { text }) => Math.max(max, text.length), 0);
  const parse = (it: UnparsedLine): void => void results.push(parseLine(parsers, it));
  const timeout = catchTimeout(
    (line) => ({ line, column: 1 }),
    () => searchEach(lines, maxLength, parse, ({ line }) => line),
  );
  return timeout ? [...results, timeout] : results;
}

function parseLine(parsers: readonly RegExp[], { text, line, undecoded }: UnparsedLine): Parsed {
  const record = firstMatch(parsers, text, line);
  if (record) return undecoded ?? record;
  const plain = withoutTypography(text);
  if (plain === text || !firstMatch(parsers, plain, line)) return undefined;
  let firstDifference = 0;
  while (text[firstDifference] === plain[firstDifference]) firstDifference++;
  return (
    undecoded ??
    invalid(
      'format.syntax',
      { line, column: firstDifference + 1 },
      'a typographic or invisible character prevents this event from matching the parser',
      'use plain quotes, spaces and hyphens',
    )
  );
}

/**
 * Matches a line both as written and as `cleanLine` leaves it, which is without colour codes and
 * without a container's prefix such as `node1 | `.
 */
function firstMatch(parsers: readonly RegExp[], raw: string, line: number): LogRecord | undefined {
  const clean = cleanLine(raw);
  // The program may have printed such a prefix itself, so if nothing else was removed, the line is
  // tried as written first. Otherwise the clean line goes first, to keep colour codes out of
  // fields.
  const asWritten = { text: raw, offset: 0 };
  const versions =
    clean.text === raw
      ? [clean]
      : raw.endsWith(clean.text)
        ? [asWritten, clean]
        : [clean, asWritten];
  for (const { text, offset } of versions)
    for (const parser of parsers) {
      const match = parser.exec(text.trimEnd());
      if (match === null) continue;
      const value = clean.source ? { container: clean.source, ...match.groups } : match.groups;
      return { value: value ?? {}, line, column: offset + 1, text: match.input, parser };
    }
  return undefined;
}
