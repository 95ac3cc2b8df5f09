import type { Position } from '../../input/diagnostic.js';
import type { Execution } from '../../kernel/model/execution.js';
import { termsOf } from '../../lower-bound/chain/format/terms.js';
import { briefExecution, formatExecution, parseExecution } from '../../model/notation/notation.js';
import { parseTextbookName, textbookNameOf } from '../../model/notation/textbook-name.js';

/** Maximum number of lines, counting comments and blank ones, that a link is looked for in. */
const MAX_LINES = 20;

/** Maximum length of an execution that is shown as typed. */
const MAX_TYPED_LENGTH = 160;

/**
 * Names the two executions of the link at a position, as the user typed them: `p0@1:p1` and
 * `p0@1-p2` can be the same crash. An execution gets its standard notation if `lineAt` does not
 * have it on one line in plain notation. A textbook name is followed by its execution.
 */
export function typedLink(
  executions: readonly [Execution, Execution],
  { line, column }: Position,
  lineAt: (line: number) => string | undefined,
  first = 0,
): readonly string[] {
  const numbers = Array.from({ length: Math.min(MAX_LINES, line) }, (_, i) => line - i).reverse();
  const terms = numbers.flatMap((number) => {
    const [code = ''] = (lineAt(number) ?? '').split(/[#%]/, 1);
    return [...termsOf(code)].filter(({ signAt }) => number < line || signAt < column);
  });
  return executions.map((execution, i) => {
    const text = terms.at(i - executions.length)?.text.replace(/\s+/g, ' ') ?? '';
    if (text.length <= MAX_TYPED_LENGTH && denotes(text, execution, first)) return text;
    const name = parseTextbookName(text) && textbookNameOf(execution);
    return (name ? `${name} = ` : '') + briefExecution(execution, first);
  });
}

function denotes(text: string, execution: Execution, first: number): boolean {
  const notation = parseExecution(text, 0, undefined, first);
  if (notation.kind === 'invalid') return false;
  return formatExecution(notation.execution) === formatExecution(execution);
}
