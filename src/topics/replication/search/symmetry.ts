import type { PaxosMessage } from '../protocol/message.js';
import type { Server } from '../protocol/server.js';
import type { LocalStates } from './local-states.js';

/**
 * Servers that never lead are interchangeable, so states that differ only by permuting them are
 * equivalent. The state whose row sorts first represents its class.
 */
export class Symmetry {
  readonly #renamings: readonly Renaming[];
  readonly #scratch: Int32Array;

  constructor(states: LocalStates) {
    const { servers, leaders } = states.instance.cluster;
    const fixed = Array.from({ length: leaders }, (_, i) => i);
    const others = Array.from({ length: servers - leaders }, (_, i) => leaders + i);
    const all = permutations(others).map((order) => new Renaming(states, [...fixed, ...order]));
    this.#renamings = all.slice(1);
    this.#scratch = new Int32Array(servers);
  }

  /** Replaces the row's per-server entries with those of its class representative. */
  canonicalize(row: Int32Array): void {
    if (this.#renamings.length === 0) return;
    const original = row.slice(0, this.#scratch.length);
    for (const renaming of this.#renamings) {
      renaming.apply(original, this.#scratch);
      if (isBefore(this.#scratch, row)) row.set(this.#scratch);
    }
  }
}

/** Renames server i to `names[i]`. */
class Renaming {
  readonly #known: number[] = [];

  constructor(
    readonly states: LocalStates,
    readonly names: readonly number[],
  ) {}

  apply(row: Int32Array, into: Int32Array): void {
    for (let i = 0; i < row.length; i++) into[this.names[i]!] = this.#renamed(row[i]!);
  }

  #renamed(state: number): number {
    this.#known[state] ??= this.states.numberOf(
      this.#server(this.states.server(state)),
      this.states.messages(state).map((it) => this.#message(it)),
    );
    return this.#known[state];
  }

  #server(server: Server): Server {
    const { leading } = server;
    const renamed = { ...server, id: this.names[server.id]! };
    if (leading === undefined) return renamed;
    if (leading.phase === 1)
      return { ...renamed, leading: { ...leading, by: this.#all(leading.by) } };
    const proposals = leading.proposals.map((it) => ({ ...it, by: this.#all(it.by) }));
    return { ...renamed, leading: { ...leading, proposals } };
  }

  #message(message: PaxosMessage): PaxosMessage {
    return { ...message, from: this.names[message.from]!, to: this.names[message.to]! };
  }

  #all(servers: readonly number[]): readonly number[] {
    return servers.map((it) => this.names[it]!).sort((a, b) => a - b);
  }
}

function isBefore(a: Int32Array, b: Int32Array): boolean {
  for (let i = 0; i < a.length; i++) if (a[i] !== b[i]) return a[i]! < b[i]!;
  return false;
}

/** All permutations, starting with the given order. */
function permutations(items: readonly number[]): readonly (readonly number[])[] {
  if (items.length === 0) return [[]];
  return items.flatMap((first) =>
    permutations(items.filter((it) => it !== first)).map((rest) => [first, ...rest]),
  );
}
