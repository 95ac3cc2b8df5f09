import { expect } from 'vitest';
import { Checker } from '../../../src/kernel/chain/checker.js';
import type { Claim, Verdict } from '../../../src/kernel/chain/verdict.js';
import type { Model } from '../../../src/kernel/model/model.js';
import { type Chain, Walk } from '../../../src/similarity/chain/chain.js';
import type { Judgement, Step } from '../../oracle/judge.js';

/** What the kernel says of a whole chain. */
export function check(model: Model, steps: Iterable<Step>, claim?: Claim): Verdict {
  const checker = new Checker(model, claim);
  for (const { execution, witness } of steps) if (checker.push(execution, witness)) break;
  return checker.verdict();
}

/** Some links of a chain that is too long to walk must hold. */
export function expectLinksFrom(chain: Chain, from: bigint, links: number): void {
  const walk = new Walk(chain, from);
  const steps: Step[] = [{ ...walk.current, witness: undefined }];
  while (steps.length <= links) steps.push(walk.next()!);
  expect(check(chain.model, steps, 'similar')).toMatchObject({ kind: 'accepted', links });
}

/** The verdict in the oracle's words: `execution.round-range crashes/0/round`. */
function inWords(verdict: Verdict): Judgement {
  if (verdict.kind === 'accepted')
    return { kind: 'accepted', claim: verdict.claim, links: verdict.links };
  const { index, fault } = verdict;
  return { kind: 'rejected', index, faults: [`${fault.code} ${fault.path.join('/')}`] };
}

/**
 * Does the verdict say what is true: accepted as that claim, or rejected at that place for one of
 * the reasons there?
 */
export function isTrue(verdict: Verdict, truth: Judgement): boolean {
  const said = inWords(verdict);
  if (said.kind === 'accepted' || truth.kind === 'accepted')
    return JSON.stringify(said) === JSON.stringify(truth);
  return said.index === truth.index && said.faults.every((fault) => truth.faults.includes(fault));
}
