import type { Execution } from '../../kernel/model/execution.js';
import type { Path } from '../../kernel/model/model.js';
import type { Definitions } from '../../model/notation/definitions.js';
import { type IndexValues, modelValues } from '../../model/notation/index-expression.js';
import { briefExecution } from '../../model/notation/notation.js';
import { formatPattern } from '../../model/notation/pattern.js';
import type { Position } from '../../support/input/diagnostic.js';
import { typedPosition } from '../../support/input/lines.js';
import type { ParsedTerm } from './terms.js';

/** A term with variables has the same spelling in each of its many instances. */
const SPELLINGS = new WeakMap<object, string>();

/** An execution of a chain, together with the text that it was read from. */
export class StepText {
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
    if (value.kind !== 'pattern') return briefExecution(this.execution, this.definitions.first);
    const spelling = SPELLINGS.get(value) ?? formatPattern(value.pattern);
    if (this.variables) SPELLINGS.set(value, spelling);
    return spelling;
  }

  /** The same with numbers for its indices, such as `α_3^0`. Plain notation has no name. */
  get name(): string | undefined {
    const { value } = this.term;
    if (value.kind !== 'pattern') return undefined;
    const values = { ...modelValues(this.definitions.model), ...this.variables };
    return formatPattern(value.pattern, values);
  }

  /** The name, if it starts with one that the author has defined. */
  get ownName(): string | undefined {
    const { value } = this.term;
    const start = value.kind === 'pattern' ? value.pattern.start : undefined;
    return start?.kind === 'name' && this.definitions.isOwn(start) ? this.name : undefined;
  }

  /** The execution written out, after its name if it has one. */
  get described(): string {
    const { name } = this;
    const notation = briefExecution(this.execution, this.definitions.first);
    return name === undefined || name === notation ? notation : `${name} (${notation})`;
  }

  /** The position of the witness, of the sign for an empty path, or of a part of the execution. */
  locate(path: Path): Position {
    return locateIn(this.term, path, this.variables);
  }

  /** The position of an offset in the step's line. */
  at(offset: number): Position {
    return positionIn(this.term, offset, this.variables);
  }
}

/** See `StepText.locate`. */
export function locateIn(
  term: ParsedTerm,
  path: Path,
  variables: IndexValues | undefined,
): Position {
  const { value, signAt, textAt } = term;
  if (path.length === 0 || path[0] === 'witness')
    return positionIn(term, signAt + path.length, variables);
  return positionIn(term, value.kind === 'parsed' ? value.columnOf(path) - 1 : textAt, variables);
}

/** The position of an offset in a term's line, in one instance of its variables. */
export function positionIn(
  { line }: ParsedTerm,
  offset: number,
  variables: IndexValues | undefined,
): Position {
  const at = typedPosition(line, offset);
  if (variables === undefined) return at;
  const { line: number, column } = at;
  const instance = variables['i'];
  return instance === undefined
    ? { line: number, column, variables }
    : { line: number, column, instance, variables };
}
