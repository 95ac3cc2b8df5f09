import type { Algorithm, ForProblem, ProblemParameters } from '../../algorithm/algorithm.js';
import { AlgorithmFaultError } from '../../algorithm/fault.js';

/** This many processes get their own interpreter. Any others share those. */
export const MAX_INTERPRETERS = 16;

interface HostedState {
  readonly host: Algorithm;
  readonly state: unknown;
}

/**
 * Runs each process in its own Python interpreter, so that they do not even share a library's data.
 * Messages travel as text.
 * @param main is the algorithm whose messages the caller sees
 * @param start loads the algorithm in a new interpreter
 * @param onTextless is called if a message has no text, before the step throws AlgorithmFaultError
 */
export function inOwnInterpreters(
  main: Algorithm,
  start: () => Algorithm,
  onTextless: () => void,
): Algorithm<HostedState> {
  const hosts: Algorithm[] = [];
  const transferMessage = (message: unknown, from: Algorithm, to: Algorithm): unknown => {
    try {
      return message === undefined
        ? message
        : to.messageText!.read(from.messageText!.write(message));
    } catch (error) {
      const isTextless =
        error instanceof AlgorithmFaultError && error.fault.code === 'algorithm.shape';
      if (!isTextless && !(error instanceof SyntaxError)) throw error;
      onTextless();
      const reason = 'a message cannot be passed to another interpreter';
      throw new AlgorithmFaultError({
        code: 'algorithm.not-comparable',
        reason,
        needsPlainRuns: true,
      });
    }
  };
  const initFor =
    (problem: ProblemParameters): Algorithm<HostedState>['init'] =>
    (p, ...rest) => {
      hosts[p % MAX_INTERPRETERS] ??= start();
      const host = hosts[p % MAX_INTERPRETERS]!;
      return { host, state: (host.forProblem as ForProblem)(problem).init!(p, ...rest) };
    };
  return {
    ...(main as Algorithm<HostedState>),
    forProblem: (problem: ProblemParameters) => ({
      ...(main.forProblem as ForProblem)(problem),
      init: initFor(problem),
    }),
    send: ({ host, state }, round, to) => transferMessage(host.send(state, round, to), host, main),
    receive({ host, state }, round, inbox) {
      const own = inbox.map(({ from, message }) => ({
        from,
        message: transferMessage(message, main, host),
      }));
      return { host, state: host.receive(state, round, own) };
    },
    decide: ({ host, state }) => host.decide(state),
    showState: ({ host, state }: HostedState) => Reflect.apply(host.showState!, host, [state]),
  };
}
