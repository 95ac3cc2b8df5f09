import Module, { createRequire, type SourceMap } from 'node:module';

/** A source map, and the code that it describes. */
interface MappedCode {
  readonly code: string;
  readonly map: string;
}

/** A line of translated code, with the line of the source that it comes from, counted from 0. */
interface CodeLine {
  readonly text: string;
  readonly sourceLine: number;
}

/**
 * Moves each line of translated code to the line that it has in the source, for a debugger that
 * does not read source maps, such as `node inspect`. Only existing line breaks are removed or
 * repeated. That is safe because esbuild writes every semicolon.
 */
export function onSourceLines({ code, map }: MappedCode): MappedCode {
  const payload = JSON.parse(map);
  const lines = linesOf(code, new Module.SourceMap(payload));

  // A line that was hoisted, such as an import, must not push down the lines that follow it.
  let limit = Number.POSITIVE_INFINITY;
  const targets = lines.toReversed().map(({ sourceLine }) => {
    limit = Math.min(limit, sourceLine);
    return limit;
  });

  let moved = '';
  let current = 0;
  for (const { text } of lines) {
    const breaks = Math.max(0, (targets.pop() ?? 0) - current);
    moved += breaks === 0 ? ` ${text.trimStart()}` : '\n'.repeat(breaks) + text;
    current += breaks + text.split('\n').length - 1;
  }
  // Each line now maps to the start of the same line.
  const mappings = `AAAA${';AACA'.repeat(current)}`;
  return { code: moved, map: JSON.stringify({ ...payload, mappings }) };
}

/** Splits code at the line breaks between its tokens, and drops the comments around them. */
function linesOf(code: string, map: SourceMap): readonly CodeLine[] {
  const { tokenizer }: typeof import('acorn') = createRequire(import.meta.url)('acorn');
  const lines: { text: string; readonly sourceLine: number }[] = [];
  let previous = { end: 0, line: 0 };
  for (const { start, end, loc } of tokenizer(code, { ecmaVersion: 'latest', locations: true })) {
    const { line = 0, column = 0 } = loc?.start ?? {};
    const last = lines.at(-1);
    if (last && line === previous.line) last.text += code.slice(previous.end, end);
    else {
      const entry = map.findEntry(line - 1, column);
      const sourceLine = 'originalLine' in entry ? entry.originalLine : 0;
      lines.push({ text: ' '.repeat(column) + code.slice(start, end), sourceLine });
    }
    previous = { end, line: loc?.end.line ?? line };
  }
  return lines;
}
