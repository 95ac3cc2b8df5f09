import { basename } from 'node:path';
import { platform } from '#platform';
import { assertModule } from '../../explorer/algorithm/assert.js';
import { type AlgorithmSubject, MOST_EXPLORED } from '../../explorer/algorithm/place.js';
import { explorerPage } from '../../explorer/html.js';
import { generatedChainSubject } from '../../explorer/subject/generated-chain.js';
import { diagnosticOf } from '../../input/diagnostic.js';
import { moduleGraph } from '../../isolation/load/module-graph.js';
import { isExternal } from '../../isolation/load/modules.js';
import { readReference } from '../../isolation/load/reference.js';
import type { Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { formatExecution } from '../../lower-bound/chain/notation.js';
import { isByzantine, isCleanCrash } from '../../lower-bound/failures/adversary.js';
import { executionFault } from '../../lower-bound/failures/execution-fault.js';
import { bundled } from '../../refute/bundled/bundled.js';
import type { Refuted } from '../../refute/refutation.js';
import { ordinaryExecution } from '../../refute/search/overview.js';
import { visible } from '../../text/escape.js';
import { quote } from '../../text/json.js';
import { judge, refusedAlgorithm } from '../algorithm/judgement.js';
import { CommandError, usageError } from '../framework/command-error.js';
import type { Context } from '../framework/context.js';
import { settingFrom } from '../options/algorithm.js';
import { parseArgument } from '../options/execution.js';
import type { AlgorithmModelOptions } from '../options/model.js';
import type { SubjectOptions } from './options.js';

type Options = Omit<SubjectOptions, 'failures'> & AlgorithmModelOptions;

/** The number of executions along the chain in which the algorithm runs. */
const SAMPLES = 160;

/**
 * The page that runs an algorithm. It includes the chain if the chain refutes the algorithm.
 * @throws CommandError
 */
export async function algorithmPage(
  context: Context,
  reference: string,
  options: Options,
): Promise<string> {
  if (isExternal(reference))
    throw usageError(
      'a web page can only run algorithms written in JavaScript or TypeScript',
      'use "sameview refute" to find a counterexample, and "sameview run --trace" to inspect it',
    );
  if ((options.strategy ?? 'textbook') !== 'textbook')
    throw usageError(
      '--strategy cannot be combined with --algorithm',
      'remove --strategy, because algorithms always run along the textbook chain',
    );
  const {
    model,
    execution,
    coin = options.coin,
    refuted,
  } = await firstLook(context, reference, options);
  const chain = refuted && generatedChainSubject(model, 'textbook', refuted);
  const start = formatExecution(
    options.run === undefined ? execution : executionIn(model, options.run),
  );
  const assets = await context.pageAssets();
  const code = tooLarge(model) ?? codeOf(reference, context.files.directory);
  if (code instanceof CommandError) {
    if (chain === undefined) throw code;
    await context.note(`The page shows only the chain, because ${visible(code.message)}.\n`);
    return explorerPage(chain, assets);
  }
  const { timeout } = options;
  const demands = settingFrom(options);
  const data: AlgorithmSubject = {
    reference,
    ...code,
    model,
    demands,
    start,
    coin,
    timeout,
  };
  const front = { script: assets.algorithm, worker: assets.algorithmWorker, data };
  return explorerPage(chain, assets, front);
}

/** Finds the model and an initial execution. Any longer search is left to the reader. */
async function firstLook(
  context: Context,
  reference: string,
  options: Options,
): Promise<
  Pick<Refuted, 'model' | 'coin'> & { readonly execution: Execution; readonly refuted?: Refuted }
> {
  const asked = settingFrom(options);
  const isConsensus =
    !asked.properties && (asked.agreement ?? 1) === 1 && (asked.values ?? 2) === 2;
  const hasChain = isConsensus && !isByzantine(options) && !isCleanCrash(options);
  const method = hasChain
    ? ({ kind: 'proof', samples: SAMPLES } as const)
    : ({ kind: 'random', limit: 20 } as const);
  const found = await judge(
    context,
    reference,
    { n: options.processes, ...asked, method },
    options,
  );
  if (found.kind === 'refuted')
    return {
      ...found,
      execution: found.shrunk.counterexample.execution,
      ...(hasChain && { refuted: found }),
    };
  if (found.kind !== 'faulty')
    return { model: found.model, execution: ordinaryExecution(found.model) };
  const { fault } = found;
  if (fault.code === 'algorithm.threw' && fault.model) return { ...fault, model: fault.model };
  throw refusedAlgorithm(context, reference, found, options);
}

function executionIn(model: Model, text: string): Execution {
  const { execution, errorAt } = parseArgument(text, 'the execution', 0, isByzantine(model));
  const fault = executionFault(model, execution);
  if (fault) throw errorAt(fault, model);
  return execution;
}

function tooLarge(model: Model): CommandError | undefined {
  const { n, rounds } = MOST_EXPLORED;
  if (model.n <= n && model.rounds <= rounds) return undefined;
  const message = `a page can run an algorithm with at most ${n} processes and ${rounds} rounds`;
  return new CommandError(
    diagnosticOf(
      'picture.too-large',
      undefined,
      message,
      'use "sameview run --trace" for larger executions',
    ),
  );
}

function codeOf(reference: string, directory: string) {
  if (bundled.has(reference)) return { modules: [], exported: undefined };
  const { path, name } = readReference(reference, directory);
  const { modules, missing } = moduleGraph(platform, path, directory);
  const errorAt = (file: string, what: string) => {
    const message = `${basename(file)} ${what}, so it cannot run in a page`;
    return new CommandError(
      diagnosticOf(
        'algorithm.unloadable',
        undefined,
        message,
        'use "sameview run --trace" to run it in Node',
      ),
      path,
    );
  };
  // Packages often import optional modules, so their missing imports are ignored.
  const needed = missing.find(
    ({ name, from }) => !assertModule(name) && !from.includes('node_modules'),
  );
  if (needed) return errorAt(needed.from, `imports ${quote(needed.name)}`);
  const waiting = modules.find(({ code }) => !isFunctionBody(code));
  if (waiting) return errorAt(waiting.file, 'uses import.meta or top-level await');
  return { modules: modules.map((it) => ({ ...it, file: basename(it.file) })), exported: name };
}

/** Compiles the code without running it. */
function isFunctionBody(code: string): boolean {
  try {
    return Boolean(new Function(code));
  } catch {
    return false;
  }
}
