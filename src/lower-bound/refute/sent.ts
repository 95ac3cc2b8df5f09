import type { Execution } from '../../kernel/model/execution.js';
import type { MessageSlot } from '../failures/delivery.js';
import type { Simulator, Trial } from './simulator.js';
import { runWatched } from './watched.js';

/** Among more processes, or with more messages, executions are neither drawn nor explained. */
const MOST = { processes: 64, messages: 100_000 };

/** Runs an execution, and lists the messages that were sent, also lost ones, round by round. */
export function runNotingSent(
  simulator: Simulator,
  execution: Execution,
): { readonly trial: Trial; readonly sent?: readonly MessageSlot[] } {
  if (!isNoted(simulator)) return { trial: simulator.run(execution) };
  let sent: MessageSlot[] = [];
  const trial = runWatched(simulator, execution, {
    stepped(_, round) {
      if (round === 0) sent = [];
    },
    sent(from, round, to, message) {
      if (message !== undefined) sent.push({ from, to, round });
    },
  });
  return { trial, sent };
}

export function isNoted({ model: { n, rounds } }: Simulator): boolean {
  return n <= MOST.processes && n * n * rounds <= MOST.messages;
}
