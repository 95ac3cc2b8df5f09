/*
 * Replays single executions on step tables, the search's cache of the algorithm's steps
 * (`step-tables.ts`).
 */

import type { Execution } from '../../../../../kernel/model/execution.js';
import type { PackedExecution } from '../../../../../kernel/model/packed-execution.js';
import { sortDescending } from '../../../../../support/collections/rows.js';
import type { Received } from '../../../algorithm/algorithm.js';
import { requireNoFault } from '../../../algorithm/fault.js';
import { copyMessage } from '../../../algorithm/message.js';
import type { Simulator } from '../../runtime/simulator/simulator.js';
import { runWatched } from '../../runtime/simulator/watched.js';
import type { LocalState, StepTables } from './step-tables.js';

/** A process's inbox in each round in which it takes a step, round 1 first. */
export type Inboxes = readonly (readonly Received<unknown>[])[];

/**
 * Each process's inboxes in a real run.
 * @throws AlgorithmFaultError
 */
export function inboxesIn(simulator: Simulator, execution: Execution): readonly Inboxes[] {
  const all = execution.inputs.map((): Inboxes[number][] => []);
  const trial = runWatched(simulator, execution, {
    stepped(p, round, inbox) {
      if (round > 0)
        all[p]![round - 1] = inbox.map(({ from, message }) => ({
          from,
          message: copyMessage(message),
        }));
    },
  });
  requireNoFault(trial);
  return all;
}

/** The local state that tables without symmetry give a process after these inboxes. */
export function follow(
  tables: StepTables,
  process: number,
  input: number,
  inboxes: Inboxes,
): LocalState {
  return inboxes.reduce(
    (local, received, i) => {
      const inbox = new Int32Array(tables.model.n);
      for (const { from, message } of received) inbox[from] = tables.numberOfMessage(message);
      const sent = tables.afterSending(tables.send(local, process, i + 1));
      return tables.receive(sent, i + 1, inbox, process);
    },
    tables.begin(process, input),
  );
}

/**
 * The local states that tables give after some rounds of an execution without forged messages. A
 * process that has crashed keeps its last one.
 * @param pattern has the execution loaded
 * @throws whatever the tables throw
 */
export function localsAfter(
  tables: StepTables,
  pattern: PackedExecution,
  rounds: number,
): readonly LocalState[] {
  const { n } = tables.model;
  const locals = pattern.inputs.map((input, p) => tables.begin(p, input));
  const [outboxes, inbox] = [new Int32Array(n), new Int32Array(n)];
  const inboxOf = (p: number, round: number): Int32Array => {
    for (let q = 0; q < n; q++)
      inbox[q] = q !== p && pattern.hears(p, q, round) ? tables.messageIn(outboxes[q]!, p) : 0;
    if (tables.isAnonymous) sortDescending(inbox, n);
    return inbox;
  };
  for (let round = 1; round <= rounds; round++) {
    for (let p = 0; p < n; p++)
      if (pattern.computes(p, round - 1)) outboxes[p] = tables.send(locals[p]!, p, round);
    for (let p = 0; p < n; p++)
      if (pattern.computes(p, round))
        locals[p] = tables.receive(tables.afterSending(outboxes[p]!), round, inboxOf(p, round), p);
  }
  return locals;
}
