import type { Execution } from '../../../kernel/model/execution.js';
import type { Received } from '../../algorithm/algorithm.js';
import { outcomeOf } from '../../algorithm/fault.js';
import { copyMessage } from '../../algorithm/message.js';
import type { Simulator } from '../../runtime/simulator/simulator.js';
import { runWatched } from '../../runtime/simulator/watched.js';
import type { LocalState, StepTables } from './step-tables.js';

/** A process's inbox in each round in which it takes a step, round 1 first. */
export type Inboxes = readonly (readonly Received<unknown>[])[];

/**
 * Each process's inboxes in a real run.
 * @throws NoAnswer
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
  outcomeOf(trial);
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
