import fc from 'fast-check';
import { expect, test } from 'vitest';
import { draws, law, slowLaw } from '../../../../law.js';
import { told } from '../run-in.js';

/** Each event's host and clock. Host 0 sends to host 1, which sends to host 2. */
const EVENTS: readonly (readonly [host: number, clock: readonly number[]])[] = [
  [0, [1, 0, 0]],
  [0, [2, 0, 0]],
  [1, [2, 1, 0]],
  [1, [2, 2, 0]],
  [2, [0, 0, 1]],
  [2, [2, 2, 2]],
  [0, [3, 0, 0]],
];

const NAMES = fc.constantFrom(['0', '1', '2'], ['P1', 'P2', 'P3'], ['node0', 'node1', 'node2']);

/** The same log with positional clocks, and with host names in its clocks. */
function logsOf(events: typeof EVENTS, names: readonly string[]): readonly [string, string] {
  const log = (write: (clock: readonly number[]) => unknown): string =>
    events.map(([p, clock]) => `${names[p]} ${JSON.stringify(write(clock))} checkpoint\n`).join('');
  const named = (clock: readonly number[]) =>
    Object.fromEntries(names.map((name, p) => [name, clock[p]]).sort());
  return [log((clock) => clock), log(named)];
}

const ofEveryHost = fc
  .subarray([...EVENTS])
  .filter((events) => new Set(events.map(([host]) => host)).size === 3);

slowLaw([ofEveryHost, NAMES, fc.boolean()], { numRuns: draws(100) })(
  'the number in a host name gives its vector clock index, even if events are missing',
  async (events, names, isIncomplete) => {
    const [positional, named] = logsOf(events, names);
    expect(await told(positional, { isIncomplete })).toBe(await told(named, { isIncomplete }));
  },
);

law([NAMES.chain((names) => fc.shuffledSubarray([...names], { minLength: 3 }))], {
  numRuns: draws(100),
})(
  'in a complete log, clock indices are inferred from the clocks, not from the host names',
  async (names) => {
    const [positional, named] = logsOf(EVENTS, names);
    expect(await told(positional, {})).toBe(await told(named, {}));
  },
);

test('a host without events gets a name in the same pattern as the other hosts', async () => {
  expect(await told('P0 [1, 4] got it', {})).toContain('P0 has seen event 4 of P1');
});

test('it is an error if the hosts could be numbered from either 0 or 1', async () => {
  const error = await told('1 [2, 3, 0] x\n2 [2, 4, 5] x', { isIncomplete: true });
  expect(error).toContain('cannot determine which clock entry belongs to 1 or 2');
});
