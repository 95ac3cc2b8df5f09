import type { WindowFault, WindowProof } from '../../kernel/lying/checker.js';
import { count, plural, range } from '../../text/count.js';
import { processNames } from '../../text/list.js';
import type { NamedWindows } from './construction.js';

/** As in "p0 lies": the processes that have no double in a window. */
export function liarWords({ n, doubles }: WindowProof, members: readonly number[]): string {
  const correct = new Set(members.map((it) => doubles[it]!.process));
  const liars = Array.from({ length: n }, (_, p) => p).filter((p) => !correct.has(p));
  if (liars.length === 0) return 'no process lies';
  return `${processNames(liars)} ${plural(liars.length, 'lies', 'lie')}`;
}

/** What an accepted proof means. */
export function windowsConclusion({ n, f, windows }: WindowProof): readonly string[] {
  return [
    `${count(windows.length, 'window')}, each an execution in which at most ` +
      `${count(f, 'process lies', 'processes lie')}. Neighbours share a correct process that ` +
      'sees the same in both.',
    'So every algorithm decides alike in all of them. But validity demands 0 in the first, and 1 ' +
      'in the last:',
    `no algorithm without signatures solves consensus among n=${n} processes if up to f=${f} of ` +
      'them may lie, however many rounds it takes.',
  ];
}

/** The message and the hint for a fault. */
export function explainWindowFault(
  fault: WindowFault,
  proof: NamedWindows,
): readonly [string, string] {
  const { n, f, doubles, windows, names } = proof;
  const { index } = fault;
  const isDouble = fault.code.startsWith('double.');
  const subject = isDouble ? names[index] : `window ${index + 1}`;
  const listed = (isDouble ? doubles[index]!.hears : windows[index]) ?? [];
  const item = 'item' in fault ? listed[fault.item]! : index;
  const process = doubles[item]?.process;
  switch (fault.code) {
    case 'double.range':
      return [
        `the model has no double ${subject}`,
        `${range('process', 0, n - 1)}; inputs are 0 and 1`,
      ];
    case 'double.unknown':
    case 'window.unknown':
      return [`there is no double ${names[item]}`, `declare it in a line "${names[item]} hears …"`];
    case 'double.hears-twice':
      return process === doubles[index]!.process
        ? [`${subject} hears a double of its own process`, ONE_OF_EACH]
        : [`${subject} hears p${process} twice`, ONE_OF_EACH];
    case 'double.hears-none':
      return [`${subject} hears no double of p${fault.process}`, ONE_OF_EACH];
    case 'window.process-twice':
      return [`${subject} has p${process} twice`, 'an execution has each process once'];
    case 'window.too-small':
      return [
        `in ${subject} ${liarWords(proof, listed)}, but f=${f}`,
        `a window needs at least ${count(Math.max(1, n - f), 'double')}`,
      ];
    case 'window.hears-outside': {
      const sender = doubles[fault.heard]!.process;
      const inside = listed.find((it) => doubles[it]!.process === sender)!;
      return [
        `${names[item]} hears ${names[fault.heard]}, but ${subject} has ${names[inside]}`,
        `p${sender} is correct in this window, so it cannot act as another double`,
      ];
    }
    case 'window.not-shared':
      return [
        `${subject} shares no double with window ${index}`,
        'only a double that is in both carries the decision from one to the other',
      ];
    case 'window.end':
      return [
        `the ${fault.value === 0 ? 'first' : 'last'} window has ${names[item]}`,
        `validity demands ${fault.value} only if all its doubles propose ${fault.value}`,
      ];
    case 'window.missing':
      return ['there is no window', 'a window is a line of doubles, as in "p1=0 p2=0"'];
  }
}

const ONE_OF_EACH = 'a double hears exactly one double of each other process';
