import { writtenInputCount } from '../../proof/read/execution.js';
import type { Content } from '../../report/answer.js';
import { length } from '../../similarity/chain/derivation.js';
import { groupedCount } from '../../support/text/count.js';
import { betweenChain } from '../chain/between-chain.js';
import { chainText } from '../chain/chain-text.js';
import { usageError } from '../framework/command-error.js';
import type { Context } from '../framework/host/context.js';
import { perform } from '../framework/host/perform.js';
import { modelOf, type OrByzantine } from '../model/model-of.js';
import { withRequiredProblem } from '../model/question.js';
import { formatOf } from '../options/specs/output.js';
import { FORMATS, type GenerateOptions } from './options.js';

/**
 * The output of `generate --between`.
 * @param strategy the strategy that the user chose, if any
 */
export async function betweenText(
  context: Context,
  { failures, ...others }: OrByzantine<GenerateOptions>,
  strategy: GenerateOptions['strategy'] | undefined,
): Promise<Content> {
  if (failures === 'lying') throw usageError('--between does not support Byzantine failures');
  const options = { ...others, failures };
  const format = formatOf(FORMATS, options);
  if (format === 'coq' || format === 'proof' || format === 'proof-json')
    throw usageError(`--between cannot write the format ${format}`, 'use chain, json or ndjson');
  const model = withRequiredProblem(modelOf(options), options);
  const work = betweenChain(model, options.between!, { strategy, first: options.first });
  const { chain, isShortest } = await perform(context, { doing: 'searching' }, work);
  if (!isShortest) {
    const links = groupedCount(length(chain.derivation), 'link');
    await context.note(
      `note: the textbook's construction gives ${links}, which may not be the shortest chain\n`,
    );
  }
  return chainText(chain, { ...options, format });
}

/** Replaces the default n with the number of inputs, if one of the two executions has them. */
export function withWrittenProcesses(
  options: OrByzantine<GenerateOptions>,
): OrByzantine<GenerateOptions> {
  const { between = [], faulty: f, rounds = f } = options;
  const counts = between.map((text) => writtenInputCount(text, { f, rounds }));
  return {
    ...options,
    processes: counts.find((count) => count !== undefined) ?? options.processes,
  };
}
