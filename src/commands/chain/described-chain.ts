import { readableText } from '../../input/bytes.js';
import { type Diagnostic, diagnosticOf } from '../../input/diagnostic.js';
import type { Model } from '../../kernel/model/model.js';
import type { Chain } from '../../lower-bound/chain/chain.js';
import { isUnparsed } from '../../lower-bound/chain/check/chain-judge.js';
import { explainFaults } from '../../lower-bound/chain/check/explain-fault.js';
import { expand } from '../../lower-bound/proof/expand.js';
import { readProof } from '../../lower-bound/proof/format/read.js';
import { MAX_WRITTEN, SketchExpansion } from '../../lower-bound/sketch/expansion.js';
import { fillGaps } from '../../lower-bound/sketch/judge-sketch.js';
import { grouped } from '../../text/count.js';
import { LimitReached } from '../../work.js';
import { CommandError } from '../framework/command-error.js';
import type { Context } from '../framework/context.js';
import type { InputFile } from '../framework/input.js';
import { assertApplicable } from '../framework/option-rules.js';
import { perform } from '../framework/perform.js';
import type { ModelOptions } from '../options/model.js';
import { assertTextbookAnswers, type QuestionOptions } from '../options/problem.js';
import { modelRequirements } from '../options/requirements.js';
import { checkProof, proofModel } from '../proof/check-proof.js';

/** A chain and the number of its first process, or the reason why the file describes none. */
type Expanded = { readonly chain: Chain; readonly first?: number | undefined } | Diagnostic;

interface FileOptions extends Partial<ModelOptions>, QuestionOptions {
  readonly first?: number | undefined;
}

/** The chain that a proof with lemmas describes, or a chain file with its gaps filled. */
export function describedChain(
  context: Context,
  file: InputFile,
  options: FileOptions,
): Promise<Expanded> {
  return (isProof(file) ? expandProof : expandSketch)(context, file, options);
}

/** Both formats may lack their header, but only a proof has a theorem. */
export function isProof({ input: { format, head } }: InputFile): boolean {
  return format ? format.name === 'proof' : /^[>\s]*(?:lemma|theorem)\b/m.test(readableText(head));
}

async function expandProof(
  context: Context,
  { name, input }: InputFile,
  options: FileOptions,
): Promise<Expanded> {
  assertApplicable(options, 'proofFile');
  assertTextbookAnswers(options.question, 'a proof with lemmas');
  const read = await readProof(input);
  if (read.kind === 'invalid') throw new CommandError(read.diagnostic, name);
  const model = proofModel(read.model, options, name);
  assertExpandable(model);
  const result = await checkProof(context, name, read, model);
  return result.kind === 'accepted'
    ? { chain: expand(read.proof, result.verdict), first: options.first }
    : result.diagnostic;
}

async function expandSketch(
  context: Context,
  { name, input }: InputFile,
  options: FileOptions,
): Promise<Expanded> {
  input.reading.first = options.first ?? 0;
  const judge = new SketchExpansion(modelRequirements(options));
  const written = await judge.read(input).catch((error) => {
    throw error instanceof LimitReached ? new CommandError(TOO_MANY, name) : error;
  });
  const result = await perform(context, { doing: 'filling gaps' }, fillGaps(judge, written));
  if (result.kind === 'undecided') return result.diagnostic;
  if (result.kind !== 'faulty')
    return {
      chain: judge.chain(result.kind === 'sketch' ? result.gaps : []),
      first: input.reading.first,
    };
  const diagnostic = explainFaults(result, judge.demands, 'all')[0]!;
  if (isUnparsed(result)) throw new CommandError(diagnostic, name);
  return diagnostic;
}

const TOO_MANY = diagnosticOf(
  'chain.too-large',
  undefined,
  `cannot expand a file with more than ${grouped(MAX_WRITTEN)} executions`,
  'expand only the part that has gaps',
);

/**
 * Expansion keeps one lemma open per round, each with up to n steps of up to n messages. This many
 * messages take 2 GB.
 */
const MAX_MESSAGES = 200_000_000;

export function assertExpandable({ n, f, rounds }: Model): void {
  if (rounds * n ** 2 <= MAX_MESSAGES) return;
  throw new CommandError({
    code: 'proof.too-large',
    at: undefined,
    message: `the chain for n=${n}, f=${f}, rounds=${rounds} is too large to expand`,
    hint: 'use fewer processes or rounds, or run "sameview check", which needs no expansion',
  });
}
