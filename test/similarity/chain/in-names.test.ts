import { describe, expect, test } from 'vitest';
import { stepsFrom, Walk } from '../../../src/similarity/chain/chain.js';
import { inNames } from '../../../src/similarity/chain/name.js';
import { Connector } from '../../../src/similarity/connect/connector.js';
import { earlyUniformChain } from '../../../src/similarity/generate/early-uniform-chain.js';
import { STRATEGIES } from '../../../src/similarity/generate/strategy.js';
import { twoHalvesChain } from '../../../src/similarity/generate/two-halves.js';

const model = { n: 4, f: 2, rounds: 2 };
const steps = [...stepsFrom(STRATEGIES.textbook(model))];
const between = new Connector(model).construct(steps[7]!.execution, steps[130]!.execution);

const CHAINS = {
  textbook: STRATEGIES.textbook(model),
  short: STRATEGIES.short({ n: 6, f: 3, rounds: 2 }),
  'message loss': STRATEGIES.textbook({ n: 3, f: 2, rounds: 2, failures: 'message-loss' }),
  'early uniform': earlyUniformChain({ n: 5, f: 3, rounds: 3 }, 1),
  'two halves': twoHalvesChain({ ...model, failures: 'general-omission' }),
  ...(between.kind === 'connected' && { gap: between.chain }),
};

describe('the executions of a chain in other names', () => {
  const processes = ['Ann Lee', 'Bob', 'Cy', 'Di', 'Ed', 'Flo'];

  test.each(Object.entries(CHAINS))('%s: only processes and values change', (_, chain) => {
    const plain = new Walk(chain);
    const named = new Walk(inNames(chain, { processes, values: ['no', 'yes'] }));
    while (plain.next() && named.next())
      expect(named.name).toBe(
        plain.name
          .replace(/\bp(\d)/g, (_, p) => processes[p]!)
          .replace(/(?<=proposes? )\d/g, (value) => (value === '1' ? 'yes' : 'no')),
      );
  });
});
