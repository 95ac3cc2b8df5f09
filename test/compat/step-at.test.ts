import { expect, test } from 'vitest';
import { generate, type Step, stepAt } from '../../src/index.js';

/* These programs must also pass the type check. */

const chain = generate({ n: 3, f: 1 });

test('a program for 1.10.0 adds its own steps to those from stepAt', () => {
  const own: Step = { execution: chain.start, witness: 1 };
  const steps = [stepAt(chain, 0n)];
  steps.push(own, { execution: chain.start, witness: 2 });
  let last = stepAt(chain, 1n);
  last = own;
  const mapped = [0n, 1n].map((i) => stepAt(chain, i));
  mapped.push(last);
  expect([steps.length, mapped.length]).toEqual([3, 3]);
});

test('a program for 1.11.0 reads the name as a string, and mixes in a loop’s steps', () => {
  const { name, witness } = stepAt(chain, 1n);
  const names: string[] = [name, stepAt(chain, 1n).name.trim()];
  const named: { readonly name: string } = stepAt(chain, 1n);
  const steps = [...chain];
  steps.push(stepAt(chain, 1n));
  expect([...names, named.name, steps.at(-1)?.name]).toEqual(new Array(4).fill('α_1^0'));
  expect(witness).toBe(1);
});

test('the expected type cannot add a field to a step', () => {
  // @ts-expect-error A step has no label.
  const step: Step & { readonly label: string } = stepAt(chain, 1n);
  expect(step.label).toBeUndefined();
});
