import type { Model } from '../../kernel/model/model.js';
import { isPlainConsensus } from '../../model/problem/question.js';
import { readProof } from '../../proof/lemmas/format/read.js';
import { textbookProof } from '../../proof/lemmas/textbook.js';
import type { Answer } from '../../report/answer.js';
import { faultAnswer, GENERATED, provenAnswer } from '../../report/chain/check-answer.js';
import { bytesOf } from '../../support/input/bytes.js';
import { abbreviated } from '../../support/text/count.js';
import { type GeneratorOptions, hasProofWithLemmas } from '../chain/generated-chain.js';
import type { Context } from '../framework/host/context.js';
import { openFile } from '../framework/input/input.js';
import { modelOf } from '../model/model-of.js';
import { checkProof } from '../proof/check-proof.js';
import type { CheckOptions } from './options.js';

/** A chain with more links than this takes from minutes to years to check link by link. */
const TOO_MANY_LINKS = 10n ** 9n;

/**
 * For a generated chain that is too long to wait for, checks the proof with lemmas that describes
 * it. If there is none, or an option asks for the chain itself, this only says what to expect.
 */
export async function checkInstead(
  context: Context,
  model: Model,
  links: bigint,
  options: CheckOptions & GeneratorOptions,
): Promise<Answer | undefined> {
  const { shard, result, jobs, question } = options;
  const length = `this ${shard ? 'shard' : 'chain'} has ${abbreviated(links)} links`;
  if (hasProofWithLemmas(options) && (shard ?? result ?? jobs) === undefined) {
    await context.note(
      `note: ${length}, so its proof with lemmas is checked instead\n` +
        '  hint: to check it link by link, pass --jobs with a number of threads\n',
    );
    return checkLemmas(context, model, options);
  }
  if (links <= TOO_MANY_LINKS) return undefined;
  const remedy = isPlainConsensus(question.problem)
    ? 'to share the work among K machines, give each "--shard I/K --result FILE", and then run ' +
      '"sameview merge FILES"'
    : 'use fewer processes or rounds, because only a chain for consensus can be split into shards';
  await context.note(`note: ${length}, so checking it takes long\n  hint: ${remedy}\n`);
  return undefined;
}

/** `model` is the chain's model, which may have a stronger validity than the proof needs. */
async function checkLemmas(
  context: Context,
  model: Model,
  options: CheckOptions & GeneratorOptions,
): Promise<Answer> {
  const { claim, question, first, why } = options;
  const textbookModel = modelOf(options);
  const { input } = await openFile(context, GENERATED, [bytesOf(textbookProof(textbookModel))]);
  const read = await readProof(input);
  if (read.kind === 'invalid') throw new Error('a generated proof cannot be read');
  const result = await checkProof(context, GENERATED, read, textbookModel, claim);
  if (result.kind !== 'accepted') return faultAnswer(result);
  const { cases: _, ...chain } = result.verdict;
  // A chain that can also be checked link by link gets the same answer either way.
  const proven = chain.links > TOO_MANY_LINKS ? result.verdict : { ...chain, model };
  return provenAnswer(GENERATED, { ...proven, question }, first, why);
}
