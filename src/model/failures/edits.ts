import type { Execution } from '../../kernel/model/execution.js';
import type { Model, OmissionKind } from '../../kernel/model/model.js';
import { isCleanCrash } from './adversary.js';
import { withCleanCrashes } from './clean-crash.js';
import { crashRound, endsOf, lossAt, type MessageSlot, withDelivered } from './delivery.js';
import { failuresOf } from './failure-kinds.js';
import { faultyIn, withFailures } from './omissions.js';

/* The smallest changes to an execution. The result may have more failures than the model allows. */

export function withNextInput(run: Execution, p: number, { values = 2 }: Model): Execution {
  return { ...run, inputs: run.inputs.with(p, (run.inputs[p]! + 1) % values) };
}

/** Crashes `process` in `round`, reaching only `reaches`. Without a round, removes its crash. */
export function withCrash(
  run: Execution,
  process: number,
  round?: number,
  reaches: readonly number[] = [],
): Execution {
  const others = run.crashes.filter((it) => it.process !== process);
  return {
    ...run,
    crashes: round === undefined ? others : [...others, { process, round, reaches }],
  };
}

/** Removes a crash. With clean crashes, the others must then treat this process like the rest. */
export function withRevived(run: Execution, process: number, model: Model): Execution {
  return withCrash(isCleanCrash(model) ? withCleanCrashes(run) : run, process);
}

/**
 * Delivers a lost message or drops a delivered one, avoiding a new faulty process if possible. With
 * clean crashes, the sender's other messages in that round share its fate.
 */
export function withMessageToggled(run: Execution, slot: MessageSlot, model: Model): Execution {
  if (isCleanCrash(model)) {
    const revived = withRevived(run, slot.from, model);
    return lossAt(run, slot) ? revived : withCrash(revived, slot.from, slot.round);
  }
  if (lossAt(run, slot)) return withoutIdleFailures(withDelivered(run, slot), slot);
  const { from, to, round } = slot;
  const { lossOf } = failuresOf(model);
  const faulty = faultyIn(run);
  const crash = run.crashes.find((it) => it.process === from && it.round === round);
  const kind = lossOf(faulty.has(from), faulty.has(to)) ?? lossOf(true, true);
  if (kind && !crash) return omitting(run, slot, kind);
  const reached = crash?.reaches ?? [...run.inputs.keys()];
  return withCrash(
    run,
    from,
    round,
    reached.filter((p) => p !== from && p !== to),
  );
}

function omitting(
  { inputs, crashes, omissions = [] }: Execution,
  slot: MessageSlot,
  kind: OmissionKind,
): Execution {
  const [process, peer] = endsOf(kind, slot);
  const { round } = slot;
  const own = omissions.find(
    (it) => it.process === process && it.round === round && it.kind === kind,
  );
  const peers = [...(own?.peers ?? []), peer];
  return {
    inputs,
    crashes,
    omissions: [...omissions.filter((it) => it !== own), { process, round, kind, peers }],
  };
}

/**
 * Removes failures that no longer lose a message in this round, so toggling again undoes the first.
 */
function withoutIdleFailures(run: Execution, { from, round }: MessageSlot): Execution {
  const losesSome = run.inputs.some(
    (_, to) => round < crashRound(run, to) && lossAt(run, { from, to, round }),
  );
  return withFailures(
    run.inputs,
    run.crashes.filter((it) => losesSome || it.process !== from || it.round !== round),
    (run.omissions ?? []).filter(({ peers }) => peers.length > 0),
  );
}
