import type { Model } from '../kernel/model/model.js';
import { writtenModel } from '../model/variant.js';
import type { Answer } from '../report/answer.js';
import {
  knownInputs,
  type ProcessView,
  processView,
  renderProcessView,
} from '../report/chain/process-view.js';
import { grouped, groupedCount, range } from '../support/text/count.js';
import { jsonPieces } from '../support/text/json.js';
import { CommandError, usageError } from './framework/command-error.js';
import type { Declare } from './framework/declare/declaration.js';
import { type HelpExample, withExamples } from './framework/declare/examples.js';
import { option } from './framework/declare/option.js';
import { reportFields } from './framework/declare/result.js';
import type { Context } from './framework/host/context.js';
import { perform } from './framework/host/perform.js';
import { modelFor, parseArguments } from './options/execution.js';
import { type ExecutionModelOptions, inferredModel } from './options/inferred-model.js';
import { withExecutionModel } from './options/model.js';
import { firstOption } from './options/naming.js';
import { processNumber } from './options/number.js';
import { jsonOption } from './options/output.js';

const HELP = `
Without -f, the smallest model that contains the execution is used.
`;

const EXAMPLES: readonly HelpExample[] = [
  ['Show every view in an execution with two crashes', "view '0100 p0@1-p3 p1@2'"],
  ["Show only p3's view, over two rounds", "view '0100 p0@1-p3' -r 2 --process p3"],
  ['Show the views in an execution with omissions', "view '0110 p0!1-p3 p2?1-p1'"],
];

export const declare: Declare = (command, context, toAction) => {
  const baseCommand = withExamples(command, EXAMPLES)
    .description(
      "Shows each process's view, round by round: which messages it receives, which it misses, " +
        'and which inputs it knows.',
    )
    .argument('<execution>', 'inputs and failures, such as "0000 p0@1-p3"');
  withExecutionModel(baseCommand)
    .addOption(
      option('-p, --process <process>', 'show only this process, such as p2', {
        group: 'output',
      }).argParser(processNumber),
    )
    .addOption(firstOption())
    .addOption(jsonOption())
    .addHelpText('after', HELP)
    .action(
      toAction(reportFields('model', 'processes'), (text, options) => view(context, text, options)),
    );
};

interface ViewOptions extends ExecutionModelOptions {
  readonly process?: number | undefined;
  readonly first?: number | undefined;
}

async function view(context: Context, text: string, options: ViewOptions): Promise<Answer> {
  const { first = 0, process: named } = options;
  const process = named === undefined ? undefined : named - first;
  const { rounds = options.faulty } = options;
  const argument = parseArguments([text], ['the execution'], { ...options, rounds })[0]!;
  const { execution } = argument;
  const model = modelFor(argument, inferredModel([execution], options));
  if (process !== undefined && (process < 0 || process >= model.n))
    throw usageError(`--process ${named}: ${range('process', first, first + model.n - 1)}`);
  const processes = process === undefined ? [...execution.inputs.keys()] : [process];
  assertReadable(model, processes.length);
  const measuring = { doing: 'computed', unit: 'rounds', total: model.rounds };
  const known = await perform(context, measuring, knownInputs(model, execution));
  const views = () => mapLazily(processes, (p) => processView(model, execution, known, p));
  const task = { doing: 'written', unit: 'processes', total: processes.length };
  const words = (view: ProcessView): string =>
    (view.process > processes[0]! ? '\n' : '') + renderProcessView(view, first);
  return {
    outcome: 'holds',
    text: () => ({ task, pieces: mapLazily(views(), words) }),
    documents: {
      json: () => ({
        task,
        pieces: jsonPieces({ model: writtenModel(model) }, 'processes', views()),
      }),
    },
  };
}

/** Maximum number of process names in the output: two rounds with a thousand processes. */
const MAX_NAMES = 4_000_000;

/** In every round, a view lists the processes that were heard, missed and known about. */
function assertReadable({ n, rounds }: Model, processes: number): void {
  const names = 2 * n * rounds * processes;
  const limitText = grouped(MAX_NAMES);
  if (names > MAX_NAMES)
    throw new CommandError({
      code: 'view.too-large',
      at: undefined,
      message:
        `the views would list ${groupedCount(names, 'process name')}; ` +
        `the limit is ${limitText}`,
      hint: 'use --process p0 to show a single view',
    });
}

/** Maps items on demand, because the results may not fit into memory together. */
function* mapLazily<T, R>(items: Iterable<T>, result: (item: T) => R): Generator<R> {
  for (const item of items) yield result(item);
}
