import type { Ring } from '../../draw/model/ring.js';
import type { WindowProof } from '../../kernel/byzantine/checker.js';
import type { NamedWindows } from '../../proof/byzantine/construction.js';
import { startValueOf } from '../../proof/byzantine/direction.js';
import { describeByzantine } from '../../proof/byzantine/explain.js';
import { groupBy } from '../../support/collections/groups.js';
import { plural } from '../../support/text/count.js';
import { processNames, processRanges } from '../../support/text/list.js';
import { DEFAULT_NAMES, type Names, processName, valueName } from '../../support/text/names.js';

/*
 * The diagram of the proof that Byzantine agreement needs n > 3f. A double is a copy of a process
 * with a fixed input, and a window is a set of doubles that could be the correct processes of one
 * execution (see `kernel/byzantine/checker.ts`).
 */

/**
 * Draws a Byzantine proof as a ring. Doubles that hear from the same doubles and share the same
 * windows form one node, so the textbook proof is a hexagon for any n. Returns undefined if the
 * ring is too large to draw.
 * @param isAccepted whether the notes may say what is decided
 */
export function windowsPicture(
  proof: NamedWindows,
  isAccepted: boolean,
  names: Names = DEFAULT_NAMES,
): Ring | undefined {
  const { n, f, doubles, windows } = proof;
  const alike = windows.length > MAX_ON_RING ? undefined : groupDoubles(proof);
  if (alike === undefined || alike.length > MAX_ON_RING) return undefined;
  const groups = orderAroundRing(proof, alike);
  const nodeOf = new Map(groups.flatMap((group, node) => group.map((it) => [it, node] as const)));
  const problem = proof.validity ? `Broadcast from ${processName(names, 0)}` : 'Consensus';
  const nodesOf = (all: readonly number[]) => [...new Set(all.map((it) => nodeOf.get(it)!))];
  return {
    kind: 'ring',
    title: `${problem} with n=${n} processes, up to f=${f} of them Byzantine`,
    nodes: groups.map((group, node) => ({
      name: processRanges(processesIn(proof, group), names).join(','),
      value: valueIn(proof, group[0]!, names),
      isOne: doubles[group[0]!]!.input === 1,
      hears: nodesOf(doubles[group[0]!]!.hears).filter((it) => it !== node),
    })),
    windows: windows.map((members, i) => ({
      title: `Window ${i + 1}: ${describeByzantine(proof, members, names)}`,
      note: isAccepted ? reasonOf(proof, i, names) : '',
      members: nodesOf(members),
    })),
  };
}

/** The maximum number of nodes, and of windows, in a diagram. */
export const MAX_ON_RING = 48;

type Doubles = readonly number[];

function groupDoubles(proof: NamedWindows): readonly Doubles[] {
  const windows = proof.windows.map((it) => new Set(it));
  const groups = groupBy(proof.doubles.keys(), (i) => {
    const heard = Int32Array.from([i, ...proof.doubles[i]!.hears]).sort();
    return `${valueIn(proof, i)} ${heard} ${windows.map((it) => Number(it.has(i)))}`;
  });
  return [...groups.values()];
}

/** Places groups that hear from each other side by side, regardless of their order in the file. */
function orderAroundRing({ doubles }: WindowProof, groups: readonly Doubles[]): readonly Doubles[] {
  const hears = ([one]: Doubles, [other]: Doubles) => doubles[one!]!.hears.includes(other!);
  const [placed, rest] = [groups.slice(0, 1), groups.slice(1)];
  while (rest.length > 0) {
    const last = placed.at(-1)!;
    const next = rest.findIndex((it) => hears(it, last) && hears(last, it));
    placed.push(...rest.splice(Math.max(0, next), 1));
  }
  return placed;
}

function reasonOf(proof: WindowProof, index: number, names: Names): string {
  const { windows } = proof;
  const startValue = startValueOf(proof) ?? 0;
  const decision = valueName(names, startValue);
  const opposite = valueName(names, 1 - startValue);
  const sender = `sender ${processName(names, 0)}`;
  const [start, contradiction] = proof.validity
    ? [`The ${sender} has input ${decision}, so the correct processes`, `the ${sender} has`]
    : [`All correct processes have input ${decision}, so they`, 'they all have'];
  if (index === 0) return `${start} decide ${decision}.`;
  const shared = windows[index]!.filter((it) => windows[index - 1]!.includes(it));
  const witnesses = processNames(processesIn(proof, shared), names);
  const subject = `${witnesses} ${plural(shared.length, 'has', 'have')}`;
  const end = index === windows.length - 1 ? ` But ${contradiction} input ${opposite}.` : '';
  return (
    `${subject} the same view as in window ${index}, ` +
    `so the correct processes decide ${decision}.${end}`
  );
}

function processesIn({ doubles }: WindowProof, group: Doubles): readonly number[] {
  return group.map((it) => doubles[it]!.process);
}

/** A double's input, including its optional letter. */
function valueIn(proof: NamedWindows, double: number, names: Names = DEFAULT_NAMES): string {
  const letter = proof.names[double]!.split('=')[1]!.slice(1);
  const { input } = proof.doubles[double]!;
  return letter && names.values
    ? `${valueName(names, input)} (${letter})`
    : valueName(names, input) + letter;
}
