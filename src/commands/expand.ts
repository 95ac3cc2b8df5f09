import type { Model } from '../kernel/model/model.js';
import { expand } from '../lower-bound/proof/expand.js';
import { readProof } from '../lower-bound/proof/format/read.js';
import type { Answer } from '../report/answer.js';
import { renderDiagnostic } from '../report/diagnostic.js';
import { chainText } from './chain/chain-text.js';
import type { Context } from './framework/context.js';
import { openFor } from './framework/input.js';
import type { Declare } from './framework/question.js';
import { Refusal } from './framework/refusal.js';
import { type ExecutionOptions, withExecutions } from './options/chain.js';
import { faultyOption, processesOption, roundsOption } from './options/model.js';
import { formatOf, formatOption, outputOption } from './options/output.js';
import { checkProof, type ProofModelOptions, proofModel } from './proof/check-proof.js';

const FORMATS = ['chain', 'json', 'ndjson'] as const;

const HELP = `
Without -n and -f, the chain is for the model that the proof names.

Example:
  sameview generate -n 20 -f 18 --format proof | sameview expand - --from 1234567890 --count 5
`;

export const declare: Declare = (command, context, answering) => {
  const ofProof = command
    .description('Checks a proof, and writes the chain that it stands for, or a part of the chain.')
    .argument('<file>', 'the proof; - is standard input')
    .addOption(processesOption())
    .addOption(faultyOption())
    .addOption(roundsOption());
  withExecutions(ofProof)
    .addOption(formatOption(FORMATS))
    .addOption(outputOption())
    .addHelpText('after', HELP)
    .action(answering((file, options) => expandFile(context, file, options)));
};

interface ExpandOptions extends ProofModelOptions, ExecutionOptions {
  readonly format?: (typeof FORMATS)[number] | undefined;
  readonly output: string;
}

/**
 * In each round one lemma is open, with up to n steps, and each step may tell of n messages: this
 * many take 2 GB.
 */
const MOST_MESSAGES = 200_000_000;

function assertExpandable({ n, f, rounds }: Model): void {
  if (rounds * n ** 2 <= MOST_MESSAGES) return;
  throw new Refusal({
    code: 'proof.too-large',
    at: undefined,
    message: `cannot write out the chain of a proof for n=${n}, f=${f} in ${rounds} rounds`,
    hint: 'take fewer processes or rounds; "check" can do without the chain',
  });
}

async function expandFile(context: Context, path: string, options: ExpandOptions): Promise<Answer> {
  const format = formatOf(FORMATS, options);
  const { name, input } = await openFor(context, path, 'expand');
  const read = await readProof(input);
  if (read.kind === 'invalid') throw new Refusal(read.diagnostic, name);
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
