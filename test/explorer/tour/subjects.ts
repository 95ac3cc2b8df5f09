import { embeddedChain } from '../../../src/explorer/embedded-chain.js';
import { givenChainSubject } from '../../../src/explorer/subject/given-chain.js';
import type { ChainSubject } from '../../../src/explorer/subject/subject.js';
import { withPlan } from '../../../src/explorer/tour/embedded-plan.js';
import { tourOf } from '../../../src/explorer/tour/tour.js';
import type { Model } from '../../../src/kernel/index.js';
import type { Strategy } from '../../../src/similarity/generate/strategy.js';
import { openInput } from '../../../src/support/input/input.js';
import { DEFAULT_NAMES } from '../../../src/support/text/names.js';
import { runToEnd } from '../../../src/support/work.js';

export function generated(model: Model, strategy: Strategy = 'textbook'): ChainSubject {
  return {
    kind: 'generated',
    strategy,
    model,
    theorem: 'T',
    algorithm: undefined,
    graph: undefined,
  };
}

/** The subject of a file, as it is after the way through the page's JSON. */
export async function written(text: string): Promise<ChainSubject> {
  const result = await givenChainSubject(await openInput(text), 'a.chain');
  if (result.kind === 'invalid' || result.subject.kind !== 'given') throw new Error('no chain');
  return JSON.parse(JSON.stringify(result.subject));
}

export const stopsOf = (subject: ChainSubject) =>
  tourOf(runToEnd(withPlan(subject)), embeddedChain(subject).whole, subject.names ?? DEFAULT_NAMES);
