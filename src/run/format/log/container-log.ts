import type { Position } from '../../../input/diagnostic.js';
import { cleanLine } from '../clean-line.js';

/** The text of a log, and where its places are in the file. */
export interface LogText {
  readonly text: string;
  readonly inFile: (at: Position) => Position;
}

/**
 * A log without what containers have added. The lines of one event may have those of another
 * container between them, so with `isSorted` the lines of each container come together.
 */
export function withoutPrefixes(whole: string, isSorted: boolean): LogText {
  const sources = new Map<string | undefined, { text: string; line: number; offset: number }[]>();
  for (const [i, written] of whole.split('\n').entries()) {
    const { text, source, offset } = cleanLine(written);
    const key = isSorted ? source : undefined;
    if (!sources.has(key)) sources.set(key, []);
    sources.get(key)!.push({ text, line: i + 1, offset });
  }
  // An empty line keeps an event from reaching into the next container.
  const lines = [...sources.values()].flatMap((own) => [...own, { ...own.at(-1)!, text: '' }]);
  return {
    text: lines.map(({ text }) => text).join('\n'),
    inFile: ({ line, column }) => {
      const found = lines[line - 1]!;
      return { line: found.line, column: column + found.offset };
    },
  };
}
