// Finds an execution in which FloodSet fails if it stops after f rounds.
import { formatExecution } from 'sameview/chain';
import { bundled, explainViolation, refute } from 'sameview/refute';

// You can pass your own algorithm instead of a bundled one.
const result = refute(bundled.get('floodset'), { n: 3, f: 1, rounds: 1 });
console.log(result.kind);
if (result.kind === 'refuted') {
  const { counterexample } = result.shrunk;
  console.log(`${formatExecution(counterexample.execution)}: ${explainViolation(counterexample)}`);
}
