import type { Model } from '../kernel/model/model.js';
import type { Answer } from '../report/answer.js';
import {
  knownInputs,
  type ProcessView,
  processView,
  renderProcessView,
} from '../report/chain/process-view.js';
import { grouped, groupedCount, range } from '../text/count.js';
import { jsonPieces } from '../text/json.js';
import type { Context } from './framework/context.js';
import { perform } from './framework/perform.js';
import type { Declare } from './framework/question.js';
import { Refusal, usageError } from './framework/refusal.js';
import { executionArgument } from './options/execution.js';
import { type ModelOptions, withExecutionModel } from './options/model.js';
import { firstOption } from './options/naming.js';
import { processNumber } from './options/number.js';
import { jsonOption } from './options/output.js';

const EXAMPLES = `
Examples:
  sameview view '0100 p0@1-p3 p1@2' -f 2
  sameview view '0120 p0!1-p3 p2?1-p1' -f 2 -r 1 --failures general-omission --values 3
`;

export const declare: Declare = (command, context, answering) => {
  const ofExecution = command
    .description(
      'Shows for each process and each round whom the process hears, whom it misses, and whose ' +
        'inputs it knows after the round.',
    )
    .argument('<execution>', 'as in "0000 p0@1-p3"');
  withExecutionModel(ofExecution)
    .option('-p, --process <process>', 'only this process, as in p2', processNumber)
    .addOption(firstOption())
    .addOption(jsonOption())
    .addHelpText('after', EXAMPLES)
    .action(answering((text, options) => view(context, text, options)));
};

interface ViewOptions extends Omit<ModelOptions, 'processes'> {
  readonly process?: number | undefined;
  readonly first?: number | undefined;
}

async function view(context: Context, text: string, options: ViewOptions): Promise<Answer> {
  const { first = 0, process: named } = options;
  const process = named === undefined ? undefined : named - first;
  const { execution, model } = executionArgument(text, 'the execution', options);
  if (process !== undefined && (process < 0 || process >= model.n))
    throw usageError(`--process ${named}: ${range('process', first, first + model.n - 1)}`);
  const processes = process === undefined ? [...execution.inputs.keys()] : [process];
  assertReadable(model, processes.length);
  const measuring = { doing: 'computed', unit: 'rounds', total: model.rounds };
  const known = await perform(context, measuring, knownInputs(model, execution));
  const views = () => lazily(processes, (p) => processView(model, execution, known, p));
  const task = { doing: 'written', unit: 'processes', total: processes.length };
  const words = (view: ProcessView): string =>
    (view.process > processes[0]! ? '\n' : '') + renderProcessView(view, first);
  return {
    outcome: 'holds',
    text: () => ({ task, pieces: lazily(views(), words) }),
    documents: { json: () => ({ task, pieces: jsonPieces({ model }, 'processes', views()) }) },
  };
}

/** The most names of processes that views may have: of a thousand processes, two rounds. */
const MOST_NAMES = 4_000_000;

/** A process hears, misses and knows others in every round. */
function assertReadable({ n, rounds }: Model, processes: number): void {
  const names = 2 * n * rounds * processes;
  const most = grouped(MOST_NAMES);
  if (names > MOST_NAMES)
    throw new Refusal({
      code: 'view.too-large',
      at: undefined,
      message: `the views would name ${groupedCount(names, 'process')}: at most ${most}`,
      hint: '--process p0 shows what one process sees',
    });
}

/** The results one by one, when they are asked for: together they may not fit into memory. */
function* lazily<T, R>(items: Iterable<T>, result: (item: T) => R): Generator<R> {
  for (const item of items) yield result(item);
}
