import type { Execution } from '../../kernel/model/execution.js';
import { Definitions } from '../../model/notation/definitions.js';
import { executionOf } from '../../model/notation/instantiate.js';
import { type ParsedExecution, parseTyped } from '../../model/notation/parse.js';
import { plainNotation } from '../../proof/read/markup.js';
import { modelGrammar } from '../../proof/read/model-line.js';
import { termsOf } from '../../proof/read/terms.js';
import { readableText } from '../../support/input/bytes.js';
import { FORMATS } from '../../support/input/format.js';
import { startsModel } from '../../support/input/header.js';
import type { Context } from '../framework/host/context.js';
import type { InputFile } from '../framework/input/input.js';
import { impliedProcesses, type ModelOptions, modelArguments, modelOf } from '../model/model-of.js';
import { inferredModel } from '../options/inferred-model.js';

interface ChainOptions extends Partial<Omit<ModelOptions, 'values'>> {
  readonly first?: number | undefined;
  readonly claim?: string | undefined;
}

/** The number of bytes at the start of a file in which its model line is looked for. */
const MAX_BYTES = 20_000;

const HEADER = /^\s*sameview\S*\s+\d+/i;
const GAP_SIGN = /[≈…]|\.{3}/;

/**
 * The model options that a chain without a model line still needs. Its n comes from its inputs or
 * from f. Only a chain in quotes may lack f too, and it then gets the model that `similar` infers.
 */
export async function impliedModel(
  context: Context,
  { input }: InputFile,
  options: ChainOptions,
): Promise<Partial<ModelOptions>> {
  const { faulty, first = 0, claim } = options;
  const isQuoted = !input.reading.expectsHeader;
  // A proof of the bound must not choose the number of failures that it is about.
  if (faulty === undefined && (!isQuoted || claim === 'bound')) return {};
  const head = readableText(isQuoted ? input.head : input.head.subarray(0, MAX_BYTES));
  const lines = head.split('\n').map((line) => plainNotation(line.replace(/[#%].*/, '')));
  const stated = faulty === undefined ? /\b[nft]\s*=/i : /\bn\s*=/i;
  if (lines.some((line) => stated.test(line))) return {};
  const grammar = modelGrammar(FORMATS.chain.latest ?? 1, {});
  const parsed = lines
    .filter((line) => !startsModel(line.replace(HEADER, ''), grammar))
    .flatMap((line) => [...termsOf(line)])
    .map(({ text }) => parseTyped(text, 0, undefined, first))
    .filter((syntax) => syntax.kind !== 'invalid');
  const written = parsed.find((syntax) => syntax.kind === 'parsed')?.execution.inputs.length;
  const processes = options.processes ?? written ?? impliedProcesses(faulty);
  if (processes === undefined || parsed.length === 0) return {};
  const { rounds, failures } = options;
  const size = { processes, faulty: faulty ?? 0, rounds, failures };
  const executions = faulty === undefined ? examplesOf(parsed, size, first) : [];
  const inferred =
    executions.length > 0 &&
    withFailuresForGaps(inferredModel(executions, { rounds, failures }), lines, processes);
  const implied = { ...size, ...inferred } as ModelOptions;
  if (!inferred && faulty === undefined) return {};
  await context.note(`note: the chain is read with ${modelArguments(modelOf(implied))}\n`);
  return implied;
}

/** Allows one failure per round if a chain has a gap, which no model without failures can fill. */
function withFailuresForGaps(
  inferred: ReturnType<typeof inferredModel>,
  lines: readonly string[],
  processes: number,
): typeof inferred {
  if (inferred.faulty > 0 || !lines.some((line) => GAP_SIGN.test(line))) return inferred;
  return { ...inferred, faulty: Math.min(inferred.rounds ?? 1, processes - 1) };
}

/** One execution for each term. With 1 for its variables, a name such as α_j^i has its crash. */
function examplesOf(
  terms: readonly ParsedExecution[],
  { processes: n, rounds = n, failures }: ModelOptions,
  first: number,
): readonly Execution[] {
  const definitions = new Definitions({ n, f: n, rounds, ...(failures && { failures }) }, first);
  return terms.flatMap((term) => {
    if (term.kind === 'parsed') return term.execution;
    const { start, variables } = term.pattern;
    if (start.kind === 'name' && !definitions.has(start)) return [];
    const values = Object.fromEntries(variables.map((variable) => [variable, 1]));
    return executionOf(term.pattern, values, definitions) ?? [];
  });
}
