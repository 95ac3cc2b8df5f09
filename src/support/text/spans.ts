import { type Names, processName } from './names.js';

/** The longest run of processes or rounds that is written out in full. */
export const MAX_WRITTEN_OUT = 20;

/** The processes or rounds `from` to `to`, inclusive, which are shown as one item or line. */
export interface ListSpan<Item> {
  readonly from: number;
  readonly to: number;
  /** The first item, which stands for all of them. */
  readonly item: Item;
}

/**
 * Decides what to abbreviate in a list of processes or rounds. A run of more than 20 items with
 * consecutive numbers and the same text becomes one span, and any other item is a span of its own.
 * @param textOf everything that is said about an item, apart from its number
 */
export function spansOf<Item>(
  items: readonly Item[],
  numberOf: (item: Item) => number,
  textOf: (item: Item) => string = () => '',
): readonly ListSpan<Item>[] {
  const runs: {
    readonly from: number;
    readonly text: string;
    readonly items: [Item, ...Item[]];
  }[] = [];
  for (const item of items) {
    const number = numberOf(item);
    const text = textOf(item);
    const run = runs.at(-1);
    if (run?.text === text && run.from + run.items.length === number) {
      run.items.push(item);
    } else {
      runs.push({ from: number, text, items: [item] });
    }
  }

  return runs.flatMap(({ from, items: run }) =>
    run.length > MAX_WRITTEN_OUT
      ? { from, to: from + run.length - 1, item: run[0] }
      : run.map((item, i) => ({ from: from + i, to: from + i, item })),
  );
}

/** The names of some processes in the given order, with long runs abbreviated: `p0`, `p2..p999`. */
export function abbreviatedNames(processes: readonly number[], names: Names): readonly string[] {
  return spansOf(processes, (process) => process).map((span) => processSpanName(span, names));
}

/** Names a span of processes: `p2` or `p2..p999`. */
export function processSpanName({ from, to }: ListSpan<unknown>, names: Names): string {
  const start = processName(names, from);
  return from === to ? start : `${start}..${processName(names, to)}`;
}

/** Names a span of rounds: `round 3` or `rounds 3..98`. */
export function roundSpanName({ from, to }: ListSpan<unknown>): string {
  return from === to ? `round ${from}` : `rounds ${from}..${to}`;
}
