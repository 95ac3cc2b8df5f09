import type { Model } from '../kernel/model/model.js';
import { expand } from '../lower-bound/proof/expand.js';
import { readProof } from '../lower-bound/proof/format/read.js';
import type { Answer } from '../report/answer.js';
import { renderDiagnostic } from '../report/diagnostic.js';
import { chainText } from './chain/chain-text.js';
import { CommandError } from './framework/command-error.js';
import type { Context } from './framework/context.js';
import type { Declare } from './framework/declaration.js';
import { type HelpExample, withExamples } from './framework/examples.js';
import { openFor } from './framework/input.js';
import { type ExecutionOptions, withExecutions } from './options/chain.js';
import { faultyOption, processesOption, roundsOption } from './options/model.js';
import { formatOf, formatOption, outputOption } from './options/output.js';
import { checkProof, type ProofModelOptions, proofModel } from './proof/check-proof.js';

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
    .description('Checks a proof, then writes all or part of the chain that it describes.')
    .argument('<file>', 'proof file, or - for standard input')
    .addOption(processesOption())
    .addOption(faultyOption())
    .addOption(roundsOption());
  withExecutions(baseCommand)
    .addOption(formatOption(FORMATS))
    .addOption(outputOption())
    .addHelpText('after', HELP)
    .action(toAction((file, options) => expandFile(context, file, options)));
};

interface ExpandOptions extends ProofModelOptions, ExecutionOptions {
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

async function expandFile(context: Context, path: string, options: ExpandOptions): Promise<Answer> {
  const format = formatOf(FORMATS, options);
  const { name, input } = await openFor(context, path, 'expand');
  const read = await readProof(input);
  if (read.kind === 'invalid') throw new CommandError(read.diagnostic, name);
  const model = proofModel(read.model, options, name);
  assertExpandable(model);
  const result = await checkProof(context, name, read, model);
  if (result.kind === 'accepted') {
    const chain = expand(read.proof, result.verdict);
    return { outcome: 'holds', document: chainText(chain, { ...options, format }) };
  }
  return {
    outcome: result.kind === 'rejected' ? 'fails' : 'incomplete',
    findings: [{ source: name, diagnostic: result.diagnostic }],
    error: ({ style }) => `${renderDiagnostic(result.diagnostic, name, style)}\n`,
  };
}
