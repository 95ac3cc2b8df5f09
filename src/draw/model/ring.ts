/**
 * The ring of a Byzantine impossibility proof. Each node is a copy of a process with a fixed input.
 * A window is a set of nodes that act as the correct processes of a real execution, in which the
 * Byzantine processes simulate the rest of the ring.
 */
export interface Ring {
  readonly kind: 'ring';
  readonly title: string;
  /** Clockwise from the left. `hears` and `members` are indexes of nodes. */
  readonly nodes: readonly RingNode[];
  readonly windows: readonly RingWindow[];
}

export interface RingNode {
  readonly name: string;
  readonly value: string;
  readonly isOne: boolean;
  readonly hears: readonly number[];
}

export interface RingWindow {
  readonly title: string;
  readonly note: string;
  readonly members: readonly number[];
}

export function nodeName({ name, value }: RingNode): string {
  return `${name}=${value}`;
}

/** `to` hears from `from`. A mutual edge is listed once. */
export function edgesOf({ nodes }: Ring): { from: number; to: number; isMutual: boolean }[] {
  return nodes
    .flatMap(({ hears }, to) =>
      hears.map((from) => ({ from, to, isMutual: nodes[from]!.hears.includes(to) })),
    )
    .filter(({ from, to, isMutual }) => !isMutual || from < to);
}
