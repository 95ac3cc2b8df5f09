import type { Diagnostic } from '../../input/diagnostic.js';
import { diagnose } from '../../lower-bound/refute/diagnose.js';
import type { AlgorithmFault } from '../../lower-bound/refute/fault.js';
import type { Repetition } from './again.js';

/** Why an algorithm cannot be judged. An exception has its stack, and the line that repeats it. */
export function faultDiagnostic(
  fault: AlgorithmFault,
  directory: string,
  again: (repetition: Repetition) => string,
): Diagnostic {
  if (fault.code !== 'algorithm.threw' || fault.model === undefined) return diagnose(fault);
  const { execution, model, coin, stack = [] } = fault;
  const frames = stack.map((it) => `    at ${it.replace(`${directory}/`, '')}\n`).join('');
  const head = frames === '' ? 'what it throws has no stack' : 'it was thrown';
  return {
    ...diagnose(fault),
    hint: `${head}\n${frames}Again: ${again({ execution, model, coin })}`,
  };
}
