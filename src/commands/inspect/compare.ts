import { areForcedApart } from '../../kernel/chain/problem.js';
import { type Similarity, similarity } from '../../kernel/chain/similarity.js';
import type { Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { Connector } from '../../similarity/connect/connector.js';
import type { Separation } from '../../similarity/connect/critical-round.js';
import { whyNoProof } from '../../similarity/generate/provable.js';
import { type QuestionOptions, withRequiredProblem } from '../model/question.js';
import { type InspectedExecutions, type InspectOptions, processIn } from './executions.js';

/** How two executions are related. */
export interface Relations {
  /** The executions' model, with the problem that was asked about. */
  readonly model: Model;
  readonly pair: readonly [Execution, Execution];
  readonly compared: Extract<Similarity, { readonly kind: 'compared' }>;
  /** The process that was asked about, counted from 0. */
  readonly process: number | undefined;
  /** Whether α ~p β for that process, or else for some process. */
  readonly similar: boolean;
  /** Whether α ≈ β. It is undefined if only a search could tell, or if it depends on f. */
  readonly connected: boolean | undefined;
  /** Why no chain connects them in this model, if the critical round shows that. */
  readonly separation: Separation | undefined;
}

export interface CompareOptions extends InspectOptions, QuestionOptions {
  readonly process?: number | undefined;
}

/** Answers ~ and ≈ for two executions. @throws CommandError */
export function relationsOf(inspected: InspectedExecutions, options: CompareOptions): Relations {
  const model = withRequiredProblem(inspected.model, options);
  const pair = inspected.executions.map((it) => it.execution) as [Execution, Execution];
  const compared = similarity(model, ...pair);
  if (compared.kind === 'invalid')
    throw new Error(`an execution was accepted: ${compared.fault.code}`);
  const { witnesses } = compared;
  const process = options.process === undefined ? undefined : processIn(inspected, options.process);
  const connection = witnesses.length > 0 ? undefined : new Connector(model).construct(...pair);
  const isConnected = connection === undefined || connection.kind === 'connected';
  const wouldProveBound = areForcedApart(model, ...pair) || areForcedApart(model, pair[1], pair[0]);
  const isSeparate = connection?.kind === 'separate' || (wouldProveBound && whyNoProof(model));
  return {
    model,
    pair,
    compared,
    process,
    similar: witnesses.some((it) => it === (process ?? it)),
    // An inferred f is only the smallest possible one, so "no chain" would answer another question.
    connected: isConnected || (isSeparate && !inspected.isInferred ? false : undefined),
    separation: connection?.kind === 'separate' ? connection.reason : undefined,
  };
}
