import { type Invalid, invalid, type Position } from '../../input/diagnostic.js';
import type { Reading } from '../../input/reading.js';
import type { Execution, ExecutionFault } from '../../kernel/model/execution.js';
import type { Path } from '../../kernel/model/model.js';
import { PackedExecution } from '../../kernel/model/packed-execution.js';
import type { Definitions } from '../../model/notation/definitions.js';
import { type Explanation, explainExecution } from '../../model/notation/explain-execution.js';
import { type IndexValues, modelValues } from '../../model/notation/index-expression.js';
import { instantiate } from '../../model/notation/instantiate.js';
import { briefExecution, FROM_ONE } from '../../model/notation/notation.js';
import type { ExecutionPattern } from '../../model/notation/pattern.js';
import { isSame } from '../../model/notation/same-execution.js';
import { grouped } from '../../text/count.js';
import { OutlineReader } from './outline.js';
import {
  type ChainSink,
  continuesAfterError,
  type Leap,
  type ReadResult,
  type ReadStop,
} from './result.js';
import type { ParsedTerm } from './terms.js';
import { positionIn, WrittenStep } from './written-step.js';

/** A text has statements if a definition or a variable occurs within this many steps. */
export const FIRST_STEPS = 10_000;

/**
 * Turns the terms of a text into the steps that a sink receives. It resolves names, checks each
 * `=`, and joins an ellipsis with the execution after it.
 */
export class StepFeeder {
  /** The number of executions so far, including invalid ones. */
  count = 0;
  /** The position of the last execution, if it was only scanned. */
  lastAt: Position | undefined;
  /** Where an ellipsis starts that still lacks its next execution. */
  ellipsisAt: Position | undefined;
  /** The values of the variables, and the same together with those of the model's letters. */
  #variables: IndexValues | undefined;
  readonly #values: IndexValues;
  /** The last execution, unless it was unreadable, and its text, unless it was only scanned. */
  #last: Execution | undefined;
  #lastWritten: WrittenStep | undefined;
  /** The sink's objection to a scanned line. The parser then finds the column. */
  #rejectedPath: Path | undefined;
  readonly #outline = new OutlineReader();

  constructor(
    readonly sink: ChainSink,
    readonly definitions: Definitions,
    readonly reading: Reading,
  ) {
    this.#values = modelValues(definitions.model);
  }

