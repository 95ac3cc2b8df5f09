import { isIncomplete } from '../input/code-kinds.js';
import type { Answer } from '../report/answer.js';
import { statusNote } from '../report/chain/status.js';
import { renderDiagnostic } from '../report/diagnostic.js';
import { chainText } from './chain/chain-text.js';
import { describedChain } from './chain/described-chain.js';
import type { Context } from './framework/context.js';
import type { Declare } from './framework/declaration.js';
import { type HelpExample, withExamples } from './framework/examples.js';
import { openFor } from './framework/input.js';
import { pathArgument, withTraits } from './framework/option.js';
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
import { type QuestionOptions, withQuestion } from './options/problem.js';
import { optionsForFile } from './options/requirements.js';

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

async function expandFile(
  context: Context,
  path: string,
  given: OrByzantine<ExpandOptions>,
): Promise<Answer> {
  const format = formatOf(FORMATS, given);
  const file = await openFor(context, path, 'expand');
  const options = optionsForFile(given, file.input.format?.name ?? 'chain')!;
  const expanded = await describedChain(context, file, options);
  if ('chain' in expanded) {
    const { chain, status, first } = expanded;
    const document = chainText(chain, { ...options, format, first });
    return {
      outcome: 'holds',
      document,
      facts: () => ({ ...document.facts?.(), status }),
      error: () => statusNote(status),
    };
  }
  return {
    outcome: isIncomplete(expanded.code) ? 'incomplete' : 'fails',
    facts: () => selected({ diagnostics: [expanded] }, DIAGNOSTICS),
    findings: [{ source: file.name, diagnostic: expanded }],
    error: ({ style }) => `${renderDiagnostic(expanded, file.name, style)}\n`,
  };
}
