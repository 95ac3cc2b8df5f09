import type { Execution, ExecutionFault } from '../../kernel/model/execution.js';
import { MAX_PROCESSES, MAX_ROUNDS, type Model, type Path } from '../../kernel/model/model.js';
import { Definitions } from '../../model/notation/definitions.js';
import { type Explanation, explainExecutionFault } from '../../model/notation/explain-execution.js';
import { type IndexValues, modelValues } from '../../model/notation/index-expression.js';
import { instantiate } from '../../model/notation/instantiate.js';
import { type ExecutionSyntax, parseTyped } from '../../model/notation/parse.js';
import { PatternFault } from '../../model/notation/parse-pattern.js';
import {
  type ExecutionPattern,
  formatPattern,
  indicesByPart,
} from '../../model/notation/pattern.js';
import {
  type Diagnostic,
  type Invalid,
  invalid,
  toInvalid,
} from '../../support/input/diagnostic.js';
import { type TextLine, textLine, typedPosition } from '../../support/input/lines.js';
import { Reading } from '../../support/input/reading.js';
import { unexpected, unexpectedInPattern } from './hints/syntax-hint.js';
import { plainLine } from './markup/markup.js';

/* Reads one execution outside a chain, in any spelling that a chain may have. */

/** As much of the model as the caller knows. Without n, the inputs give it if they can. */
export type KnownModel = { readonly [Key in 'n' | 'f' | 'rounds']?: number | undefined } & {
  readonly failures?: string | undefined;
};

export interface ExecutionSetting {
  readonly model: KnownModel;
  readonly reading?: Reading;
  /** The hint for a syntax error that has no better one. */
  readonly hint?: string;
  /** The number of the text's line, if it is part of a file. */
  readonly line?: number;
}

/** An execution that has not been checked against the model. */
export interface TypedExecution {
  readonly kind: 'execution';
  readonly execution: Execution;
  /** The text without its markup, if it is plain notation. */
  readonly notation: string | undefined;
  /** The text in its standard spelling, if it starts with a name such as α_1^0. */
  readonly name?: string | undefined;
  readonly columnOf: (path: Path) => number;
}

/** A text that is well formed, but stands for no execution. `needs` is what the model lacks. */
export interface NoExecution extends Explanation {
  readonly kind: 'no-execution';
  readonly needs?: 'n' | 'f' | 'r';
}

const HINT = 'write the inputs and then the failures, as in "0000 p0@1-p3"';

export function readExecution(
  text: string,
  setting: ExecutionSetting,
): TypedExecution | NoExecution | Invalid {
  const { line, syntax } = parseLeniently(text, setting);
  const { first = 0 } = setting.reading ?? {};
  const column = (offset: number): number => typedPosition(line, offset).column;
  const faulty = (fault: ExecutionFault, offset: number, model: KnownModel): Invalid => {
    const { message, hint } = explainExecutionFault(fault, model as Partial<Model>, first);
    return invalid(fault.code, typedPosition(line, offset), message, hint);
  };
  if (syntax.kind === 'parsed') {
    const columnOf = (path: Path): number => column(syntax.columnOf(path) - 1);
    return { kind: 'execution', execution: syntax.execution, notation: line.text.trim(), columnOf };
  }
  if (syntax.kind === 'invalid') {
    const { fault } = syntax;
    if (fault instanceof PatternFault || fault.kind === 'syntax')
      return toInvalid(syntaxError(fault, line, setting.hint ?? HINT));
    const { n = line.text.trim().search(/\D|$/) } = setting.model;
    return faulty(fault.fault, fault.column - 1, { ...setting.model, n });
  }
  const { pattern } = syntax;
  const model = { ...setting.model, n: setting.model.n ?? inputsIn(pattern, setting.model) };
  if ((model.n ?? 0) > MAX_PROCESSES) {
    const message = `${model.n} inputs, but the limit is ${MAX_PROCESSES} processes`;
    return invalid('execution.inputs-length', typedPosition(line, pattern.at), message);
  }
  const found = resolvePattern(pattern, model, first);
  if (found.kind === 'fault') return faulty(found.fault, found.at, model);
  if (found.kind === 'no-execution') return found;
  const name = pattern.start.kind === 'name' ? formatPattern(pattern) : undefined;
  return { ...found, name, notation: undefined, columnOf: () => column(pattern.at) };
}

