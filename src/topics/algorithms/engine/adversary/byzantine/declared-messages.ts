import { describe } from '../../../algorithm/describe.js';
import { AlgorithmFaultError } from '../../../algorithm/fault.js';
import { copyMessage, NotPlainData } from '../../../algorithm/message.js';
import type { Simulator } from '../../runtime/simulator/simulator.js';

/**
 * The messages that the algorithm's `byzantineMessages` adds for a process and round.
 * @throws AlgorithmFaultError unless it returns a list of messages
 */
export function declaredMessages(
  { algorithm, model: { n, f } }: Pick<Simulator, 'algorithm' | 'model'>,
  process: number,
  round: number,
): readonly unknown[] {
  if (algorithm.byzantineMessages === undefined) return [];
  let problem: string;
  try {
    const messages: unknown = algorithm.byzantineMessages(process, n, f, round);
    if (Array.isArray(messages)) return Array.from(messages, (it) => copyMessage(it));
    problem = `returned ${describe(messages)}`;
  } catch (error) {
    if (error instanceof AlgorithmFaultError) throw error;
    problem =
      error instanceof NotPlainData ? `returned ${error.message}` : `threw ${describe(error)}`;
  }
  throw new AlgorithmFaultError({
    code: 'algorithm.shape',
    reason: `byzantineMessages(${process}, ${n}, ${f}, ${round}) ${problem}`,
    hint: 'return an array of messages that contain only plain data',
    isAboutForgeries: true,
  });
}
