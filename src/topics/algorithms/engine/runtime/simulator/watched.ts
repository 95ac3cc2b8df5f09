import type { Execution } from '../../../../../kernel/model/execution.js';
import { byzantineIn } from '../../../../../model/failures/adversary.js';
import type { SentMessage } from '../../../../../model/failures/delivery.js';
import type { Algorithm, Received } from '../../../algorithm/algorithm.js';
import { shownMessage } from '../message-text.js';
import type { Simulator, Trial } from './simulator.js';

/** Receives the arguments and result of each call to the algorithm. Round 0 is `init`. */
export interface Watcher {
  readonly sent?: (process: number, round: number, to: number, message: unknown) => void;
  readonly stepped?: (
    process: number,
    round: number,
    inbox: readonly Received<unknown>[],
    state: unknown,
  ) => void;
  readonly answered?: (process: number, round: number, answer: unknown) => void;
}

/**
 * Runs one execution and reports each step to `watcher`. If the execution is run twice, every step
 * is reported twice, starting from `init`.
 */
export function runWatched(simulator: Simulator, execution: Execution, watcher: Watcher): Trial {
  const { recorder } = simulator;
  const watched = (algorithm: Algorithm): Algorithm => ({
    ...algorithm,
    init(p, n, f, input) {
      const state = algorithm.init(p, n, f, input);
      watcher.stepped?.(p, 0, [], state);
      return state;
    },
    send(state, round, to) {
      const message = algorithm.send(state, round, to);
      watcher.sent?.(recorder.call!.process, round, to, message);
      return message;
    },
    receive(state, round, inbox) {
      const after = algorithm.receive(state, round, inbox);
      watcher.stepped?.(recorder.call!.process, round, inbox, after);
      return after;
    },
    decide(state) {
      const answer = algorithm.decide(state);
      const { process, round } = recorder.call!;
      watcher.answered?.(process, round, answer);
      return answer;
    },
  });
  return simulator.watchedBy(watched).run(execution);
}

/** Executions with more processes or messages are neither drawn nor explained. */
const LIMITS = { processes: 64, messages: 100_000 };

/** Runs an execution and lists the messages sent in each round, including lost ones. */
export function runRecordingSent(
  simulator: Simulator,
  execution: Execution,
): { readonly trial: Trial; readonly sent?: readonly SentMessage[] } {
  if (!isRecordable(simulator)) return { trial: simulator.run(execution) };
  const byzantine = byzantineIn(execution);
  let sent: SentMessage[] = [];
  const trial = runWatched(simulator, execution, {
    stepped(_, round) {
      if (round === 0) sent = [];
    },
    sent(from, round, to, message) {
      if (message === undefined) return;
      const content = byzantine.has(from) && {
        text: shownMessage(simulator.algorithm, simulator.model, message),
      };
      sent.push({ from, to, round, ...content });
    },
  });
  return { trial, sent };
}

export function isRecordable({ model: { n, rounds } }: Simulator): boolean {
  return n <= LIMITS.processes && n * n * rounds <= LIMITS.messages;
}
