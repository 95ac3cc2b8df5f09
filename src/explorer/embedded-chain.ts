import type { Execution } from '../kernel/model/execution.js';
import { parseExecution } from '../model/notation/notation.js';
import { expand } from '../proof/lemmas/expand.js';
import { groupSteps } from '../proof/levels/group-steps.js';
import type { Chain } from '../similarity/chain/chain.js';
import { changesBetween } from '../similarity/chain/changes-between.js';
import { type Derivation, lemmaOf } from '../similarity/chain/derivation.js';
import { named } from '../similarity/chain/step-action.js';
import { crashPathsIn } from '../similarity/connect/crash-path.js';
import { STRATEGIES } from '../similarity/generate/strategy.js';
import { ordinal } from '../support/text/count.js';
import { type IndexedChain, indexChain } from './indexed-chain.js';
import { positionText } from './position.js';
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
  return indexChain(chainOf(subject), BigInt(subject.kind === 'given' ? subject.from : 0));
}

/** The chain that a subject describes. */
export function chainOf(subject: ChainSubject): Chain {
  const { model } = subject;
  if (subject.kind === 'generated') return STRATEGIES[subject.strategy](model);
  if (subject.lemmas === undefined) return writtenChain(subject);
  const cases = subject.lemmas.cases.map((it) => ({ ...it, links: BigInt(it.links) }));
  return expand(subject.lemmas.proof, { model, cases });
}

/** Why a page's chain is rejected, or undefined if it is not. */
export function rejectionOf(subject: ChainSubject): PageRejection | undefined {
  return subject.kind === 'given' && subject.verdict.kind === 'rejected'
    ? subject.verdict
    : undefined;
}

/**
 * How a screen refers to the execution at a position, as in `execution 6`. The error for an invalid
 * execution counts from 1 instead, as in `the 8th execution`, so its screen does the same.
 */
export function executionTitle(subject: ChainSubject, index: bigint): string {
  return rejectionOf(subject)?.code.startsWith('execution.')
    ? `${ordinal(Number(index) + 1)} execution`
    : `execution ${positionText(index)}`;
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

function writtenChain({ model, executions, witnesses, gaps, ownNames }: GivenChain): Chain {
  const all = executions.map(embeddedExecution);
  const [paths, gapEnds] = [crashPathsIn(model), new Set(gaps)];
  const steps = all.slice(1).map((execution, i): Derivation => {
    if (gapEnds.has(i + 1))
      return lemmaOf(
        named(() => ''),
        paths!.between(all[i]!, execution),
      );
    // A file may name no witness, or a process that does not exist. A `Step` need not have one.
    const witness = (witnesses[i + 1] ?? undefined) as number;
    return { kind: 'link', changes: changesBetween(all[i]!, execution), witness };
  });
  const derivation = groupSteps(all[0]!, steps);
  return { model, start: all[0]!, derivation, name: () => '', spelling: paths?.spelling, ownNames };
}
