import type { Execution } from '../../kernel/model/execution.js';
import { briefExecution, formatExecution } from '../../lower-bound/chain/notation.js';
import {
  type NamedModel,
  parseExecutionOrName,
  textbookNameOf,
} from '../../lower-bound/chain/textbook-name.js';

/** Maximum number of lines, counting comments and blank ones, that a link is looked for in. */
const MAX_LINES = 20;

/** Maximum length of an execution that is shown as typed. */
const MAX_TYPED_LENGTH = 160;

/**
 * Names the two executions of the link that ends on `line`, as the user typed them: `p0@1:p1` and
 * `p0@1-p2` can be the same crash. An execution gets its standard notation if `lineAt` does not
 * have it on one line in plain notation. A textbook name is followed by its execution.
 */
export function typedLink(
  executions: readonly [Execution, Execution],
  line: number,
  lineAt: (line: number) => string | undefined,
  first = 0,
): readonly string[] {
  const count = Math.min(MAX_LINES, line);
  const typed = Array.from({ length: count }, (_, i) => lineAt(line - count + 1 + i) ?? '')
    .map(executionText)
    .filter((text) => text !== '');
  return executions.map((execution, i) => {
    const text = typed.at(i - executions.length) ?? '';
    if (text.length > MAX_TYPED_LENGTH || !denotes(text, execution, first))
      return briefExecution(execution, first);
    const name = /^\d/.test(text) ? undefined : textbookNameOf(execution, oneRound(execution));
    return name === undefined ? text : `${name} = ${briefExecution(execution, first)}`;
  });
}

/** Removes a line's witness and comment. */
function executionText(line: string): string {
  const [code = ''] = line.split('#', 1);
  return code
    .replace(/^\s*~(?:p\d+)?/, '')
    .replace(/\s+/g, ' ')
    .trim();
}

function denotes(text: string, execution: Execution, first: number): boolean {
  const notation = parseExecutionOrName(text, 0, oneRound(execution), first);
  if (notation.kind === 'invalid') return false;
  return formatExecution(notation.execution) === formatExecution(execution);
}

/** A model with all the names that this execution can have. */
function oneRound({ inputs }: Execution): NamedModel {
  return { n: inputs.length, rounds: 1 };
}
