import { type Invalid, invalid, type Position } from '../../../input/diagnostic.js';
import { unwrapped } from '../../../input/lines.js';
import type { Reading } from '../../../input/reading.js';
import type { Execution } from '../../../kernel/model/execution.js';
import type { Model, Path } from '../../../kernel/model/model.js';
import { PackedExecution } from '../../../kernel/model/packed-execution.js';
import { type Explanation, explainExecution } from '../../../model/notation/explain-execution.js';
import {
  type IndexValues,
  indexValue,
  unknownVariable,
} from '../../../model/notation/index-expression.js';
import { briefExecution, FROM_ONE } from '../../../model/notation/notation.js';
import { isSame } from '../../../model/notation/same-execution.js';
import {
  askForNumber,
  formatTextbookName,
  resolveName,
} from '../../../model/notation/textbook-name.js';
import { OutlineReader } from './outline.js';
import type { ParsedTerm } from './parse-line.js';
import { type ChainSink, continuesAfterError, type Leap, type ReadStop } from './result.js';

/**
 * Turns the terms of a text into the steps that a sink receives. It resolves names, checks each
 * `=`, and joins an ellipsis with the execution after it.
 */
export class StepFeeder {
  /** The number of executions so far, including invalid ones. */
  count = 0;
  lastAt: Position | undefined;
  /** The value of i, while an instance of a chain from α^i to α^{i+1} is read. */
  instance: number | undefined;
  /** Where an ellipsis starts that still lacks its next execution. */
  ellipsisAt: Position | undefined;
  /** The last execution, unless it was unreadable, and the term that it came from. */
  #last: Execution | undefined;
  #lastTerm: ParsedTerm | undefined;
  /** The sink's objection to a scanned line. The parser then finds the column. */
  #rejectedPath: Path | undefined;
  readonly #outline = new OutlineReader();

  constructor(
    readonly sink: ChainSink,
    readonly model: Model,
    readonly reading: Reading,
  ) {}

  /** Reads terms in order. An error stops the reading, unless the sink asks to continue. */
  feed(terms: readonly ParsedTerm[]): ReadStop | undefined {
    for (const term of terms) {
      const error = this.#take(term);
      const stop = error && this.report(error);
      if (stop) return stop;
    }
    return undefined;
  }

