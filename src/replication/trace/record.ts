import type { Position } from '../../input/diagnostic.js';
import { locateJson } from '../../input/located.js';
import { bytesOf } from '../../input/utf8.js';
import type { Path } from '../../kernel/model/model.js';

/** An object of JSON in a log, or a line of text that an expression matches. */
export interface LogRecord {
  readonly value: object;
  readonly line: number;
  readonly column: number;
  readonly text: string;
  /** The expression whose groups are the fields of `value`. */
  readonly parser: RegExp | undefined;
}

/** Where a field of a record stands. Few places are ever needed, so the text is parsed again. */
export function placeIn({ line, column, text, parser }: LogRecord, path: Path): Position {
  if (parser !== undefined) {
    const group = new RegExp(parser, 'd').exec(text)?.indices?.groups?.[String(path[0])];
    return { line, column: column + (group?.[0] ?? 0) };
  }
  const json = locateJson(bytesOf(text), { line, column });
  return json.kind === 'value' ? json.at(path) : { line, column };
}
