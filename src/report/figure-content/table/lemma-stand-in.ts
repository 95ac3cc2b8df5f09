import type { Crash, Execution } from '../../../kernel/index.js';
import type { Broadcast } from './drawn-senders.js';

/*
 * The executions in the proof of the lemma, on a stand-in with one process for each line and one
 * round for each column. The first column holds all rounds before round k.
 */

/** The lines that are roles in the proof. All processes of a group behave alike from round k on. */
export const ROLES: Readonly<Record<string, RoleNames>> = {
  p: { inWords: '$p$', asSymbol: '$p$' },
  q: { inWords: '$q$', asSymbol: '$q$' },
  z: { inWords: '$z$', asSymbol: '$z$' },
  crashed: { inWords: 'crashed', asSymbol: '$C$' },
  some: { inWords: 'some', asSymbol: '$S$' },
  others: { inWords: 'others', asSymbol: '$O$' },
  rest: { inWords: 'the rest', asSymbol: '$R$' },
  first: { inWords: 'first $i$', asSymbol: '$F_i$' },
  last: { inWords: 'last $j$', asSymbol: '$L_j$' },
  between: { inWords: 'and so on', asSymbol: '⋯' },
};

interface RoleNames {
  readonly inWords: string;
  /** For a figure without words. */
  readonly asSymbol: string;
}

/** The crash of a role in round k + `delay`, and the roles that miss its message in that round. */
interface RoleCrash {
  readonly role: string;
  readonly delay: number;
  readonly missing: readonly string[];
}

const ROUND_K = 2;
const EVERYONE = Object.keys(ROLES);

const crashOfP = (...missing: readonly string[]): RoleCrash => ({ role: 'p', delay: 0, missing });
const silenceOf = (role: string): RoleCrash => ({ role, delay: 1, missing: EVERYONE });

/** The crashes from round k on, by the execution's name. */
const CRASHES: Readonly<Record<string, readonly RoleCrash[]>> = {
  all: [crashOfP()],
  some: [crashOfP('rest')],
  none: [crashOfP(...EVERYONE)],
  α: [],
  'α′': [crashOfP(...EVERYONE)],
  'α′′': [silenceOf('p')],
  γ_0: [crashOfP()],
  γ_j: [crashOfP('last')],
  'γ_{j+1}': [crashOfP('last', 'q')],
  γ_m: [crashOfP(...EVERYONE)],
  δ: [crashOfP('last'), silenceOf('q')],
  'δ′': [crashOfP('last', 'q'), silenceOf('q')],
  staircase: ['p', 'q', 'between', 'z'].map((role, delay) => ({ role, delay, missing: [] })),
};

/** Returns the execution with this name on these lines, or undefined if the lemma has none. */
export function lemmaStandIn(name: string, lines: readonly string[]): Execution | undefined {
  const crashes = CRASHES[name]?.map(({ role, delay, missing }): Crash => {
    const isReached = (line: string): boolean => line !== role && !missing.includes(line);
    const reaches = lines.flatMap((line, process) => (isReached(line) ? process : []));
    return { process: lines.indexOf(role), round: ROUND_K + delay, reaches };
  });

  // An earlier crash reaches someone, because a cross at the start of a round would mean silence.
  const earlier = lines.flatMap((line, process): readonly Crash[] =>
    line === 'crashed' ? [{ process, round: 1, reaches: [lines.indexOf('p')] }] : [],
  );
  return crashes && { inputs: lines.map(() => 0), crashes: [...earlier, ...crashes] };
}

/** Returns the broadcasts that all diagrams show: p's in round k, and the next in round k+1. */
export function lemmaSenders(lines: readonly string[], rounds: readonly string[]): Broadcast[] {
  const p = lines.indexOf('p');
  const next = lines.includes('q') ? lines.indexOf('q') : p;
  const relay = rounds.includes('k+1') ? [{ from: next, round: ROUND_K + 1 }] : [];
  return [{ from: p, round: ROUND_K }, ...relay];
}
