import { expect, test } from 'vitest';
import { takesCoin } from '../../../../../src/topics/algorithms/engine/runtime/takes-coin.js';

test.each([
  ['(p, n, f, v, coin) => v', true],
  ['(p, n, f, v = Number(0), coin = 0.5) => v', true],
  ['(p, n = [1, 2], f, v, /* ) */ sharedCoin = () => 0) => v', true],
  ['({ init(p, n, f, v, coin = 0) {} }).init', true],
  ['({ init(p, n, f, v, coin = 0) {} }).init.bind({})', true],
  ['((self, p, n, f, v, coin = 0) => v).bind(null, {})', true],
  ['((self, p, n, f, coin = 0) => v).bind(null, {})', false],
  ['(p, n, f, v, depth = coinless) => v', false],
  ['(p, n, f, v = [..."coin"]) => "arguments"', false],
  ['(...all) => all', undefined],
  ['function (p) { return arguments[4]; }', undefined],
])('takesCoin tells whether the init function %s has a coin parameter (%s)', (source, expected) => {
  expect(takesCoin({ init: new Function(`return ${source}`)() })).toBe(expected);
});
