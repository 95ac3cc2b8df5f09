import { expect, test } from 'vitest';
import { optionValue, withOption } from '../../../../src/app/playground/options/option-words.js';

const N = { long: '--processes', short: '-n', isSwitch: false };
const UNIFORM = { long: '--uniform', short: undefined, isSwitch: true };

test.each(['-n 3', '-n3', '--processes 3', '--processes=3'])(
  'a command-line option written as "%s" can be read, replaced and removed',
  (typed) => {
    const words = `solve ${typed} -f 1`.split(' ');
    expect(optionValue(words, N)).toBe('3');
    expect(withOption(words, N, '4').join(' ')).toBe('solve -n 4 -f 1');
    expect(withOption(words, N, undefined).join(' ')).toBe('solve -f 1');
  },
);

test('adds and removes a boolean flag without changing the next argument', () => {
  expect(withOption(['solve'], UNIFORM, 'on')).toEqual(['solve', '--uniform']);
  expect(withOption(['solve', '--uniform', '-n3'], UNIFORM, undefined)).toEqual(['solve', '-n3']);
});
