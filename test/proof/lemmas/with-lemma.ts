import type { Crash, Execution } from '../../../src/kernel/model/execution.js';
import type { Model } from '../../../src/kernel/model/model.js';
import type { Clause, Proof, Statement } from '../../../src/kernel/proof/proof.js';

/** Which stretch of a chain becomes a lemma, and how the lemma is written. */
export interface Stretch {
  readonly first: number;
  readonly last: number;
  /** The process that each parameter of the lemma stands for: all processes, in any order. */
  readonly order: readonly number[];
  /** Whether the ends say "reaches all but these" where they can. */
  readonly but: boolean;
}

/**
 * Writes a chain of crashes as a proof that removes and restores messages, one link after the
 * other, and uses a lemma for one stretch. So the lemma may begin and end at any execution.
 */
export function proofWithLemma(
  chain: readonly Execution[],
  { rounds }: Model,
  { first, last, order, but }: Stretch,
): Proof<number> {
  const processes = order.map((_, p) => p);
  const lemma = {
    name: 'stretch',
    processes: processes.map((p) => `p${p}`),
    round: 'k',
    numbers: [],
    from: clauses(chain[first]!),
    to: clauses(chain[last]!),
    body: links(chain.slice(first, last + 1), (p) => order.indexOf(p)),
  };
  const use = { kind: 'use', lemma: 0, processes: order, round: sum(1), numbers: [] } as const;
  const theorem = [
    ...links(chain.slice(0, first + 1), (p) => p),
    use,
    ...links(chain.slice(last), (p) => p),
  ];
  return { lemmas: [lemma], theorem: processes.reduceRight(naming, theorem) };

  function clauses(execution: Execution): readonly Clause<number>[] {
    return execution.crashes.map(({ process, round, reaches }) => {
      const missed = living(execution, process, round).filter((q) => !reaches.includes(q));
      const isBut = but && missed.length > 0 && isAlive(execution, reaches, round);
      const named = (isBut ? missed : reaches).map((q) => order.indexOf(q));
      return { process: order.indexOf(process), round: sum(round), but: isBut, reaches: named };
    });
  }

  function links(way: readonly Execution[], name: (p: number) => number): Statement<number>[] {
    return way.slice(1).map((after, i) => message(way[i]!, after, name));
  }

  function message(
    before: Execution,
    after: Execution,
    name: (p: number) => number,
  ): Statement<number> {
    const sender = order.find((p) => show(crashOf(before, p)) !== show(crashOf(after, p)))!;
    const crashes = [crashOf(before, sender), crashOf(after, sender)];
    const round = Math.min(...crashes.map((it) => it?.round ?? rounds));
    const [had, has] = [reached(before, sender, round), reached(after, sender, round)];
    const isLess = has.every((q) => had.includes(q));
    const [more, less] = isLess ? [had, has] : [has, had];
    const receivers = more.filter((q) => !less.includes(q)).map(name);
    return {
      kind: isLess ? 'remove' : 'restore',
      sender: name(sender),
      receivers: { kind: 'named', processes: receivers },
      round: sum(round),
      witness: undefined,
    };
  }
}

function naming(body: readonly Statement<number>[], p: number): readonly Statement<number>[] {
  return [{ kind: 'let', name: `p${p}`, end: 'lowest', body }];
}

function sum(constant: number): { constant: number; plus: number[]; minus: number[] } {
  return { constant, plus: [], minus: [] };
}

function show(crash: Crash | undefined): string {
  return crash === undefined ? '' : `${crash.round}: ${crash.reaches.toSorted().join()}`;
}

function crashOf({ crashes }: Execution, p: number): Crash | undefined {
  return crashes.find(({ process }) => process === p);
}

function reached(execution: Execution, p: number, round: number): readonly number[] {
  const crash = crashOf(execution, p);
  return crash?.round === round ? crash.reaches : living(execution, p, round);
}

/** The processes that have not crashed before the round, without `p`. */
function living({ inputs, crashes }: Execution, p: number, round: number): readonly number[] {
  return inputs
    .map((_, q) => q)
    .filter((q) => q !== p && !crashes.some((it) => it.process === q && it.round < round));
}

function isAlive({ crashes }: Execution, some: readonly number[], round: number): boolean {
  return some.every((q) => !crashes.some((it) => it.process === q && it.round < round));
}