/** Parses a text as it is, or else without its markup. */
export function parseLeniently(
  text: string,
  { model, reading = new Reading(), line: number = 1 }: ExecutionSetting,
): { readonly line: TextLine; readonly syntax: ExecutionSyntax } {
  const parse = (line: TextLine): { line: TextLine; syntax: ExecutionSyntax } => ({
    line,
    syntax: parseTyped(line.text.slice(line.indent), line.indent, model.n, reading.first),
  });
  const typed = parse(textLine(text, number) ?? { text: '', indent: 0, number });
  const plain = !reading.isStrict && isSyntaxError(typed.syntax) && plainLine(typed.line, reading);
  const retried = plain ? parse(plain) : typed;
  // The corrections for plain notation are worded for the text as it was typed.
  const { syntax } = retried;
  return isSyntaxError(syntax) && !(syntax.fault instanceof PatternFault) ? typed : retried;
}

type Unparsed = Extract<ExecutionSyntax, { readonly kind: 'invalid' }>;

function isSyntaxError(syntax: ExecutionSyntax): syntax is Unparsed {
  return syntax.kind === 'invalid' && 'expected' in syntax.fault;
}

function syntaxError(
  fault: Extract<Unparsed['fault'], { readonly expected: string }>,
  line: TextLine,
  hint: string,
): Diagnostic {
  return fault instanceof PatternFault
    ? unexpectedInPattern(fault, { text: line.text.trim(), textAt: line.indent }, line).diagnostic
    : unexpected(fault, line.text, typedPosition(line, fault.column - 1), hint).diagnostic;
}

/** Finds the inputs even if the failures after them are invalid. */
const INPUTS_BEFORE_FAILURE = /^\d+(?=\s+p\d+[@!?])/;

/** Returns the number of inputs in a text such as `0000 p0@1` or `0^4`, unless it depends on n. */
export function writtenInputCount(text: string, model: KnownModel): number | undefined {
  const syntax = parseTyped(text);
  switch (syntax.kind) {
    case 'parsed':
      return syntax.execution.inputs.length;
    case 'pattern':
      return inputsIn(syntax.pattern, model);
    case 'invalid':
      return INPUTS_BEFORE_FAILURE.exec(text)?.[0].length;
  }
}

/** The number of inputs that a pattern writes out, as in `1^2 0^2`. */
function inputsIn({ start }: ExecutionPattern, model: KnownModel): number | undefined {
  if (start.kind !== 'inputs') return undefined;
  const values = modelValues({ ...model, n: Number.NaN });
  const n = start.runs.reduce((sum, { length }) => sum + (length?.valueIn(values) ?? 1), 0);
  return Number.isNaN(n) ? undefined : Math.min(Math.max(n, 1), MAX_PROCESSES);
}

/**
 * The execution that a pattern stands for, if it uses no names but the textbook's.
 * @param variables the values of its variables, of which there are usually none
 */
export function resolvePattern(
  pattern: ExecutionPattern,
  model: KnownModel,
  first: number,
  variables: IndexValues = {},
):
  | { readonly kind: 'execution'; readonly execution: Execution }
  | { readonly kind: 'fault'; readonly fault: ExecutionFault; readonly at: number }
  | NoExecution {
  const kind = 'no-execution';
  const written = formatPattern(pattern);
  const free = pattern.variables.find((it) => variables[it] === undefined);
  if (free) {
    const message = `the variable ${free} in ${written} has no value`;
    return { kind, message, hint: `replace ${free} with a number` };
  }
  const values = { ...modelValues({ ...model, n: model.n ?? Number.NaN }), ...variables };
  const letters = indicesByPart(pattern).flatMap((part) => part.map((it) => it.text));
  const lacks = (it: string): boolean => Number.isNaN(values[it]) && `n${letters}`.includes(it);
  const needs = (['f', 'r', 'n'] as const).find(lacks);
  if (needs) return { kind, needs, message: `${written} depends on ${needs}, which is not known` };
  const names = new Definitions({ ...model, rounds: model.rounds ?? MAX_ROUNDS } as Model, first);
  if (pattern.start.kind === 'name' && !names.has(pattern.start)) {
    const hint = 'outside a chain file, the only names are α^i, α_j^i and β_j^i';
    return { kind, message: `${formatPattern({ ...pattern, failures: [] })} is not defined`, hint };
  }
  const instance = instantiate(pattern, values, names);
  const found = instance.kind === 'existing' ? instance.build() : instance.why();
  if ('inputs' in found) return { kind: 'execution', execution: found };
  const at = instance.kind === 'missing' ? instance.at : pattern.at;
  return 'code' in found ? { kind: 'fault', fault: found, at } : { kind, ...found };
}
