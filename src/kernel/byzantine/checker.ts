/*
 * Checks proofs that no algorithm solves consensus with n processes and up to f Byzantine failures
 * (Fischer, Lynch and Merritt, 1986). A double is a copy of a process with a fixed input, and a
 * window is a set of doubles.
 *
 * Run all doubles together for any number of rounds. Each window is then a real execution: its
 * doubles are the correct processes, and each Byzantine process simulates the doubles that they
 * hear from. So the doubles in a window decide the same value, and a shared double carries that
 * value to the next window. But validity requires 0 in the first window and 1 in the last. For
 * a broadcast, validity requires the input of p0, in a window in which p0 is correct.
 */

/** A copy of a process, with an input. `hears` indexes one double of each other process. */
export interface Double {
  readonly process: number;
  readonly input: number;
  readonly hears: readonly number[];
}

/** Each window lists the indices of doubles that could be one execution's correct processes. */
export interface WindowProof {
  readonly n: number;
  readonly f: number;
  /** Set for a broadcast from p0. By default, the problem is consensus. */
  readonly validity?: 'sender' | undefined;
  readonly doubles: readonly Double[];
  readonly windows: readonly (readonly number[])[];
}

/** `index` identifies the double or window, as `code` indicates; `item` indexes its list. */
export type WindowFault = { readonly index: number } & (
  | { readonly code: 'double.range' | 'window.too-small' | 'window.not-shared' | 'window.missing' }
  | { readonly code: 'window.no-sender'; readonly value: number }
  | { readonly code: 'double.hears-none'; readonly process: number }
  | {
      readonly code:
        | 'double.unknown'
        | 'double.hears-twice'
        | 'window.unknown'
        | 'window.process-twice';
      readonly item: number;
    }
  | { readonly code: 'window.hears-outside'; readonly item: number; readonly heard: number }
  | { readonly code: 'window.end'; readonly item: number; readonly value: number }
);

/** Returns the first fault in the proof, or undefined if the proof is valid. */
export function windowProofFault(proof: WindowProof): WindowFault | undefined {
  const { doubles, windows } = proof;
  const last = windows.length - 1;
  return (
    firstFault(doubles, (index) => rangeFault(proof, index)) ??
    firstFault(doubles, (index) => sendersFault(proof, index)) ??
    firstFault(windows, (index) => windowFault(proof, index)) ??
    endFault(proof, 0, 0) ??
    endFault(proof, last, 1)
  );
}

function firstFault(
  items: readonly unknown[],
  faultAt: (index: number) => WindowFault | undefined,
): WindowFault | undefined {
  for (const index of items.keys()) {
    const fault = faultAt(index);
    if (fault) return fault;
  }
  return undefined;
}

function isBelow(number: number, end: number): boolean {
  return Number.isInteger(number) && number >= 0 && number < end;
}

function rangeFault({ n, doubles }: WindowProof, index: number): WindowFault | undefined {
  const { process, input } = doubles[index]!;
  return isBelow(process, n) && isBelow(input, 2) ? undefined : { code: 'double.range', index };
}

function sendersFault({ n, doubles }: WindowProof, index: number): WindowFault | undefined {
  const known = new Set([doubles[index]!.process]);
  for (const [item, heard] of doubles[index]!.hears.entries()) {
    if (!isBelow(heard, doubles.length)) return { code: 'double.unknown', index, item };
    if (known.has(doubles[heard]!.process)) return { code: 'double.hears-twice', index, item };
    known.add(doubles[heard]!.process);
  }
  let process = 0;
  while (known.has(process)) process++;
  return process === n ? undefined : { code: 'double.hears-none', index, process };
}

function windowFault(
  { n, f, doubles, windows }: WindowProof,
  index: number,
): WindowFault | undefined {
  const members = windows[index]!;
  const doubleOf: number[] = [];
  for (const [item, member] of members.entries()) {
    if (!isBelow(member, doubles.length)) return { code: 'window.unknown', index, item };
    const { process } = doubles[member]!;
    if (process in doubleOf) return { code: 'window.process-twice', index, item };
    doubleOf[process] = member;
  }
  const isEnough = members.length >= Math.max(1, n - f);
  if (!isEnough) return { code: 'window.too-small', index };
  for (const [item, member] of members.entries()) {
    const heard = doubles[member]!.hears.find(
      (it) => (doubleOf[doubles[it]!.process] ?? it) !== it,
    );
    if (heard !== undefined) return { code: 'window.hears-outside', index, item, heard };
  }
  const isShared = index === 0 || windows[index - 1]!.some((it) => members.includes(it));
  return isShared ? undefined : { code: 'window.not-shared', index };
}

function endFault(proof: WindowProof, index: number, value: number): WindowFault | undefined {
  const members = proof.windows[index]?.map((it) => proof.doubles[it]!);
  if (members === undefined) return { code: 'window.missing', index };
  const counts = ({ process }: Double): boolean => proof.validity !== 'sender' || process === 0;
  if (!members.some(counts)) return { code: 'window.no-sender', index, value };
  const item = members.findIndex((it) => counts(it) && it.input !== value);
  return item < 0 ? undefined : { code: 'window.end', index, item, value };
}
