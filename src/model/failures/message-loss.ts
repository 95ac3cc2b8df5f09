import type { Execution, Omission } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { binomial } from '../../support/collections/binomial.js';
import { fullSet } from '../../support/collections/bits.js';
import { count } from '../../support/text/count.js';
import { setAgreement } from './bounds.js';
import type { FailedSoFar, FailureKind, History, RoundOutcome } from './failure-kind.js';
import { withFailures } from './omissions.js';

/**
 * No process is faulty, but any f messages may be lost in each round. For n = 2 this is the Two
 * Generals problem, and f = n−1 is the bound of Santoro and Widmayer (1989).
 */
export const MESSAGE_LOSS: FailureKind = {
  blamesProcesses: false,
  allows: allowsNumbered(0),
  allowsNumbered,
  rangeOfF: (n) =>
    `with n=${count(n, 'process')}, 0 to ${n * (n - 1)} messages can be lost per round`,
  condition: (f) =>
    f > 0 ? `up to ${count(f, 'message')} may be lost per round` : 'no message is lost',
  budget: (f) => (f > 0 ? `up to ${count(f, 'lost message')} per round` : 'no lost messages'),
  omits: ['network'],
  lossOf: () => 'network',
  mostLost: ({ f }) => f,
  mostAtOnce: 0,
  mostFailing: () => 0,
  allowed,
  ways,
  coupledWays,
  execution,
  consensus: { most: (model) => floodingRounds(model) - 1, reason: whySolvable },
  setAgreement: setAgreement(
    () => 0,
    () => 'this construction relies on crashes, and this model has none',
  ),
  construction: 'losses',
  unbuilt,
  coq: 'Failing MessageLoss',
};

/**
 * The number of rounds needed to flood one process's knowledge to all processes. Once k processes
 * know a value, it takes k lost messages to hide it from one other process. A chain exists for any
 * smaller number of rounds (see src/similarity/README.md).
 */
function floodingRounds({ n, f }: Model): number {
  if (n > 1 && f >= n - 1) return Number.POSITIVE_INFINITY;
  let rounds = 0;
  for (let k = 1; k < n; k = n - Math.floor(f / k)) rounds++;
  return rounds;
}

function whySolvable(model: Model): string {
  if (model.n === 1) return 'a single process can decide its own input without communicating';
  return (
    `with f ≤ n−2, ${count(floodingRounds(model), 'round is', 'rounds are')} enough to solve ` +
    "consensus by flooding p0's input (if k processes know it, all but at most ⌊f/k⌋ know it " +
    'one round later)'
  );
}

function unbuilt(strategy: 'textbook' | 'short', { n, f, rounds }: Model): string | undefined {
  if (strategy === 'short') return 'the short chain relies on crashes, and this model has none';
  if (rounds === 0 || f >= n - 1) return undefined;
  return (
    `the textbook chain loses n−1 = ${n - 1} messages in a round, ` +
    `but this model allows at most f=${f}`
  );
}

/** Keeps only the first f lost messages of each round. */
function allowed({ inputs, omissions = [] }: Execution, { f }: Model): Execution {
  const left = new Map<number, number>();
  const kept = omissions.map((omission) => {
    const room = left.get(omission.round) ?? f;
    const peers = omission.peers.slice(0, room);
    left.set(omission.round, room - peers.length);
    return { ...omission, peers };
  });
  return withLosses(inputs, kept);
}

/** Each set of at most f lost messages is a separate outcome. */
function ways({ n, f }: FailedSoFar): readonly RoundOutcome[] {
  const all = [{ lost: 0, must: new Array<number>(n).fill(fullSet(n)) }];
  for (let from = 0; from < n; from++)
    for (let to = 0; to < n; to++)
      for (const { lost, must } of from === to ? [] : all.filter((it) => it.lost < f))
        all.push({ lost: lost + 1, must: must.with(to, must[to]! & ~(1 << from)) });
  const may = new Array<number>(n).fill(0);
  return all.map(({ must }) => ({ faulty: 0, must, may }));
}

/** The number of outcomes of a round, which is the number of sets of at most f messages. */
function coupledWays({ n, f }: Model): number {
  let sets = 0;
  for (let lost = 0; lost <= f && Number.isFinite(sets); lost++)
    sets += Number(binomial(n * (n - 1), lost));
  return sets;
}

function execution({ inputs, rounds }: History): Execution {
  const omissions = rounds.flatMap(({ heard }, i) =>
    inputs.map((_, process): Omission => {
      const peers = heard.flatMap((senders, q) => ((senders >>> process) & 1 ? [] : [q]));
      return { process, round: i + 1, kind: 'network', peers };
    }),
  );
  return withLosses(inputs, omissions);
}

function withLosses(inputs: Execution['inputs'], all: readonly Omission[]): Execution {
  const omissions = all.filter(({ peers }) => peers.length > 0);
  return withFailures(inputs, [], omissions);
}

function allowsNumbered(first: number): string {
  const example = `p${first}/1-p${first + 1}`;
  return `only the network can fail, by losing messages as in "${example}"`;
}
