import type { Execution } from '../../../kernel/model/execution.js';
import { formatExecution } from '../../../model/notation/notation.js';
import type { KeptStep } from '../../../proof/check/kept-steps.js';
import { ProofLevel } from '../../../proof/levels/level.js';
import { contradictionAt } from '../../../proof/levels/level-words.js';
import { nounOf } from '../../../proof/verdict/goal.js';
import { proofStatus } from '../../../report/chain/status.js';
import { fileStatements } from '../../../report/figure-content/statement-rows.js';
import {
  isGeneratedComment,
  isStaleLabel,
  ownNamesOf,
} from '../../../report/figure-content/step-titles.js';
import type { DrawnStatements } from '../../../report/figure-content/table/statements-picture.js';
import type { Chain } from '../../../similarity/chain/chain.js';
import { once } from '../../../support/collections/lazy.js';
import { runToEnd } from '../../../support/work.js';
import { type DescribedChain, describedChain } from '../../chain/described-chain.js';
import type { Context } from '../../framework/host/context.js';
import { hasLevels } from '../figures/levels.js';
import type { DrawRequest } from '../request.js';
import { namesIn } from '../style.js';
import { selectFrom } from './computed-chain.js';
import type { Annotations, ComputedSubject, FaultySubject, OpenProof } from './subject.js';
import { withLevels } from './with-levels.js';

/**
 * Reads a whole file for `--levels` or `--outline`, and fills its gaps.
 * @throws CommandError if the file cannot be read
 */
export async function readStructure(
  context: Context,
  proof: OpenProof,
  request: DrawRequest,
): Promise<ComputedSubject | FaultySubject> {
  const described = await describedChain(context, proof, proof.options);
  if (!('chain' in described)) {
    return { kind: 'faulty', file: proof.file, ...described };
  }

  const { first } = described;
  const { chain, annotations } = annotatedChain(described, request);
  const hasContradiction = contradictionAt(new ProofLevel(chain), {}) !== undefined;

  // Lemmas have levels and name every witness, while a chain's levels must first be recognised.
  const hasLemmas = proof.kind === 'lemmas';
  return selectFrom(context, request, {
    chain: hasLemmas ? chain : await withLevels(context, chain),
    first,
    isGenerated: false,
    annotations: hasLemmas ? { ...annotations, hasOwnWitness: () => true } : annotations,
    status: proofStatus(described, { hasContradiction, noun: nounOf(proof.options) }),
  });
}

/** Returns a file's chain with its author's names, and what else the file says about it. */
export function annotatedChain(
  described: Omit<DescribedChain, 'verdict'>,
  request: DrawRequest,
): { readonly chain: Chain; readonly annotations: Annotations } {
  const { chain, status, first, definitions } = described;
  const names = namesIn({ model: chain.model, first }, request);
  const labelled = described.steps.filter(({ label }) => !isStaleLabel(label, names, first));
  // A selected link is found in the levels, since statements do not number their links.
  const mayShowStatements = request.selection === undefined && hasLevels(chain.model);

  return {
    chain: { ...chain, ownNames: ownNamesOf(labelled) },
    annotations: {
      isSketch: status === 'sketch',
      ownLabels: ownLabelsOf(labelled),
      definitions,
      hasOwnWitness: ownWitnessTest(described.steps),
      statements: mayShowStatements ? statementsOf(described) : undefined,
    },
  };
}

/** Maps each execution's notation to the first label that the author gave it. */
function ownLabelsOf(steps: readonly KeptStep[]): ReadonlyMap<string, string> {
  const labels = new Map<string, string>();
  for (const { execution, label } of steps.toReversed()) {
    if (label?.trim() && !isGeneratedComment(label)) {
      labels.set(formatExecution(execution), label.trim());
    }
  }
  return labels;
}

/** Returns a test for whether the author named the witness of the link to an execution. */
function ownWitnessTest(steps: readonly KeptStep[]): (execution: Execution) => boolean {
  const witnessed = once(() => {
    const withWitness = steps.filter(({ witness }) => witness !== undefined);
    return new Set(withWitness.map(({ execution }) => formatExecution(execution)));
  });
  return (execution) => witnessed().has(formatExecution(execution));
}

function statementsOf(described: Omit<DescribedChain, 'verdict'>): DrawnStatements | undefined {
  const { chain, status, statements, gaps = [], first = 0 } = described;
  const whole = new ProofLevel(chain);
  const gapPositions = gaps.map(({ at }) => at);
  const stated = runToEnd(
    fileStatements(statements?.file, [whole.first, whole.last], gapPositions),
  );
  return stated && { ...stated, status, first };
}
