import type { Model } from '../../kernel/model/model.js';
import { isPlainConsensus } from '../../model/problem/question.js';
import { type Corollary, corollaryFor } from '../../proof/lemmas/corollary.js';
import { readProof } from '../../proof/lemmas/format/read.js';
import { claimOf } from '../../proof/requirements/requirements.js';
import { type CheckAnswer, withWarnings } from '../../report/answer.js';
import { faultAnswer, GENERATED, provenAnswer } from '../../report/chain/check-answer.js';
import { abbreviated } from '../../support/text/count.js';
import { type GeneratorOptions, hasProofWithLemmas } from '../chain/generated-chain.js';
import type { Context } from '../framework/host/context.js';
import { checkProof } from '../proof/check-proof.js';
import { lateDeadlineWarnings } from './late-deadline.js';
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
): Promise<CheckAnswer | undefined> {
  const { shard, result, jobs, question, strategy = 'textbook' } = options;
  const length = `this ${shard ? 'shard' : 'chain'} has ${abbreviated(links)} links`;
  const wantsLinks = strategy !== 'textbook' || (shard ?? result ?? jobs) !== undefined;
  const corollary = wantsLinks ? undefined : corollaryFor(model);
  if (corollary) {
    const lines = [
      options.size === undefined
        ? `note: ${length}, so its proof with lemmas is checked instead`
        : 'note: if a chain in this range is long, its proof with lemmas is checked instead',
      ...corollary.reasons,
      'hint: to check it link by link, pass --jobs with a number of threads',
    ];
    await context.note(`${lines.join('\n  ')}\n`);
    return checkCorollary(context, corollary, options);
  }
  if (links <= TOO_MANY_LINKS) return undefined;
  const remedy = isPlainConsensus(question.problem)
    ? 'to share the work among K machines, give each "--shard I/K --result FILE", and then run ' +
      '"sameview merge FILES"'
    : 'use fewer processes or rounds, because only a chain for consensus can be split into shards';
  await context.note(`note: ${length}, so checking it takes long\n  hint: ${remedy}\n`);
  return undefined;
}

async function checkCorollary(
  context: Context,
  { proof, crashModel, transfer }: Corollary,
  options: CheckOptions & GeneratorOptions,
): Promise<CheckAnswer> {
  const { claim = 'bound', question, first, why } = options;
  const read = await readProof(proof);
  if (read.kind === 'invalid') throw new Error('a generated proof cannot be read');
  const result = await checkProof(context, read, crashModel);
  if (result.kind === 'rejected') throw new Error('a generated proof was rejected');
  if (result.kind !== 'accepted')
    return faultAnswer({ kind: 'incomplete', file: GENERATED, diagnostic: result.diagnostic });
  const { cases, ...chain } = transfer(result.verdict);
  if (claimOf(chain.model, chain.start, chain.end) !== 'bound')
    throw new Error('a generated proof does not prove the bound');
  // A chain that can also be checked link by link gets the same answer either way. A longer one
  // gets the answer of its `.proof` file, if it has one.
  const asProof = hasProofWithLemmas(options) ? result.verdict : { ...chain, cases };
  const proven = chain.links > TOO_MANY_LINKS ? asProof : chain;
  const answer = provenAnswer(GENERATED, { ...proven, claim, question }, first, why);
  return withWarnings(answer, lateDeadlineWarnings(GENERATED, chain.model));
}
