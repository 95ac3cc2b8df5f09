import type { Model } from '../kernel/model/model.js';
import { listedDelivery } from '../model/message-delivery.js';
import { briefExecution } from '../model/notation/notation.js';
import { writtenModel } from '../model/variant.js';
import { viewOf } from '../model/view.js';
import type { Answer } from '../report/answer.js';
import { type ProcessView, processView, renderProcessView } from '../report/chain/process-view.js';
import { diagnosticOf } from '../support/input/diagnostic.js';
import { grouped, groupedCount } from '../support/text/count.js';
import { jsonChunks } from '../support/text/json-chunks.js';
import { CommandError } from './framework/command-error.js';
import type { Declare } from './framework/declare/declaration.js';
import { type HelpExample, withExamples } from './framework/declare/examples.js';
import { pathArgument, withTable } from './framework/declare/option.js';
import type { OptionTable, ParsedOptions } from './framework/declare/option-spec.js';
import { type ResultOf, reportFields } from './framework/declare/result.js';
import type { Context } from './framework/host/context.js';
import { exists } from './framework/host/files.js';
import { perform } from './framework/host/perform.js';
import { inspectedExecutions, processIn } from './inspect/executions.js';
import { processNumber } from './options/number.js';
import { EXECUTION_MODEL_OPTIONS, FIRST } from './options/specs/model.js';
import { JSON_OUTPUT } from './options/specs/output.js';
import { withoutProcess } from './options/view-suffix.js';

const HELP = `
Without -f, the smallest model that contains the execution is used.
`;

const RECEIVED = reportFields(
  'model',
  ...['process', 'proposes', 'crash', 'omissions'].map((it) => `processes.${it}`),
  ...['round', 'hears', 'misses', 'knows'].map((it) => `processes.rounds.${it}`),
);

const LEARNED = reportFields('processes.process', 'processes.rounds.learns');

/** Stored scenarios compare `processes` as a whole, so `learns` is a fact of its own. */
const RESULT: ResultOf = (answer) => ({
  ...RECEIVED(answer),
  learns: LEARNED(answer)?.['processes'],
});

const EXAMPLES: readonly HelpExample[] = [
  ['Show every view in an execution with two crashes', "view '0100 p0@1-p3 p1@2'"],
  ["Show only p3's view, over two rounds", "view '0100 p0@1-p3' -r 2 --process p3"],
  ['Show α|p, as on the slides', "view 'alpha_1^0|p1' -n 4 -f 2"],
  ['Show the views in an execution with omissions', "view '0110 p0!1-p3 p2?1-p1'"],
];

const OPTIONS = {
  ...EXECUTION_MODEL_OPTIONS,
  process: {
    flags: '-p, --process <process>',
    description: 'show only this process, such as p2',
    group: 'output',
    parse: processNumber,
  },
  first: FIRST,
  json: JSON_OUTPUT,
} as const satisfies OptionTable;

export const declare: Declare = (command, context, toAction) => {
  const baseCommand = withExamples(command, EXAMPLES)
    .description(
      "Shows each process's view, round by round: which messages it receives, which it misses, " +
        'which inputs it knows, and what it learns about the messages that others have missed.',
    )
    .addArgument(
      pathArgument(
        '<execution>',
        'inputs and failures, such as "0000 p0@1-p3", a name such as alpha_1^0, or a chain file',
      ),
    )
    .argument('[name]', 'a process such as p0, or after a file, a name that it defines');
  withTable(baseCommand, OPTIONS)
    .addHelpText('after', HELP)
    .action(toAction(RESULT, (argument, name, options) => view(context, argument, name, options)));
};

async function view(
  context: Context,
  argument: string,
  second: string | undefined,
  options: ParsedOptions<typeof OPTIONS>,
): Promise<Answer> {
  const isProcess = /^p_?\d+$/i.test(second ?? '') && !(await exists(context.files, argument));
  const nameInFile = isProcess ? undefined : second;
  const typed = isProcess ? `${argument}|${second}` : (second ?? argument);
  const { text, process: number } = withoutProcess(typed, options.process);
  const inspected =
    nameInFile === undefined
      ? inspectedExecutions([text], options)
      : await (await import('./inspect/file-executions.js')).fileExecutions(
          context,
          [argument, text],
          options,
        );
  const { model, first } = inspected;
  const { execution, name } = inspected.executions[0]!;
  const process = number === undefined ? undefined : processIn(inspected, number);
  const processes = process === undefined ? [...execution.inputs.keys()] : [process];
  assertReadable(model, processes.length);
  const measuring = { doing: 'computed', unit: 'rounds', total: model.rounds };
  const delivery = await perform(context, measuring, listedDelivery(model, execution));
  const views = () =>
    mapLazily(processes, (p) => processView(viewOf(model, execution, p, delivery), execution));
  const heading = name === undefined ? '' : `${briefExecution(execution, first)} = ${name}\n\n`;
  const task = { doing: 'written', unit: 'processes', total: processes.length };
  const words = (view: ProcessView): string =>
    (view.process > processes[0]! ? '\n' : heading) + renderProcessView(view, model, first);
  return {
    outcome: 'holds',
    text: () => ({ task, chunks: mapLazily(views(), words) }),
    documents: {
      json: () => ({
        task,
        chunks: jsonChunks({ model: writtenModel(model), processes: views() }),
      }),
    },
  };
}

/**
 * Maximum number of process names in the rounds' own lines: two rounds with a thousand processes.
 * The lines about what other processes have missed come on top, and are written view by view.
 */
const MAX_NAMES = 4_000_000;

/** In every round, a view lists the processes that were heard, missed and known about. */
function assertReadable({ n, rounds }: Model, processes: number): void {
  const names = 2 * n * rounds * processes;
  if (names <= MAX_NAMES) return;
  const listed = groupedCount(names, 'process name');
  const message = `the views would list ${listed}; the limit is ${grouped(MAX_NAMES)}`;
  const hint = 'use --process p0 to show a single view';
  throw new CommandError(diagnosticOf('view.too-large', undefined, message, hint));
}

/** Maps items on demand, because the results may not fit into memory together. */
function* mapLazily<T, R>(items: Iterable<T>, result: (item: T) => R): Generator<R> {
  for (const item of items) yield result(item);
}
