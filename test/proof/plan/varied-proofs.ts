import fc from 'fast-check';
import { similarity } from '../../../src/kernel/chain/similarity.js';
import type { Execution, Model } from '../../../src/kernel/index.js';
import { chainFromSteps } from '../../../src/similarity/chain/changes-between.js';

/** One link: a new input in round 0, or else messages that are lost or restored. */
interface Toggle {
  readonly from: number;
  readonly to: readonly number[];
  readonly round: number;
}

/** How one call silences a process. */
interface Method {
  readonly batches: boolean;
  readonly hidesFromOne: boolean;
  readonly dithers: boolean;
}

interface Choices {
  readonly model: Model;
  /** The calls use these orders of the processes in turn. */
  readonly orders: readonly (readonly number[])[];
  readonly usual: Method;
  readonly keepsReceiver: boolean;
  /** The one call, counted from 0, that does not use the usual method. */
  readonly odd: {
    readonly method: Method;
    readonly dithers: boolean;
    readonly call: number;
  } | null;
}

export interface VariedProof {
  readonly model: Model;
  readonly executions: readonly Execution[];
  readonly isUniform: boolean;
}

const method = fc.record({
  batches: fc.boolean(),
  hidesFromOne: fc.boolean(),
  dithers: fc.constant(false),
});

/**
 * Proofs that take the processes in any order, and silence them by one of four methods. Some use
 * another method, or redundant links, in one of their calls. Some change an input while one
 * receiver still hears it.
 */
export const variedProofs = fc
  .record({
    model: fc.constantFrom<Model>(
      ...[
        [4, 2],
        [4, 2],
        [5, 2],
        [6, 1],
        [5, 3],
      ].map(([n, f]) => ({ n: n!, f: f!, rounds: f! })),
    ),
    orders: fc.array(fc.shuffledSubarray([0, 1, 2, 3, 4, 5], { minLength: 6 }), { minLength: 1 }),
    usual: method,
    keepsReceiver: fc.boolean(),
    odd: fc.option(fc.record({ method, dithers: fc.boolean(), call: fc.nat(20) }), { freq: 3 }),
  })
  .map(variedProof);

/** Builds the proof that makes these choices. */
export function variedProof({ model, orders, usual, keepsReceiver, odd }: Choices): VariedProof {
  const { n, rounds } = model;
  let calls = 0;
  const silence = (from: number, round: number, alive: readonly number[]): Toggle[] => {
    const own = calls === odd?.call ? { ...odd.method, dithers: odd.dithers } : usual;
    const others = orders[calls++ % orders.length]!.filter(
      (it) => it !== from && alive.includes(it),
    );
    if (round === rounds) {
      const groups = own.batches ? [others.slice(1), others.slice(0, 1)] : others.map((it) => [it]);
      return [...(own.dithers ? [groups[0]!, groups[0]!] : []), ...groups].map((to) => ({
        from,
        to,
        round,
      }));
    }
    const hide = (receiver: number) =>
      own.hidesFromOne && round + 1 === rounds
        ? [{ from: receiver, to: [others.find((it) => it !== receiver)!], round: rounds }]
        : silence(receiver, round + 1, others);
    const kept = others.slice(0, keepsReceiver && round === 1 ? 1 : 0);
    return [
      ...silence(from, round + 1, alive),
      ...others
        .slice(kept.length)
        .flatMap((it) => [...hide(it), { from, to: [it], round }, ...hide(it).reverse()]),
      ...kept.flatMap(hide),
    ];
  };
  const all = orders[0]!.filter((it) => it < n);
  const toggles = all.flatMap((from) => {
    const there = silence(from, 1, all);
    const back = keepsReceiver ? [...there] : silence(from, 1, all);
    return [...there, { from, to: [], round: 0 }, ...back.reverse()];
  });
  return { model, executions: executionsOf(toggles, model), isUniform: odd === null };
}

function executionsOf(toggles: readonly Toggle[], { n }: Model): readonly Execution[] {
  const all = [...Array(n).keys()];
  const lost = new Map<string, { from: number; to: number; round: number }>();
  const inputs = all.map(() => 0);
  const current = (): Execution => {
    const ends = all.map(() => Number.POSITIVE_INFINITY);
    for (const { from, round } of lost.values()) ends[from] = Math.min(ends[from]!, round);
    const crashes = all
      .filter((p) => Number.isFinite(ends[p]))
      .map((process) => {
        const round = ends[process]!;
        return {
          process,
          round,
          reaches: all.filter((to) => ends[to]! > round && !lost.has(`${process} ${to} ${round}`)),
        };
      });
    return { inputs: [...inputs], crashes };
  };
  const executions = [current()];
  for (const { from, to: receivers, round } of toggles) {
    if (round === 0) inputs[from] = 1;
    for (const to of receivers)
      if (!lost.delete(`${from} ${to} ${round}`))
        lost.set(`${from} ${to} ${round}`, { from, to, round });
    executions.push(current());
  }
  return executions;
}

/** @throws RangeError unless every link is valid */
export function chainOf(model: Model, executions: readonly Execution[]) {
  const steps = executions.map((execution, i) => {
    const compared = similarity(model, executions[i - 1] ?? execution, execution);
    return { execution, witness: compared.kind === 'compared' ? compared.witnesses[0] : undefined };
  });
  return chainFromSteps(model, steps);
}
