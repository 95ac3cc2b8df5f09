import type { Accepted } from '../../kernel/chain/verdict.js';
import { type Execution, isUnanimous } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import type { ProofAccepted } from '../../kernel/proof/verdict.js';
import { briefExecution } from '../../lower-bound/chain/notation.js';
import type { AcceptedLong, Merged } from '../../lower-bound/chain/shard/merge.js';
import { formatShard, type Shard } from '../../lower-bound/chain/shard/shard.js';
import { failuresOf } from '../../lower-bound/failures/failure-kinds.js';
import { count } from '../../text/count.js';
import { exactNumber } from '../../text/json.js';

/** An accepted chain, or a proof that stands for one. `shard` says which part of a chain it is. */
export type ProvenChain = (Accepted | AcceptedLong | Merged | ProofAccepted) & {
  readonly shard?: Shard | undefined;
};

/** What an accepted chain proves, or a proof that stands for one: a sentence per line. */
export function conclusion(
  proven: ProvenChain,
  { withChance = false, first = 0 } = {},
): readonly string[] {
  const { claim, model, links, start, end } = proven;
  const [from, to] = [start, end].map((it) => briefExecution(it, first));
  if (links.toString() === '0')
    return [`one execution, ${from}, and no link: this proves nothing about any other.`];
  const ends =
    `${lengthWords(proven)} from ${from} to ${to}, each ` +
    'witnessed by a process that is correct in both executions and sees the same.';
  const checked =
    'cases' in proven
      ? [`It takes ${count(proven.cases.length, 'case')} of its lemmas, each checked once.`]
      : [];
  const proves = claim === 'bound' ? boundWords(model) : similarWords(proven);
  const chance = withChance && claim === 'bound' ? [chanceWords(model, links)] : [];
  return [
    ends,
    ...checked,
    ...proves,
    ...chance,
    ...('results' in proven ? [trustWords(proven)] : []),
  ];
}

function trustWords({ results }: Merged): string {
  return (
    `This trusts ${count(results, 'result')} of earlier checks: no link was checked again, and ` +
    'write access to such a file is enough to forge it.'
  );
}

function lengthWords(proven: ProvenChain): string {
  const links = count(proven.links, 'link');
  if (!('cases' in proven)) return links;
  const digits = proven.links.toString().length;
  return `a proof that stands for ${links}${digits > 12 ? ` (${digits} digits)` : ''}`;
}

function boundWords(model: Model): readonly string[] {
  return [
    'So every algorithm decides alike at both ends. But validity demands 0 where all ' +
      'propose 0, and 1 where all propose 1:',
    impossibility(model),
  ];
}

function similarWords({ model, start, end, shard }: ProvenChain): readonly string[] {
  return [
    `So every algorithm that solves ${consensus(model)} in ` +
      `${count(model.rounds, 'round')} if ${crashes(model)} decides the same in both.`,
    shard
      ? `This is shard ${formatShard(shard)} of a chain. It takes all shards to prove more.`
      : notTheBound(model, start, end),
  ];
}

function notTheBound(model: Model, start: Execution, end: Execution): string {
  const { n } = model;
  if (isUnanimous(start, 0) && isUnanimous(end, 1))
    return `With these ends the chain also proves the lower bound: ${impossibility(model)}`;
  if (isUnanimous(start, 1) && isUnanimous(end, 0))
    return 'This is the chain of the lower bound read backwards: that begins where all propose 0.';
  const [zeros, ones] = ['0', '1'].map((digit) => (n <= 12 ? digit.repeat(n) : `all-${digit}`));
  return `This is not the lower bound: that needs a chain from ${zeros} to ${ones}.`;
}

/** The theorem for one model. */
export function impossibility(model: Model): string {
  return (
    `no algorithm solves ${consensus(model)} among n=${count(model.n, 'process')} in ` +
    `${count(model.rounds, 'round')} if ${crashes(model)}.`
  );
}

/** The problem to solve: consensus on 0 and 1, or on more values. */
export function consensus({ values = 2 }: Model): string {
  return values === 2 ? 'consensus' : `consensus on ${values} values`;
}

/** What may fail, as it stands after "if". */
export function crashes(model: Model): string {
  return failuresOf(model).condition(model.f);
}

/*
 * What the length L of a chain from α^0 to α^n says (docs: the similarity graph, what a length
 * means). Any chain gives the bounds. The shortest one gives the best bounds, but they are reached
 * only if validity is demanded in α^0 and α^n alone: a chain between other executions in which all
 * propose the same can be shorter.
 */

/** What any chain of this length says about randomised algorithms. */
export function chanceWords({ rounds }: Model, links: number | bigint): string {
  const share = links < 1e12 ? `1/${BigInt(links) + 1n}` : '1/(links+1)';
  return (
    `Every randomised algorithm of ${count(rounds, 'round')} fails in some execution with ` +
    `probability at least ${share}, if the failures are fixed before the coins are thrown.`
  );
}

export function chanceData(links: number | bigint): { readonly failsOneIn: number | string } {
  return { failsOneIn: exactNumber(BigInt(links) + 1n) };
}

/** What the length of a shortest chain says: a sentence per line. */
export function shortestWords(model: Model, links: number): readonly string[] {
  const apart = links === 2 ? '1' : `1/${links - 1}`;
  return [
    chanceWords(model, links),
    `In approximate agreement on [0, 1], two correct processes sometimes decide ${apart} apart ` +
      'or more.',
    ...(isExact(model)
      ? ['Both are exact with a common coin, if validity is demanded only where nothing fails.']
      : []),
  ];
}

export function shortestData(model: Model, links: number): object {
  const exactForWeakValidity = isExact(model);
  return {
    chance: { ...chanceData(links), exactForWeakValidity },
    approximateAgreement: { apartOneIn: links - 1, exactForWeakValidity },
  };
}

/** The algorithms that reach the bounds know only the inputs 0 and 1. */
function isExact({ values = 2 }: Model): boolean {
  return values === 2;
}
