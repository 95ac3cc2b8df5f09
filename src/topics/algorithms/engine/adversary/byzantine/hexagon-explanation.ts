import type { Model } from '../../../../../kernel/model/model.js';
import { plural } from '../../../../../support/text/count.js';
import { list, processNames } from '../../../../../support/text/list.js';
import type { Names } from '../../../../../support/text/names.js';
import { valueText } from '../../../algorithm/decided-value.js';
import type { HexagonRun, HexagonWindow } from './hexagon.js';

/** Explains why one of the hexagon's windows had to fail, one sentence per line. */
export function explainHexagon(
  { n }: Model,
  { windows, violated }: HexagonRun,
  names: Names,
): readonly string[] {
  const [first, middle, last] = windows.map(({ correct }) => correct);
  const shared = (others: readonly number[]) =>
    processNames(
      others.filter((p) => middle!.includes(p)),
      names,
    );
  return [
    'With n ≤ 3f, no algorithm without signatures solves consensus (the hexagon argument).',
    'The algorithm was run in one larger system of copies of the processes. Each window of that',
    'system is a real execution, in which Byzantine processes imitate the copies outside it.',
    ...windows.map((it, i) => `  Window ${i + 1}: ${windowText(n, it, names)}.`),
    'Validity requires deciding 0 in window 1, and 1 in window 3.',
    `But ${shared(first!)} cannot distinguish windows 1 and 2, and ${shared(last!)} cannot ` +
      'distinguish windows 2 and 3.',
    `So at least one window violates a property. The counterexample is window ${violated + 1}.`,
  ];
}

function windowText(
  n: number,
  { correct, inputs, decisions }: HexagonWindow,
  names: Names,
): string {
  const byzantine = Array.from({ length: n }, (_, p) => p).filter((p) => !correct.includes(p));
  const groups = new Map<string, { input: number; decision: string; processes: number[] }>();
  for (const [i, p] of correct.entries()) {
    const [input, decision] = [inputs[i]!, valueText(decisions[i]?.value)];
    const key = `${input} ${decision}`;
    if (!groups.has(key)) groups.set(key, { input, decision, processes: [] });
    groups.get(key)!.processes.push(p);
  }
  const deciding = [...groups.values()].map(
    ({ input, decision, processes }) =>
      `${processNames(processes, names)} (input ${input}) ` +
      `${plural(processes.length, 'decides', 'decide')} ${decision}`,
  );
  const faulty =
    `${processNames(byzantine, names)} ` + `${plural(byzantine.length, 'is', 'are')} Byzantine`;
  return `${byzantine.length === 0 ? 'no process is Byzantine' : faulty}; ${list(deciding)}`;
}
