import { describe, expect, test } from 'vitest';
import { at, stepsFrom } from '../../../src/similarity/chain/chain.js';
import { length } from '../../../src/similarity/chain/derivation.js';
import { STRATEGIES } from '../../../src/similarity/generate/strategy.js';
import { check } from '../../kernel/chain/judged.js';
import { largest } from '../../law.js';
import { x } from '../../notation.js';
import { faultsOf } from '../../oracle/faults.js';
import { judge } from '../../oracle/judge.js';
import { provable, sizes } from '../chain/sizes.js';

const shortOf = (above: bigint, most: bigint) =>
  sizes(8).filter((it) => {
    const links = length(STRATEGIES.short(it).derivation);
    return above < links && links <= most;
  });

/** Each strategy, its models up to a number of processes, and those that are checked in full. */
const CHAINS = [
  ['textbook', provable, [...provable(6), ...largest(...provable(7).filter(({ n }) => n === 7))]],
  ['short', sizes, [...shortOf(0n, 400n), ...largest(...shortOf(400n, 2600n))]],
] as const;

describe.each(CHAINS)('the %s chain', (name, upTo, whole) => {
  const chainOf = STRATEGIES[name];

  test.each(whole)('proves the bound and has its declared length: %j', (model) => {
    const chain = chainOf(model);
    const [start, end] = [x('0'.repeat(model.n)), x('1'.repeat(model.n))];
    const links = Number(length(chain.derivation));
    const verdict = check(model, stepsFrom(chain), 'bound');
    expect(verdict).toEqual({ kind: 'accepted', claim: 'bound', model, links, start, end });
  });

  test.each(upTo(5))('names every witness, and a naive checker accepts it: %j', (model) => {
    const steps = [...stepsFrom(chainOf(model))];
    expect(steps.flatMap(({ execution }) => faultsOf(model, execution))).toEqual([]);
    expect(steps.map(({ witness }) => witness !== undefined)).toEqual(steps.map((_, i) => i > 0));
    expect(judge(model, steps, 'bound')).toMatchObject({ kind: 'accepted' });
  });

  test.each(upTo(6))('changes something in every link: %j', (model) => {
    const spelled = [...stepsFrom(chainOf(model))].map(({ execution }) =>
      JSON.stringify(execution),
    );
    expect(spelled.filter((execution, i) => execution === spelled[i - 1])).toEqual([]);
  });

  test.each(upTo(5))('gives the same steps by index as by iteration: %j', (model) => {
    const chain = chainOf(model);
    const steps = [...stepsFrom(chain)];
    expect(steps.map((_, i) => at(chain, BigInt(i)))).toEqual(steps);
  });
});
