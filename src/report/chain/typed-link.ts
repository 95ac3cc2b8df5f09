import type { Execution } from '../../kernel/model/execution.js';
import { briefExecution, formatExecution } from '../../model/notation/notation.js';
import { parseTyped } from '../../model/notation/parse.js';
import { termsOf } from '../../proof/read/terms.js';
import type { Position } from '../../support/input/diagnostic.js';

/** Maximum number of lines, counting comments and blank ones, that a link is looked for in. */
const MAX_LINES = 20;

/** Maximum length of an execution that is shown as typed. */
const MAX_TYPED_LENGTH = 160;

/** A link, and what its author calls the two executions if that is not plain notation. */
interface NamedLink {
  readonly executions: readonly [Execution, Execution];
  readonly names?: readonly (string | undefined)[] | undefined;
}

/**
 * Names the two executions of the link at a position, as the user typed them: `p0@1:p1` and
 * `p0@1-p2` can be the same crash. The fast path keeps no text, so it is looked up with `lineAt`.
 * An execution gets its standard notation if that fails. A name is followed by its execution.
 */
export function typedLink(
  { executions, names = [] }: NamedLink,
  { line, column }: Position,
  lineAt: (line: number) => string | undefined,
  first = 0,
): readonly string[] {
  const numbers = Array.from({ length: Math.min(MAX_LINES, line) }, (_, i) => line - i).reverse();
  let texts: readonly string[] = [];
  for (const number of numbers)
    for (const { signAt, text } of termsOf((lineAt(number) ?? '').split(/[#%]/, 1)[0]!))
      if (number < line || signAt < column) texts = [texts.at(-1) ?? '', text];
  return executions.map((execution, i) => {
    if (names[i] !== undefined) return `${names[i]} = ${briefExecution(execution, first)}`;
    const text = texts[i]?.replace(/\s+/g, ' ') ?? '';
    const isUsable = text.length <= MAX_TYPED_LENGTH && denotes(text, execution, first);
    return isUsable ? text : briefExecution(execution, first);
  });
}

function denotes(text: string, execution: Execution, first: number): boolean {
  const notation = parseTyped(text, 0, undefined, first);
  if (notation.kind !== 'parsed') return false;
  return formatExecution(notation.execution) === formatExecution(execution);
}
