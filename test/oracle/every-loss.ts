import type { Execution, Omission } from '../../src/kernel/model/execution.js';
import type { Model } from '../../src/kernel/model/model.js';

/** All inputs, and in each round every set of at most f messages. */
export function everyLoss({ n, f, rounds }: Model): readonly Execution[] {
  const processes = [...new Array(n).keys()];
  const subsets = Array.from({ length: 2 ** n }, (_, set) =>
    processes.filter((p) => (set >> p) & 1),
  );
  let all: Omission[][] = [[]];
  for (let round = 1; round <= rounds; round++)
    for (const process of processes)
      all = all.flatMap((before) => {
        const lost = before.flatMap((it) => (it.round === round ? it.peers : [])).length;
        return subsets
          .filter((peers) => !peers.includes(process) && lost + peers.length <= f)
          .map((peers): Omission[] =>
            peers.length === 0 ? before : [...before, { process, round, kind: 'network', peers }],
          );
      });
  const inputs = subsets.map((ones) => processes.map((p) => (ones.includes(p) ? 1 : 0)));
  return all.flatMap((omissions) => inputs.map((it) => ({ inputs: it, crashes: [], omissions })));
}
