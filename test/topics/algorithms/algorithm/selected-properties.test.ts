import { expect, test } from 'vitest';
import { floodset } from '../../../../src/topics/algorithms/algorithm/bundled/crash/floodset.js';
import { refute } from '../../../../src/topics/algorithms/analyses/refute.js';
import { slowTest } from '../../../law.js';

const holds = () => true;
const fails = () => false;

const verdict = (properties: Record<string, () => boolean>, selected?: readonly string[]) =>
  refute({ ...floodset, properties }, { n: 3, f: 1, properties: selected });

const violating = (name: string) => ({
  kind: 'refuted',
  counterexample: { violation: { property: 'own', name } },
});

slowTest('"all" selects the standard properties and the custom ones', () => {
  expect(verdict({ fair: fails }, ['all'])).toMatchObject(violating('fair'));
  expect(verdict({ fair: holds }, ['all'])).toMatchObject({
    kind: 'proven',
    problem: { properties: ['agreement', 'validity', 'termination', 'uniform', 'fair'] },
  });
});

test.each(['validity', 'own-validity', 'all'])('%s selects a custom "validity"', (name) => {
  expect(verdict({ validity: fails }, [name])).toMatchObject(violating('own-validity'));
});

test('a custom "validity" does not replace the standard one', () => {
  const zero = { ...floodset, decide: () => 0, properties: { validity: holds } };
  expect(refute(zero, { n: 3, f: 1, properties: ['validity'] })).toMatchObject({
    counterexample: { violation: { property: 'validity' } },
  });
});

test('custom properties are checked unless others are selected', () => {
  expect(verdict({ fair: fails })).toMatchObject(violating('fair'));
});

test('a custom "validity" that is not selected is reported as unchecked', () => {
  expect(verdict({ validity: fails, 'own-validity': holds }, ['agreement'])).toMatchObject({
    kind: 'proven',
    unchecked: ['own-own-validity', 'own-validity'],
  });
});
