import { Random } from '../../../../../../../src/support/random.js';
import type { Protocol } from './protocols.js';

/*
 * An adversary for each protocol, written by hand. It knows what the messages mean, and builds them
 * with the algorithm's own helpers. It has its own simulator, and knows nothing about edits.
 */

export const FUNCTIONS = [
  'rounds',
  'init',
  'send',
  'receive',
  'decide',
  'encode',
  'decode',
  'start',
  'sign',
] as const;

// biome-ignore lint/suspicious/noExplicitAny: the functions come from source text
export type Program = Record<(typeof FUNCTIONS)[number], any>;

interface Scene {
  readonly program: Program;
  readonly random: Random;
  readonly n: number;
  readonly traitor: number;
  readonly round: number;
  /** All that correct processes have sent, including this round's messages. */
  readonly overheard: readonly unknown[];
}

const several = <T>(count: number, make: () => T) => Array.from({ length: count }, make);

/** Claims about any processes, often the same one many times. */
function claims({ program, random, n, traitor }: Scene): unknown {
  const claim = () => [random.pick([traitor, random.below(n)]), random.below(2)];
  const repeated = () => new Array(random.pick([1, 1, 2, n])).fill(claim());
  return program.encode(several(1 + random.below(n), repeated).flat());
}

/** Starts a chain, or continues or relabels an overheard one, and signs it any number of times. */
function chains({ program, random, traitor, overheard }: Scene): unknown {
  const chain = () => {
    const copied = random.pick(overheard.flatMap((it) => program.decode(it)));
    let result = copied && random.below(2) === 0 ? copied : program.start(random.below(2));
    if (result.proof && random.below(3) === 0) result = { ...result, value: random.below(2) };
    for (let left = random.below(3) || +(result !== copied); left > 0; left--)
      result = program.sign(traitor, result);
    return result;
  };
  return program.encode(several(1 + random.below(2), chain));
}

const FORGERS: Record<Protocol['name'], (scene: Scene) => unknown> = {
  king: claims,
  eig: (scene) => (scene.round === 1 ? scene.random.below(2) : claims(scene)),
  signed: chains,
};

/** Whether an attack with one Byzantine process violates a property. Exceptions do not count. */
export function isBroken(protocol: Protocol, program: Program, attacks: number): boolean {
  const random = new Random(1);
  for (let i = 0; i < attacks; i++) {
    try {
      if (succeeds(protocol, program, random)) return true;
    } catch (error) {
      if (!(error instanceof TypeError || error instanceof RangeError)) throw error;
    }
  }
  return false;
}

function succeeds({ name, n, f }: Protocol, program: Program, random: Random): boolean {
  const traitor = random.pick([0, 1, random.below(n)])!;
  const correct = [...new Array(n).keys()].filter((p) => p !== traitor);
  const inputs = several(n, () => random.below(2));
  const overheard: unknown[] = [];
  let states = inputs.map((input, p) => program.init(p, n, f, input));
  for (let round = 1; round <= program.rounds(n, f); round++) {
    const sent = states.map((it, p) => (p === traitor ? undefined : program.send(it, round)));
    overheard.push(...sent.filter((it) => it !== undefined));
    const scene = { program, random, n, traitor, round, overheard };
    states = states.map((state, to) => {
      const forged = random.below(3) === 0 ? undefined : FORGERS[name](scene);
      const inbox = sent
        .with(traitor, forged)
        .flatMap((message, from) =>
          message === undefined || from === to ? [] : { from, message },
        );
      return to === traitor ? state : program.receive(state, round, inbox);
    });
  }
  const counted = new Set(
    correct.filter((p) => name !== 'signed' || p === 0).map((p) => inputs[p]),
  );
  const decisions = correct.map((p) => program.decide(states[p]));
  const all = new Set([...decisions, ...(counted.size === 1 ? counted : [])]);
  return all.size > 1 || all.has(undefined);
}
