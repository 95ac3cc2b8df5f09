import { expect, test } from 'vitest';
import { mayNeedNewerRuntime } from '../../../src/topics/teaching/algorithms/newer-runtime.js';

test.each([
  ['TypeError: seen.union is not a function', true],
  ['TypeError: (intermediate value).take is not a function', true],
  ['TypeError: Object.groupBy is not a function or its return value is not iterable', true],
  ['TypeError: (0 , import_node_util.diff) is not a function', true],
  ['ReferenceError: Iterator is not defined', true],
  ["AttributeError: module 'itertools' has no attribute 'batched'", true],
  ["AttributeError: 'int' object has no attribute 'bit_count'", true],
  ["ImportError: cannot import name 'override' from 'typing'", true],
  ['TypeError: zip() takes no keyword arguments', true],
  ['ReferenceError: seen is not defined', false],
  ['ReferenceError: MAX is not defined', false],
  ['TypeError: helper is not a function', false],
  ["AttributeError: 'Process' object has no attribute 'seen'", false],
  ["AttributeError: 'NoneType' object has no attribute 'add'", false],
  ['KeyError: 0', false],
])('%s may be due to an older runtime: %s', (found, expected) => {
  expect(mayNeedNewerRuntime({ code: 'algorithm.rounds', found })).toBe(expected);
});
