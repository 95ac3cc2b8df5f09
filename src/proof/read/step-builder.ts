import type { Execution, ExecutionFault } from '../../kernel/model/execution.js';
import { PackedExecution } from '../../kernel/model/packed-execution.js';
import type { Definitions } from '../../model/notation/definitions.js';
import { type Explanation, explainExecution } from '../../model/notation/explain-execution.js';
import { type IndexValues, modelValues } from '../../model/notation/index-expression.js';
import { instantiate } from '../../model/notation/instantiate.js';
import { briefExecution, FROM_ONE, FROM_ONE_HINT } from '../../model/notation/notation.js';
import type { ExecutionPattern } from '../../model/notation/pattern.js';
import { isSame } from '../../model/notation/same-execution.js';
import type { WrittenGap } from '../../similarity/connect/written-gap.js';
import { type Invalid, invalid, type Position } from '../../support/input/diagnostic.js';
import type { Reading } from '../../support/input/reading.js';
import { grouped } from '../../support/text/count.js';
import { FamilyEllipsis } from './family-ellipsis.js';
import type { LabelReader } from './labels.js';
import { type ReadResult, type ReadStep, stepTo, type Unreadable } from './step.js';
import { positionIn, StepText } from './step-text.js';
import type { ParsedTerm } from './terms.js';

/** A text has statements if a definition or a variable occurs within this many steps. */
export const FIRST_STEPS = 10_000;

/** It must also occur within this many MiB, because they are held in memory. */
export const FIRST_MEBIBYTES = 4;

/** Both limits, for messages. */
export const FIRST_PART = `${grouped(FIRST_STEPS)} steps and ${FIRST_MEBIBYTES} MiB`;

/**
 * Whether an ellipsis over a family, which ends at this term, stands for its members' links. A text
 * says why it does not.
 */
export type EllipsisRule = (ellipsis: FamilyEllipsis, end: ParsedTerm) => boolean | string;

const NO_FAMILY = 'its ends are not two names of one family that differ in one index';

/**
 * Turns the terms of one chain into steps. It resolves names, verifies each `=`, and joins an
 * ellipsis with the execution after it, or replaces it with the members that it stands for.
 */
export class StepBuilder {
  /** The number of executions so far, including invalid ones. */
  count = 0;
  /** The last execution, unless it was unreadable, with the text of its latest spelling. */
  #last: Pick<ReadStep, 'execution' | 'text'> | undefined;
  #lastAt: Position | undefined;
  /** Where an ellipsis starts that still lacks its next execution. */
  #ellipsisAt: Position | undefined;
  #ellipsisTerm: ParsedTerm | undefined;
  /** Why that ellipsis states no links. */
  #obstacle = NO_FAMILY;

  constructor(
    readonly definitions: Definitions,
    readonly reading: Reading,
    readonly labels: LabelReader,
    readonly statesLinks: EllipsisRule,
  ) {}

  get isInEllipsis(): boolean {
    return this.#ellipsisAt !== undefined;
  }

  /**
   * The steps that a term adds, which is usually one. An ellipsis waits for the next term.
   * @param variables the values of the variables, if the term is part of a statement with any
   * @param built the term's execution, if the caller has it already
   */
  build(
    term: ParsedTerm,
    variables?: IndexValues,
    built?: Execution,
  ): readonly (ReadStep | Unreadable)[] {
    const family = this.#familyEndingAt(term, variables);
    if (family) return this.#members(family, term, variables);
    const step = this.#stepOf(term, variables, built);
    if (step === undefined) return [];
    return [step.kind === 'step' ? this.append(step) : this.unreadable(step)];
  }

