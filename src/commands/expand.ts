import { readableText } from '../input/bytes.js';
import { isIncomplete } from '../input/code-kinds.js';
import { type Diagnostic, diagnosticOf } from '../input/diagnostic.js';
import type { Model } from '../kernel/model/model.js';
import type { Chain } from '../lower-bound/chain/chain.js';
import { isUnparsed } from '../lower-bound/chain/chain-judge.js';
import { explainFaults } from '../lower-bound/chain/explain-fault.js';
import { expand } from '../lower-bound/proof/expand.js';
import { readProof } from '../lower-bound/proof/format/read.js';
import { MAX_WRITTEN, SketchExpansion } from '../lower-bound/sketch/expansion.js';
import { fillGaps } from '../lower-bound/sketch/judge-sketch.js';
import type { Answer } from '../report/answer.js';
import { renderDiagnostic } from '../report/diagnostic.js';
import { grouped } from '../text/count.js';
import { LimitReached } from '../work.js';
import { chainText } from './chain/chain-text.js';
import { CommandError } from './framework/command-error.js';
import type { Context } from './framework/context.js';
import type { Declare } from './framework/declaration.js';
import { type HelpExample, withExamples } from './framework/examples.js';
import { type InputFile, openFor } from './framework/input.js';
import { pathArgument, withTraits } from './framework/option.js';
import { assertApplicable } from './framework/option-rules.js';
import { perform } from './framework/perform.js';
import { DIAGNOSTICS, OWN_FACTS, selected } from './framework/result.js';
import { type ExecutionOptions, withExecutions } from './options/chain.js';
import {
  failuresOrByzantineOption,
  faultyOption,
  type ModelOptions,
  type OrByzantine,
  processesOption,
  roundsOption,
  valuesOption,
} from './options/model.js';
import { firstOption } from './options/naming.js';
import { formatOf, formatOption, outputOption } from './options/output.js';
import { assertTextbookAnswers, type QuestionOptions, withQuestion } from './options/problem.js';
import { modelRequirements, optionsForFile } from './options/requirements.js';
import { checkProof, proofModel } from './proof/check-proof.js';

const FORMATS = ['chain', 'json', 'ndjson'] as const;

const EXAMPLES: readonly HelpExample[] = [
  ['Write the chain for the model declared in the proof', 'expand textbook.proof'],
  ['Write the chain for another model', 'expand textbook.proof -n 4 -f 2 -o textbook.chain'],
  [
    'Write five executions from the middle of a huge chain',
    'expand textbook.proof -n 20 -f 18 --from 1234567890 --count 5',
  ],
];

const HELP = `
To get a proof to try: sameview generate -n 3 -f 1 --format proof -o textbook.proof
`;

export const declare: Declare = (command, context, toAction) => {
  const baseCommand = withExamples(command, EXAMPLES)
    .description(
      'Writes all or part of the chain that a proof or a sketch describes. A sketch keeps its ' +
        'labels, and each of its gaps is filled with links.',
    )
    .addArgument(pathArgument('<file>', 'proof or chain file, or - for standard input'))
    .addOption(processesOption())
    .addOption(faultyOption())
    .addOption(roundsOption())
    .addOption(failuresOrByzantineOption())
    .addOption(valuesOption())
    .addOption(withTraits(firstOption(), { notFor: [] }));
  withExecutions(withQuestion(baseCommand))
    .addOption(formatOption(FORMATS))
    .addOption(outputOption())
    .addHelpText('after', HELP)
    .action(toAction(OWN_FACTS, (file, options) => expandFile(context, file, options)));
};

interface ExpandOptions extends Partial<ModelOptions>, QuestionOptions, ExecutionOptions {
  readonly first?: number | undefined;
  readonly format?: (typeof FORMATS)[number] | undefined;
  readonly output: string;
}

/**
 * Expansion keeps one lemma open per round, each with up to n steps of up to n messages. This many
 * messages take 2 GB.
 */
const MAX_MESSAGES = 200_000_000;

function assertExpandable({ n, f, rounds }: Model): void {
  if (rounds * n ** 2 <= MAX_MESSAGES) return;
  throw new CommandError({
    code: 'proof.too-large',
    at: undefined,
    message: `the chain for n=${n}, f=${f}, rounds=${rounds} is too large to expand`,
    hint: 'use fewer processes or rounds, or run "sameview check", which needs no expansion',
  });
}

/** A chain and the number of its first process, or the reason why the file describes none. */
type Expanded = { readonly chain: Chain; readonly first?: number | undefined } | Diagnostic;

async function expandFile(
  context: Context,
  path: string,
  given: OrByzantine<ExpandOptions>,
): Promise<Answer> {
  const format = formatOf(FORMATS, given);
  const file = await openFor(context, path, 'expand');
  const options = optionsForFile(given, file.input.format?.name ?? 'chain')!;
  const expanded = await (isProof(file) ? expandProof : expandSketch)(context, file, options);
  if ('chain' in expanded) {
    const { chain, first } = expanded;
    return { outcome: 'holds', document: chainText(chain, { ...options, format, first }) };
  }
  return {
    outcome: isIncomplete(expanded.code) ? 'incomplete' : 'fails',
    facts: () => selected({ diagnostics: [expanded] }, DIAGNOSTICS),
    findings: [{ source: file.name, diagnostic: expanded }],
    error: ({ style }) => `${renderDiagnostic(expanded, file.name, style)}\n`,
  };
}

/** Both formats may lack their header, but only a proof has a theorem. */
function isProof({ input: { format, head } }: InputFile): boolean {
  return format ? format.name === 'proof' : /^[>\s]*(?:lemma|theorem)\b/m.test(readableText(head));
}

async function expandProof(
  context: Context,
  { name, input }: InputFile,
  options: ExpandOptions,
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
  options: ExpandOptions,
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
