import type { WindowFault, WindowProof } from '../../kernel/byzantine/checker.js';
import type { AgreementProblem } from '../../kernel/model/model.js';
import { deadlineClause, problemName } from '../../model/problem/describe.js';
import { count, plural, range } from '../../support/text/count.js';
import { processNames } from '../../support/text/list.js';
import { type Names, processName } from '../../support/text/names.js';
import type { NamedWindows } from './construction.js';

/*
 * The messages for `kernel/byzantine/checker.ts`. A double is a copy of a process with a fixed
 * input, and a window is a set of doubles that could be the correct processes of one execution.
 */

/** Names the processes that have no double in a window, as in "p0 is Byzantine". */
export function describeByzantine(
  { n, doubles, first }: NamedWindows,
  members: readonly number[],
  names: Names = { first },
): string {
  const correct = new Set(members.map((it) => doubles[it]!.process));
  const byzantine = Array.from({ length: n }, (_, p) => p).filter((p) => !correct.has(p));
  if (byzantine.length === 0) return 'no process is Byzantine';
  return (
    `${processNames(byzantine, names)} ` +
    `${plural(byzantine.length, 'is Byzantine', 'are Byzantine')}`
  );
}

/** As in "n=3 processes and up to 1 Byzantine failure". */
export function byzantineModel({ n, f }: Pick<WindowProof, 'n' | 'f'>): string {
  return `n=${count(n, 'process', 'processes')} and up to ${count(f, 'Byzantine failure')}`;
}

/**
 * The two lines of the verdict on an accepted proof.
 * @param asked a problem that is at least as hard as the proof's own
 */
export function windowsConclusion(proof: WindowProof, asked?: AgreementProblem): readonly string[] {
  const { n, f, validity } = proof;
  const problem = asked ?? (validity && { validity });
  const name = problemName({
    n,
    f,
    rounds: 0,
    adversary: 'byzantine',
    ...(problem && { problem }),
  });
  return [
    `a valid proof with ${count(proof.windows.length, 'window')}, for any number of rounds.`,
    `No algorithm without signatures solves ${name} with ${byzantineModel(proof)}` +
      `${deadlineClause(problem)}.`,
  ];
}

/**
 * The message and the hint for a fault.
 * @param isReversed whether the author's first window is the last one of `proof`
 */
export function explainWindowFault(
  fault: WindowFault,
  proof: NamedWindows,
  { isReversed = false } = {},
): readonly [string, string] {
  const { n, f, doubles, windows, names, first = 0 } = proof;
  const name = (p: number): string => processName({ first }, p);
  const { index } = fault;
  const endWith = (value: number): string => (value === (isReversed ? 1 : 0) ? 'first' : 'last');
  const isDouble = fault.code.startsWith('double.');
  const subject = isDouble ? names[index] : `window ${index + 1}`;
  const listed = (isDouble ? doubles[index]!.hears : windows[index]) ?? [];
  const item = 'item' in fault ? listed[fault.item]! : index;
  const process = doubles[item]?.process;
  switch (fault.code) {
    case 'double.range':
      return [
        `double ${subject} is out of range for this model`,
        `${range('process', first, first + n - 1)}; inputs are 0 and 1`,
      ];
    case 'double.unknown':
    case 'window.unknown':
      return [`unknown double ${names[item]}`, `declare it with a line "${names[item]} hears …"`];
    case 'double.hears-twice':
      return process === doubles[index]!.process
        ? [`${subject} hears a double of its own process`, ONE_OF_EACH]
        : [`${subject} hears ${name(process!)} twice`, ONE_OF_EACH];
    case 'double.hears-none':
      return [`${subject} does not hear any double of ${name(fault.process)}`, ONE_OF_EACH];
    case 'window.process-twice':
      return [
        `${subject} contains ${name(process!)} twice`,
        'list at most one double of each process',
      ];
    case 'window.too-small':
      return [
        `${subject} leaves ${count(n - listed.length, 'process', 'processes')} Byzantine, ` +
          (listed.length === 0 ? 'and none correct' : `but f=${f}`),
        `list at least ${count(Math.max(1, n - f), 'double')}`,
      ];
    case 'window.hears-outside': {
      const sender = doubles[fault.heard]!.process;
      const inside = listed.find((it) => doubles[it]!.process === sender)!;
      return [
        `${names[item]} hears ${names[fault.heard]}, but ${subject} contains ${names[inside]}`,
        `${name(sender)} is correct in this window, so it cannot act as another double`,
      ];
    }
    case 'window.not-shared':
      return [
        `${subject} shares no double with window ${index}`,
        'give consecutive windows a common double, which acts as their witness',
      ];
    case 'window.end':
      return [
        `the ${endWith(fault.value)} window contains ${names[item]}`,
        proof.validity
          ? `use a double of ${name(0)} with input ${fault.value} in this window, ` +
            'so that validity applies'
          : `use only doubles with input ${fault.value} in this window, so that validity applies`,
      ];
    case 'window.no-sender':
      return [
        `the sender ${name(0)} is Byzantine in the ${endWith(fault.value)} window`,
        `add a window with a double of ${name(0)} with input ${fault.value}, ` +
          'so that validity applies',
      ];
    case 'window.missing':
      return ['the proof has no windows', 'add a line of doubles, such as "p1=0 p2=0"'];
  }
}

const ONE_OF_EACH = 'list exactly one double of each other process';