  #familyEndingAt(
    term: ParsedTerm,
    variables: IndexValues | undefined,
  ): FamilyEllipsis | undefined {
    const from = this.#ellipsisAt && this.#last?.text?.term;
    const isLink = term.sign === '~' || term.sign === '≈' || term.sign === undefined;
    if (!from || !isLink || this.reading.ellipsesAreGaps) return undefined;
    if (!variables && !this.#hasMeaning(term)) return undefined;
    const family = FamilyEllipsis.between(from, term, variables, this.definitions);
    const verdict = family && this.statesLinks(family, term);
    if (typeof verdict !== 'string') return verdict ? family : undefined;
    this.#obstacle = verdict;
    if (term.sign !== '≈' && this.#ellipsisTerm!.sign !== '≈') {
      const at = positionIn(term, term.signAt, undefined);
      this.reading.note(at, `this ellipsis was read as ≈, because ${verdict}`);
    }
    return undefined;
  }

  /**
   * The links to each member of a family up to `end`, which is only a spelling if there are none.
   */
  #members(
    family: FamilyEllipsis,
    end: ParsedTerm,
    variables: IndexValues | undefined,
  ): (ReadStep | Unreadable)[] {
    const { length } = family;
    // A witness before the ellipsis is that of the first link, and one after it that of the last.
    const before = this.#ellipsisTerm!.witness;
    // A single link may have both. It gets the first if that is wrong, so that it is reported.
    const takesFirst = length === 1 && before && !(end.witness && family.startsWithWitness(before));
    const last = takesFirst ? { ...end, witness: before } : end;
    if (length === 0) this.#noteUnknownWitnesses([this.#ellipsisTerm!, end], variables);
    const stepAfter = (links: number): ReadStep | Unreadable => {
      const pattern = family.member(links);
      const between = {
        ...this.#ellipsisTerm!,
        value: { kind: 'pattern', pattern } as const,
        witness: links === 1 ? before : undefined,
        comment: undefined,
      };
      const execution = this.#execution(pattern, between, variables) as Execution;
      const term = links === length ? last : between;
      const text = new StepText(term, execution, this.definitions, variables);
      const label = this.labels.labelOf(text);
      const witness = links === 0 ? undefined : this.#witness(text);
      if (typeof witness === 'object') return this.unreadable(witness);
      return this.append(stepTo(text, { sign: links === 0 ? '=' : '…', witness, label }));
    };
    return length === 0 ? [stepAfter(0)] : Array.from({ length }, (_, i) => stepAfter(i + 1));
  }

  /** An ellipsis of no links has no use for its witnesses, but a mistyped one deserves a note. */
  #noteUnknownWitnesses(terms: readonly ParsedTerm[], variables: IndexValues | undefined): void {
    const { first, model } = this.definitions;
    for (const term of terms) {
      const number = Number(term.witness?.text);
      if (number < first || number >= first + model.n) {
        const at = positionIn(term, term.signAt + 1, variables);
        this.reading.note(at, `there is no witness p${number}, but this ellipsis has no links`);
      }
    }
  }

  /** Makes a step the last one. */
  append(step: ReadStep): ReadStep {
    const isNew = step.sign !== '=';
    if (isNew) this.count++;
    this.#last = isNew ? step : { execution: this.#last!.execution, text: step.text };
    this.#lastAt = step.at;
    this.#ellipsisAt = undefined;
    return step;
  }

  /** Unreadable text counts as one execution. */
  unreadable(error: Unreadable): Unreadable {
    this.count++;
    this.#last = undefined;
    this.#ellipsisAt = undefined;
    return error;
  }

  /** How the reading ends after the last term. `end` is the position of the end of the text. */
  end(end: Position): ReadResult {
    if (this.#ellipsisAt) return looseEllipsis(this.#ellipsisAt);
    return { kind: 'complete', at: this.#lastAt ?? end };
  }

  #stepOf(
    term: ParsedTerm,
    variables: IndexValues | undefined,
    built: Execution | undefined,
  ): ReadStep | Unreadable | undefined {
    const { sign, value } = term;
    if (value.kind === 'clause' || !(variables || this.#hasMeaning(term))) return misplaced(term);
    if (value.kind === 'ellipsis') return this.#ellipsis(term, variables);
    const execution =
      built ??
      (value.kind === 'parsed' ? value.execution : this.#execution(value.pattern, term, variables));
    if ('kind' in execution) return execution;
    const text = new StepText(term, execution, this.definitions, variables);
    const isEquation = sign === '=' || sign === ':=';
    if (this.#ellipsisAt) return isEquation ? looseEllipsis(this.#ellipsisAt) : this.#link(text);
    const isRepeated = isEquation || (sign === undefined && this.#last !== undefined);
    return isRepeated ? this.#equation(text) : this.#link(text);
  }

  /** Whether a term's names and variables are known. In a statement, they always are. */
  #hasMeaning({ sign, witness, value }: ParsedTerm): boolean {
    const { start, variables = [] } = value.kind === 'pattern' ? value.pattern : {};
    if (start?.kind === 'name' && !this.definitions.has(start)) return false;
    const isDefined = sign !== ':=' || this.definitions.size > 0;
    return isDefined && variables.length === 0 && !witness?.variables.length;
  }

  #execution(
    pattern: ExecutionPattern,
    term: ParsedTerm,
    variables: IndexValues | undefined,
  ): Execution | Unreadable {
    const instance = instantiate(pattern, this.#valuesWith(variables), this.definitions);
    if (instance.kind === 'missing')
      return this.#error(positionIn(term, instance.at, variables), instance.why());
    const built = instance.build();
    return 'code' in built ? this.#error(positionIn(term, pattern.at, variables), built) : built;
  }

  #valuesWith(variables: IndexValues | undefined): IndexValues {
    return Object.assign(modelValues(this.definitions.model), variables);
  }

  #ellipsis(term: ParsedTerm, variables: IndexValues | undefined): Invalid | undefined {
    const at = positionIn(term, term.signAt, variables);
    if (this.count === 0 || term.sign === '=') return looseEllipsis(at);
    if (this.#ellipsisAt) return this.#ignoreWitness(term, variables);
    this.#ellipsisTerm = term;
    this.#ellipsisAt = at;
    this.#obstacle = NO_FAMILY;
    return undefined;
  }

  /** No witness can be checked next to a gap, because one of its executions is missing. */
  #ignoreWitness(term: ParsedTerm, variables: IndexValues | undefined): undefined {
    if (term.witness === undefined) return;
    const at = positionIn(term, term.signAt + 1, variables);
    this.reading.note(at, 'ignored the witness next to an ellipsis');
  }

  #link(text: StepText): ReadStep | Unreadable {
    const { term, variables } = text;
    if (this.#ellipsisAt) this.#ignoreWitness(this.#ellipsisTerm!, variables);
    const witness = this.#ellipsisAt ? this.#ignoreWitness(term, variables) : this.#witness(text);
    if (typeof witness === 'object') return witness;
    const sign = this.#ellipsisAt ? '…' : (term.sign as '~' | '≈' | undefined);
    const isGap = sign === '…' || (sign === '≈' && witness === undefined);
    const gap = isGap ? this.#gapTo(text) : undefined;
    return stepTo(text, { sign, witness, gap, label: this.labels.labelOf(text) });
  }

  #witness(text: StepText): number | Unreadable | undefined {
    const { term, variables } = text;
    if (term.witness === undefined) return undefined;
    const { first } = this.definitions;
    const witness = term.witness.valueIn(this.#valuesWith(variables)) - first;
    const isZero = witness === -1 && first === 1 && !variables;
    return isZero
      ? invalid('format.syntax', text.locate(['witness']), `expected ${FROM_ONE}`, FROM_ONE_HINT)
      : witness;
  }

  #gapTo(text: StepText): WrittenGap | undefined {
    const last = this.#last;
    if (last === undefined) return undefined;
    return {
      isEllipsis: this.isInEllipsis,
      ...(this.isInEllipsis && { obstacle: this.#obstacle }),
      at: this.#ellipsisAt ?? text.locate([]),
      end: text.at(text.term.textAt),
      ends: [last.text?.spelling ?? this.#notation(last.execution), text.spelling],
    };
  }

  #equation(text: StepText): ReadStep | Unreadable | undefined {
    const last = this.#last;
    if (last === undefined) return undefined;
    const { model } = this.definitions;
    const fault = new PackedExecution(model).load(text.execution);
    if (fault) return this.#error(text.locate(fault.path), fault, this.count - 1);
    if (isSame(last.execution, text.execution, model.rounds))
      return stepTo(text, { sign: '=', label: this.labels.labelOf(text) });
    const described = (execution: Execution, source: StepText | undefined): string => {
      const notation = this.#notation(execution);
      const name = (text.variables ? source?.name : source?.spelling) ?? notation;
      return name === notation ? name : `${name} (${notation})`;
    };
    const { sign } = text.term;
    const error = invalid(
      sign ? 'execution.not-equal' : 'format.syntax',
      text.locate([]),
      `${described(last.execution, last.text)} and ${described(text.execution, text)} ` +
        'are different executions',
      sign
        ? 'write ~ for a link, or ≈ for a chain of links'
        : 'start the line with ~ or ≈, or with the execution that the previous line ends with',
    );
    return sign
      ? { ...error, sides: [last.execution, text.execution] }
      : { ...error, startsPiece: true };
  }

  #notation(execution: Execution): string {
    return briefExecution(execution, this.definitions.first);
  }

  #error(at: Position, reason: ExecutionFault | Explanation, index = this.count): Unreadable {
    if (!('code' in reason)) return invalid('format.syntax', at, reason.message, reason.hint);
    const { message, hint } = explainExecution(index, reason, this.definitions.model);
    return { ...invalid(reason.code, at, message, hint), cause: { index, fault: reason } };
  }
}

/** The error for what belongs in a file with statements. */
function misplaced(term: ParsedTerm): Unreadable {
  const error = invalid(
    'format.syntax',
    positionIn(term, term.textAt, undefined),
    'a plain chain cannot have definitions or variables',
    `put one of them within the first ${FIRST_PART}, or write this step out`,
  );
  return { ...error, isStatement: true };
}

export function looseEllipsis(at: Position): Invalid {
  const message = 'an ellipsis needs a link to an execution on each side';
  return invalid('format.syntax', at, message, 'write it as in "A ~ … ~ B", or delete it');
}
