import type { Ballot, Cluster } from './cluster.js';
import { execute, isAnswered, type SlotValue, shortValue } from './command.js';
import { andThen, type Reaction, reactionOf } from './reaction.js';
import { atSlot, type Server, withoutSlot, withSlot } from './server.js';

/**
 * The server learns what is chosen for a slot, and executes what it can. `ballot` is given if the
 * server has counted the votes itself, as the leader of that ballot.
 */
export function learn(
  server: Server,
  slot: number,
  value: SlotValue,
  ballot: Ballot | undefined,
  cluster: Cluster,
): Reaction {
  if (atSlot(server.chosen, slot) !== undefined) return reactionOf(server);
  const { leading } = server;
  const after: Server = {
    ...server,
    chosen: withSlot(server.chosen, { slot, value }),
    leading:
      leading?.phase === 2
        ? { ...leading, proposals: withoutSlot(leading.proposals, slot) }
        : leading,
  };
  const learned = reactionOf(after, { server: server.id, kind: 'chosen', ballot, slot, value });
  return cluster.broken === 'execute-past-gap'
    ? andThen(learned, (it) => run(it, slot, value))
    : executeAll(learned);
}

/** Executes commands in the order of their slots, up to the first slot that is not known. */
function executeAll(reaction: Reaction): Reaction {
  let done = reaction;
  for (let next = nextOf(done.server); next !== undefined; next = nextOf(done.server)) {
    const { slot, value } = next;
    done = andThen(done, (server) => run(server, slot, value));
  }
  return done;
}

function nextOf({ chosen, machine }: Server): Server['chosen'][number] | undefined {
  return atSlot(chosen, machine.executed + 1);
}

function run(server: Server, slot: number, value: SlotValue): Reaction {
  const machine = execute(server.machine, slot, value);
  const isFirst = value !== 'no-op' && !isAnswered(server.machine, value);
  const result = isFirst ? machine.answers[shortValue(value)] : undefined;
  return reactionOf(
    { ...server, machine },
    { server: server.id, kind: 'execute', slot, value, result },
  );
}
