import type { Execution } from '../kernel/model/execution.js';
import type { Step } from '../lower-bound/chain/chain.js';
import { inNames } from '../lower-bound/chain/name.js';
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

/**
 * Loads the chain from a page's embedded JSON, its subject. A generated chain is rebuilt from its
 * model and strategy, and a user-written one is parsed.
 */
export function embeddedChain(subject: ChainSubject): IndexedChain {
  return subject.kind === 'generated'
    ? indexChain(inNames(STRATEGIES[subject.strategy](subject.model), subject.names ?? {}))
    : indexSteps(subject.model, BigInt(subject.from), stepsOf(subject));
}

/** Checks a page's chain with the kernel. */
export function checkEmbedded(subject: ChainSubject): Generator<CheckProgress> {
  return subject.kind === 'generated'
    ? checkChain(STRATEGIES[subject.strategy](subject.model))
    : checkSteps(subject.model, stepsOf(subject), BigInt(subject.executions.length - 1));
}

/** Why a page's chain is rejected, or undefined if it is not. */
export function rejectionOf(subject: ChainSubject): PageRejection | undefined {
  return subject.kind === 'given' && subject.verdict.kind === 'rejected'
    ? subject.verdict
    : undefined;
}

/** The algorithm that fails on a page's chain, if there is one. */
export function refutedIn(subject: ChainSubject): RefutedAlgorithm | undefined {
  return subject.kind === 'generated' ? subject.algorithm : undefined;
}

/** Parses an execution that sameview itself embedded, so it is expected to be valid. */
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
