import type { Execution } from '../kernel/model/execution.js';
import type { Step } from '../lower-bound/chain/chain.js';
import { parseExecution } from '../lower-bound/chain/notation.js';
import { STRATEGIES } from '../lower-bound/chain/strategy.js';
import { type CheckProgress, checkChain, checkSteps } from './chain-check.js';
import { type IndexedChain, indexChain, indexSteps } from './indexed-chain.js';
import type {
  ChainSubject,
  GivenChain,
  PageRejection,
  RefutedAlgorithm,
} from './subject/subject.js';

/** The chain of a page, which holds it as plain JSON. */
export function embeddedChain(subject: ChainSubject): IndexedChain {
  return subject.kind === 'generated'
    ? indexChain(STRATEGIES[subject.strategy](subject.model))
    : indexSteps(subject.model, BigInt(subject.from), stepsOf(subject));
}

/** Lets the kernel check the chain of a page. */
export function checkEmbedded(subject: ChainSubject): Generator<CheckProgress> {
  return subject.kind === 'generated'
    ? checkChain(STRATEGIES[subject.strategy](subject.model))
    : checkSteps(subject.model, stepsOf(subject), BigInt(subject.executions.length - 1));
}

/** Why the chain of a page is rejected, if it is. */
export function rejectionOf(subject: ChainSubject): PageRejection | undefined {
  return subject.kind === 'given' && subject.verdict.kind === 'rejected'
    ? subject.verdict
    : undefined;
}

/** The algorithm that fails on the chain of a page, if there is one. */
export function refutedIn(subject: ChainSubject): RefutedAlgorithm | undefined {
  return subject.kind === 'generated' ? subject.algorithm : undefined;
}

/** Reads an execution that we wrote ourselves. */
export function embeddedExecution(notation: string): Execution {
  const result = parseExecution(notation);
  if (result.kind === 'invalid') throw new Error(`not an execution, but on the page: ${notation}`);
  return result.execution;
}

function stepsOf({ executions, witnesses }: GivenChain): readonly Step[] {
  return executions.map((notation, i) => ({
    execution: embeddedExecution(notation),
    witness: witnesses[i] ?? undefined,
  }));
}
