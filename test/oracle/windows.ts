import type { WindowProof } from '../../src/kernel/byzantine/checker.js';

/**
 * Judges a proof about liars by its meaning: it runs all doubles together, runs each window as a
 * real execution, and compares what the correct processes see. Every double signs its view, so
 * that two doubles never look alike by chance.
 */
export function provesLiars({ n, f, doubles, windows }: WindowProof): boolean {
  const processes = Array.from({ length: n }, (_, p) => p);
  const ofProcess = (all: readonly number[], p: number) =>
    all.filter((it) => doubles[it]?.process === p);
  const canRun = doubles.every(
    ({ input, hears }, d) =>
      [0, 1].includes(input) &&
      hears.length === n - 1 &&
      processes.every((p) => ofProcess([d, ...hears], p).length === 1),
  );
  if (!canRun || windows.length === 0) return false;
  const view = (d: number, round: number, correct: readonly number[]): string => {
    if (round === 0) return `${d}`;
    const messages = processes.map((p) => {
      const [sender] = ofProcess(correct, p);
      return sender === undefined
        ? view(ofProcess([d, ...doubles[d]!.hears], p)[0]!, round - 1, [])
        : view(sender, round - 1, correct);
    });
    return `${d}(${messages})`;
  };
  const isExecution = (correct: readonly number[]): boolean => {
    const liars = processes.filter((p) => ofProcess(correct, p).length === 0).length;
    const isSame = (d: number) => view(d, 2, correct) === view(d, 2, []);
    return liars + correct.length === n && liars <= f && liars < n && correct.every(isSame);
  };
  const inputs = (correct: readonly number[]) => correct.map((d) => doubles[d]?.input).join('');
  return (
    /^0+$/.test(inputs(windows[0]!)) &&
    /^1+$/.test(inputs(windows.at(-1)!)) &&
    windows
      .slice(1)
      .every((it, i) => new Set([...it, ...windows[i]!]).size < it.length + windows[i]!.length) &&
    windows.every(isExecution)
  );
}
