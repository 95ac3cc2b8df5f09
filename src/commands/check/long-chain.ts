import { isPlainConsensus } from '../../model/problem/question.js';
import { textbookProof } from '../../proof/lemmas/textbook.js';
import type { Answer } from '../../report/answer.js';
import { GENERATED } from '../../report/chain/check-answer.js';
import { bytesOf } from '../../support/input/bytes.js';
import { abbreviated } from '../../support/text/count.js';
import { type GeneratorOptions, hasProofWithLemmas } from '../chain/generated-chain.js';
import type { Context } from '../framework/host/context.js';
import { openFile } from '../framework/input/input.js';
import { modelOf } from '../model/model-of.js';
import type { CheckOptions } from './options.js';
import { check as checkProofFile } from './proof-file.js';

/**
 * For a generated chain that is too long to wait for, checks the proof with lemmas that describes
 * it. If there is none, or an option asks for the chain itself, this only says what to expect.
 */
export async function checkInstead(
  context: Context,
  links: bigint,
  options: CheckOptions & GeneratorOptions,
): Promise<Answer | undefined> {
  const { shard, result, jobs, first, question } = options;
  const length = `this ${shard ? 'shard' : 'chain'} has ${abbreviated(links)} links`;
  if (hasProofWithLemmas(options) && (shard ?? result ?? jobs ?? first) === undefined) {
    await context.note(`note: ${length}, so its proof with lemmas is checked instead\n`);
    const file = await openFile(context, GENERATED, [bytesOf(textbookProof(modelOf(options)))]);
    // These two can only repeat the defaults here, and a proof does not take them.
    return checkProofFile(file, { ...options, failures: undefined, values: undefined }, context);
  }
  const remedy = isPlainConsensus(question.problem)
    ? 'to share the work among K machines, give each "--shard I/K --result FILE", and then run ' +
      '"sameview merge FILES"'
    : 'use fewer processes or rounds, because only a chain for consensus can be split into shards';
  await context.note(`note: ${length}, so checking it takes long\n  hint: ${remedy}\n`);
  return undefined;
}