  /** Passes on a link from the fast path. If this returns false, `feed` must get the same link. */
  feedScanned(
    execution: Execution,
    witness: number | undefined,
    name: string | undefined,
  ): boolean {
    this.#rejectedPath = this.sink.execution(execution, witness, name, undefined);
    if (this.#rejectedPath !== undefined) return false;
    this.#last = execution;
    this.#lastTerm = undefined;
    this.count++;
    return true;
  }

  /** Tells the sink about an error. Returns the error if it ends the reading. */
  report(error: ReadStop): ReadStop | undefined {
    if (error.kind === 'stopped')
      return continuesAfterError(this.sink, error.at, undefined) ? undefined : error;
    const { diagnostic, cause } = error;
    // Unreadable text counts as one execution.
    this.count++;
    this.#last = undefined;
    this.ellipsisAt = undefined;
    return diagnostic.at && continuesAfterError(this.sink, diagnostic.at, diagnostic, cause)
      ? undefined
      : error;
  }

  /** An execution's name: its comment, with the enclosing headings if the sink needs them. */
  nameOf(comment: string | undefined): string | undefined {
    if (comment === undefined || this.sink.ignoresNames) return undefined;
    this.#outline.add(comment);
    return this.sink.needsNames ? this.#outline.name : comment;
  }

  #take(term: ParsedTerm): ReadStop | undefined {
    const { sign, value } = term;
    if (value.kind === 'ellipsis') return this.#ellipsis(term);
    const execution =
      value.kind === 'name' ? resolveName(value.name, this.model, this.#values) : value.execution;
    if ('message' in execution) return syntaxError(this.#at(term, term.textAt), execution);
    const isRepeated = sign === '=' || (sign === undefined && this.#last !== undefined);
    if (!isRepeated) return this.#step(term, execution);
    return this.ellipsisAt ? looseEllipsis(this.ellipsisAt) : this.#equal(term, execution);
  }

  #ellipsis(term: ParsedTerm): Invalid | undefined {
    const at = this.#at(term, term.signAt);
    if (this.count === 0 || term.sign === '=') return looseEllipsis(at);
    this.ellipsisAt ??= at;
    this.#ignoreWitness(term);
    return undefined;
  }

  /** No witness can be checked next to an ellipsis, because one of its executions is missing. */
  #ignoreWitness(term: ParsedTerm): undefined {
    if (term.witness !== undefined)
      this.reading.note(this.#at(term, term.signAt + 1), 'ignored the witness next to an ellipsis');
  }

  #step(term: ParsedTerm, execution: Execution): ReadStop | undefined {
    const witness = this.ellipsisAt ? this.#ignoreWitness(term) : this.#witness(term);
    if (typeof witness === 'object') return witness;
    const leap = this.#leap(term, execution);
    const path =
      this.#rejectedPath ??
      this.sink.execution(execution, witness, this.nameOf(term.comment), leap);
    this.#rejectedPath = undefined;
    this.ellipsisAt = undefined;
    this.count++;
    this.#remember(term, execution);
    if (path === undefined) return undefined;
    return { kind: 'stopped', at: leap && path.length === 0 ? leap.at : this.#locate(term, path) };
  }

  #witness(term: ParsedTerm): number | Invalid | undefined {
    if (term.witness === undefined) return undefined;
    const witness = indexValue(term.witness, this.#values) - this.reading.first;
    const at = this.#locate(term, ['witness']);
    const unknown = unknownVariable(term.witness, this.#values);
    if (unknown) return syntaxError(at, askForNumber(unknown, 'this witness'));
    const isZero = witness === -1 && this.reading.first === 1;
    return isZero ? syntaxError(at, { message: `expected ${FROM_ONE}` }) : witness;
  }

  #leap(term: ParsedTerm, execution: Execution): Leap | undefined {
    const { ellipsisAt } = this;
    const isLeap = ellipsisAt !== undefined || (term.sign === '≈' && term.witness === undefined);
    if (!isLeap || this.#last === undefined) return undefined;
    return {
      isEllipsis: ellipsisAt !== undefined,
      at: ellipsisAt ?? this.#at(term, term.signAt),
      end: this.#at(term, term.textAt),
      ends: [this.#spelling(this.#lastTerm, this.#last), this.#spelling(term, execution)],
    };
  }

  /** Checks another spelling of the last execution. The sink only sees the first one. */
  #equal(term: ParsedTerm, execution: Execution): ReadStop | undefined {
    const [last, index] = [this.#last, this.count - 1];
    if (last === undefined) return undefined;
    const fault = new PackedExecution(this.model).load(execution);
    if (fault) {
      const { message, hint } = explainExecution(index, fault, this.model);
      const at = this.#locate(term, fault.path);
      return { ...invalid(fault.code, at, message, hint), cause: { index, fault } };
    }
    if (!isSame(last, execution, this.model.rounds)) return this.#notEqual(term, last, execution);
    const name = this.nameOf(term.comment);
    if (name !== undefined) this.sink.rename?.(name);
    this.#remember(term, last);
    return undefined;
  }

  #notEqual(term: ParsedTerm, last: Execution, execution: Execution): Invalid {
    const described = (source: ParsedTerm | undefined, it: Execution): string => {
      const [name, notation] = [this.#spelling(source, it), this.#spelling(undefined, it)];
      return name === notation ? name : `${name} (${notation})`;
    };
    return invalid(
      term.sign ? 'execution.not-equal' : 'format.syntax',
      this.#at(term, term.signAt),
      `${described(this.#lastTerm, last)} and ${described(term, execution)} ` +
        'are different executions',
      term.sign
        ? 'write ~ for a link, or ≈ for a chain of links'
        : 'start the line with ~ or ≈, or with the execution that the previous line ends with',
    );
  }

  #remember(term: ParsedTerm, execution: Execution): void {
    this.#last = execution;
    this.#lastTerm = term;
    this.lastAt = this.#at(term, term.textAt);
  }

  #spelling(term: ParsedTerm | undefined, execution: Execution): string {
    return term?.value.kind === 'name'
      ? formatTextbookName(term.value.name)
      : briefExecution(execution, this.reading.first);
  }

  /** Points at the witness, at the whole step, or at a part of the execution. */
  #locate(term: ParsedTerm, path: Path): Position {
    const { value, signAt, textAt } = term;
    if (path.length === 0 || path[0] === 'witness') return this.#at(term, signAt + path.length);
    return this.#at(term, value.kind === 'parsed' ? value.columnOf(path) - 1 : textAt);
  }

  #at({ line }: ParsedTerm, offset: number): Position {
    const at = unwrapped(line, { line: line.number, column: offset + 1 });
    return this.instance === undefined ? at : { ...at, instance: this.instance };
  }

  get #values(): IndexValues {
    return { n: this.model.n, ...(this.instance !== undefined && { i: this.instance }) };
  }
}

export function looseEllipsis(at: Position): Invalid {
  const hint = 'write it as in "A ~ … ~ B", or delete it';
  return invalid(
    'format.syntax',
    at,
    'an ellipsis needs a link to an execution on each side',
    hint,
  );
}

function syntaxError(at: Position, { message, hint }: Explanation): Invalid {
  return invalid('format.syntax', at, message, hint);
}