  /** Reads terms in order. An error stops the reading, unless the sink asks to continue. */
  feed(terms: Iterable<ParsedTerm>, variables?: IndexValues): ReadStop | undefined {
    if (variables) Object.assign(this.#values, variables);
    this.#variables = variables;
    for (const term of terms) {
      const error = this.#take(term);
      const stop = error && this.report(error);
      if (stop) return stop;
    }
    return undefined;
  }

  /** Makes the next term start a new chain. */
  restart(): void {
    this.count = 0;
    this.#last = undefined;
    this.#lastWritten = undefined;
    this.ellipsisAt = undefined;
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
    this.#lastWritten = undefined;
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

  /** How the reading ends after the last term. `end` is the position of the end of the text. */
  end(end: Position): ReadResult {
    if (this.ellipsisAt) return looseEllipsis(this.ellipsisAt);
    const last = this.#lastWritten;
    return { kind: 'complete', at: last?.at(last.term.textAt) ?? this.lastAt ?? end };
  }

  /** An execution's name: its comment, with the enclosing headings if the sink needs them. */
  nameOf(comment: string | undefined): string | undefined {
    if (comment === undefined || this.sink.ignoresNames) return undefined;
    this.#outline.add(comment);
    return this.sink.needsNames ? this.#outline.name : comment;
  }

  #take(term: ParsedTerm): ReadStop | undefined {
    const { sign, value } = term;
    if (value.kind === 'clause' || !this.#hasMeaning(term)) return this.#misplaced(term);
    if (value.kind === 'ellipsis') return this.#ellipsis(term);
    const execution = value.kind === 'parsed' ? value.execution : this.#build(value.pattern, term);
    if ('kind' in execution) return execution;
    const written = new WrittenStep(term, execution, this.definitions, this.#variables);
    const isEquation = sign === '=' || sign === ':=';
    if (this.ellipsisAt) return isEquation ? looseEllipsis(this.ellipsisAt) : this.#step(written);
    const isRepeated = isEquation || (sign === undefined && this.#last !== undefined);
    return isRepeated ? this.#equal(written) : this.#step(written);
  }

  /** Whether a term's names and variables are known. In a statement, they always are. */
  #hasMeaning({ sign, witness, value }: ParsedTerm): boolean {
    if (this.#variables) return true;
    const { start, variables = [] } = value.kind === 'pattern' ? value.pattern : {};
    if (start?.kind === 'name' && !this.definitions.has(start)) return false;
    const isDefined = sign !== ':=' || this.definitions.size > 0;
    return isDefined && variables.length === 0 && !witness?.variables.length;
  }

  /** The error for what belongs in a file with statements. */
  #misplaced(term: ParsedTerm): Invalid {
    this.sink.foundStatement?.();
    return invalid(
      'format.syntax',
      this.#at(term, term.textAt),
      'a plain chain cannot have definitions or variables',
      `put one of them within the first ${grouped(FIRST_STEPS)} steps, or write this step out`,
    );
  }

  #build(pattern: ExecutionPattern, term: ParsedTerm): Execution | ReadStop {
    const instance = instantiate(pattern, this.#values, this.definitions);
    if (instance.kind === 'missing') return this.#error(term, instance.at, instance.why());
    const built = instance.build();
    return 'code' in built ? this.#error(term, pattern.at, built) : built;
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

  #step(written: WrittenStep): ReadStop | undefined {
    const { term, execution } = written;
    const witness = this.ellipsisAt ? this.#ignoreWitness(term) : this.#witness(term);
    if (typeof witness === 'object') return witness;
    const leap = this.#leap(written);
    if (this.#rejectedPath === undefined) this.sink.announce?.(written);
    const path =
      this.#rejectedPath ?? this.sink.execution(execution, witness, this.#labelOf(written), leap);
    this.#rejectedPath = undefined;
    this.ellipsisAt = undefined;
    this.count++;
    this.#remember(written, execution);
    if (path === undefined) return undefined;
    return { kind: 'stopped', at: leap && path.length === 0 ? leap.at : written.locate(path) };
  }

  /** A defined name takes precedence over a comment that is the same for all instances. */
  #labelOf(written: WrittenStep): string | undefined {
    if (this.sink.ignoresNames) return undefined;
    const comment = this.nameOf(written.term.comment);
    return this.#variables ? (written.ownName ?? comment) : (comment ?? written.ownName);
  }

  #witness(term: ParsedTerm): number | ReadStop | undefined {
    if (term.witness === undefined) return undefined;
    const witness = term.witness.valueIn(this.#values) - this.reading.first;
    const isZero = witness === -1 && this.reading.first === 1 && !this.#variables;
    return isZero
      ? this.#error(term, term.signAt + 1, { message: `expected ${FROM_ONE}` })
      : witness;
  }

  #leap(written: WrittenStep): Leap | undefined {
    const { ellipsisAt } = this;
    const { term } = written;
    const isLeap = ellipsisAt !== undefined || (term.sign === '≈' && term.witness === undefined);
    if (!isLeap || this.#last === undefined) return undefined;
    const before = this.#lastWritten;
    const ends = [before?.spelling ?? this.#notation(this.#last), written.spelling] as const;
    return {
      isEllipsis: ellipsisAt !== undefined,
      at: ellipsisAt ?? written.at(term.signAt),
      end: written.at(term.textAt),
      ends,
    };
  }

  /** Checks another spelling of the last execution. The sink only sees the first one. */
  #equal(written: WrittenStep): ReadStop | undefined {
    const { execution } = written;
    const last = this.#last;
    if (last === undefined) return undefined;
    const { model } = this.definitions;
    const fault = new PackedExecution(model).load(execution);
    if (fault) return this.#invalid(written.locate(fault.path), fault, this.count - 1);
    if (!isSame(last, execution, model.rounds)) return this.#notEqual(written, last);
    const name = this.#labelOf(written);
    if (name !== undefined) this.sink.rename?.(name);
    this.sink.respell?.(written);
    this.#remember(written, last);
    return undefined;
  }

  #notEqual(written: WrittenStep, last: Execution): Invalid {
    const { term, execution } = written;
    const described = (source: WrittenStep | undefined, it: Execution): string => {
      const notation = this.#notation(it);
      const name = (this.#variables ? source?.name : source?.spelling) ?? notation;
      return name === notation ? name : `${name} (${notation})`;
    };
    return invalid(
      term.sign ? 'execution.not-equal' : 'format.syntax',
      written.at(term.signAt),
      `${described(this.#lastWritten, last)} and ${described(written, execution)} ` +
        'are different executions',
      term.sign
        ? 'write ~ for a link, or ≈ for a chain of links'
        : 'start the line with ~ or ≈, or with the execution that the previous line ends with',
    );
  }

  #remember(written: WrittenStep, execution: Execution): void {
    this.#last = execution;
    this.#lastWritten = written;
  }

  #notation(execution: Execution): string {
    return briefExecution(execution, this.reading.first);
  }

  #error(term: ParsedTerm, offset: number, reason: ExecutionFault | Explanation): ReadStop {
    const at = this.#at(term, offset);
    if ('code' in reason) return this.#invalid(at, reason, this.count);
    return invalid('format.syntax', at, reason.message, reason.hint);
  }

  #invalid(at: Position, fault: ExecutionFault, index: number): ReadStop {
    const { message, hint } = explainExecution(index, fault, this.definitions.model);
    return { ...invalid(fault.code, at, message, hint), cause: { index, fault } };
  }

  #at(term: ParsedTerm, offset: number): Position {
    return positionIn(term, offset, this.#variables);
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
