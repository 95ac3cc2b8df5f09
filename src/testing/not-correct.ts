import { explainExecutionFault } from '../lower-bound/chain/explain-execution.js';
import { formatExecution } from '../lower-bound/chain/notation.js';
import type { Refutation, Refuted } from '../lower-bound/refute/refutation.js';
import type { Replay, Replayed } from '../lower-bound/refute/replay.js';
import { renderDiagnostic } from '../present/diagnostic.js';
import { type Repetition, repetitionOf } from '../present/refute/again.js';
import { renderDecisions } from '../present/refute/decisions.js';
import { faultDiagnostic } from '../present/refute/fault.js';
import { renderJudgement } from '../present/refute/judgement.js';
import { PLAIN } from '../present/style.js';

/** An algorithm that is not correct, or that cannot be judged; the message shows why. */
export class NotCorrect extends Error {
  override readonly name = 'NotCorrect';
  /** The simplest execution in which it fails or throws, as in "0111 p0@1:p1". */
  declare readonly counterexample?: string;
  /** The picture of a counterexample and its decisions, as text. */
  declare readonly picture?: string;
  /** The command, or else the options of `expectCorrect`, that run this execution again. */
  declare readonly again?: string;
  /** All that was found, as `refute` returns it. */
  declare readonly refutation: Refutation;

  constructor(
    message: string,
    refutation: Refutation,
    details: Pick<NotCorrect, 'counterexample' | 'picture' | 'again'> = {},
  ) {
    super(message);
    // Runners print every enumerable field, which would bury the message.
    for (const [key, value] of Object.entries({ refutation, ...details }))
      Object.defineProperty(this, key, { value });
  }
}

/** The error for a result that is not the expected one. */
export function errorFor(result: Refutation | Replay, again: (it: Repetition) => string): Error {
  const repeating = (it: Repetition) => ({
    counterexample: formatExecution(it.execution),
    again: again(it),
  });
  switch (result.kind) {
    case 'no-model':
      return new NotCorrect(
        `${result.fault.path.join('.')} cannot be ${result.fault.found}`,
        result,
      );
    case 'no-execution':
      return new RangeError(explainExecutionFault(result.fault, result.model).message);
    case 'too-slow':
      return new NotCorrect(`the method 'proof' cannot judge it: ${result.because}`, result);
    case 'faulty': {
      const { fault } = result;
      const diagnostic = faultDiagnostic(fault, process.cwd(), again);
      const isThrown = fault.code === 'algorithm.threw' && fault.model !== undefined;
      const details = isThrown ? repeating({ ...fault, model: fault.model! }) : {};
      return new NotCorrect(renderDiagnostic(diagnostic, undefined, PLAIN), result, details);
    }
    case 'replayed':
      return errorFor(asRefuted(result), again);
    case 'refuted': {
      const { counterexample } = result.shrunk;
      const picture = renderDecisions(counterexample, result, counterexample.violation, PLAIN);
      const remark = (it: Refuted) => `Again: ${again(repetitionOf(it))}`;
      const message = renderJudgement(result, PLAIN, { remark });
      return new NotCorrect(message, result, { ...repeating(repetitionOf(result)), picture });
    }
    default:
      return new NotCorrect(renderJudgement(result, PLAIN), result);
  }
}

/** One given execution is a search of one. */
function asRefuted({ outcome, violations, trace: _, trials: __, ...judged }: Replayed): Refuted {
  const counterexample = { ...outcome, violation: violations[0]! };
  const coverage = { kind: 'each', executions: 1, because: 'one execution was given' } as const;
  return {
    ...judged,
    kind: 'refuted',
    found: { method: 'exhaustive', coverage, executions: undefined },
    runs: 1,
    counterexample,
    shrunk: { counterexample, runs: 0, minimal: false },
    smallest: 'not-asked',
  };
}
