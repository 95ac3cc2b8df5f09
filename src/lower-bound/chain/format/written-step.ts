import type { Position } from '../../../input/diagnostic.js';
import { typedPosition } from '../../../input/lines.js';
import type { Execution } from '../../../kernel/model/execution.js';
import type { Path } from '../../../kernel/model/model.js';
import type { Definitions } from '../../../model/notation/definitions.js';
import { type IndexValues, modelValues } from '../../../model/notation/index-expression.js';
import { briefExecution } from '../../../model/notation/notation.js';
import { formatPattern } from '../../../model/notation/pattern.js';
import type { ParsedTerm } from './parse-line.js';

/** An execution of a chain, together with the text that it was read from. */
export class WrittenStep {
  /** @param variables the values of the variables, if the text has any */
  constructor(
    readonly term: ParsedTerm,
    readonly execution: Execution,
    readonly definitions: Definitions,
    readonly variables: IndexValues | undefined,
  ) {}

  /** The execution with the author's names and variables, such as `α_{n-1}^i`. */
  get spelling(): string {
    const { value } = this.term;
    return value.kind === 'pattern'
      ? formatPattern(value.pattern)
      : briefExecution(this.execution, this.definitions.first);
  }

  /** The same with numbers for its indices, such as `α_3^0`. Plain notation has no name. */
  get name(): string | undefined {
    const { value } = this.term;
    if (value.kind !== 'pattern') return undefined;
    const values = { ...modelValues(this.definitions.model), ...this.variables };
    return formatPattern(value.pattern, values);
  }

  /** The position of the witness, of the whole step for an empty path, or of a part of it. */
  locate(path: Path): Position {
    const { value, signAt, textAt } = this.term;
    if (path.length === 0 || path[0] === 'witness') return this.at(signAt + path.length);
    return this.at(value.kind === 'parsed' ? value.columnOf(path) - 1 : textAt);
  }

  /** The position of an offset in the step's line. */
  at(offset: number): Position {
    return positionIn(this.term, offset, this.variables);
  }
}

/** The position of an offset in a term's line, in one instance of its variables. */
export function positionIn(
  { line }: ParsedTerm,
  offset: number,
  variables: IndexValues | undefined,
): Position {
  const at = typedPosition(line, offset);
  if (variables === undefined) return at;
  return { ...at, ...('i' in variables && { instance: variables['i']! }), variables };
}
