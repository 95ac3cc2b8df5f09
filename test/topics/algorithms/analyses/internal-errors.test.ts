import { afterEach, expect, test, vi } from 'vitest';
import type { Algorithm } from '../../../../src/topics/algorithms/algorithm/algorithm.js';
import { phaseKing } from '../../../../src/topics/algorithms/algorithm/bundled/byzantine/phase-king.js';
import { floodset } from '../../../../src/topics/algorithms/algorithm/bundled/crash/floodset.js';
import { refute } from '../../../../src/topics/algorithms/analyses/refute.js';
import { valence } from '../../../../src/topics/algorithms/analyses/valence/valence.js';
import { Recorder } from '../../../../src/topics/algorithms/engine/runtime/recorder.js';
import { StateTables } from '../../../../src/topics/algorithms/engine/search/tables/state-tables.js';
import { SymmetricTables } from '../../../../src/topics/algorithms/engine/search/tables/symmetric-tables.js';
import { sameview } from '../../../app/cli/sameview.js';
import { slowTest } from '../../../law.js';
import { byProof, exhaustive } from './request.js';

afterEach(() => void vi.restoreAllMocks());

const BUG = new TypeError('a planted bug');

function plant(owner: object, method: string): void {
  vi.spyOn(owner as Record<string, () => unknown>, method).mockImplementation(() => {
    throw BUG;
  });
}

slowTest.each([
  ['the symmetric search', SymmetricTables, () => refute(floodset, exhaustive(3, 1))],
  [
    'the search that compares states',
    StateTables,
    () => refute(phaseKing, { ...exhaustive(5, 1), failures: 'byzantine' }),
  ],
  ['the tables for single executions', StateTables, () => refute(floodset, byProof(16, 2, 2))],
  ['the valence graph', StateTables, () => valence(floodset, { n: 3, f: 1 })],
])('a bug in %s is neither blamed on the algorithm nor swallowed', (_, Tables, job) => {
  plant(Tables.prototype, 'receive');
  expect(job).toThrow(BUG);
});

test('an internal bug in applying the n ≤ 3f impossibility proof is not swallowed', () => {
  class Failing extends Recorder {
    override enter(...call: Parameters<Recorder['enter']>): void {
      if (this.double !== undefined) throw BUG;
      super.enter(...call);
    }
  }
  const recorder = new Failing(
    Recorder.sized({ n: 6, f: 2, rounds: 6, failures: 'send-omission' }).cells,
  );
  expect(() => refute(phaseKing, { n: 6, f: 2, failures: 'byzantine' }, recorder)).toThrow(BUG);
});

test('the command exits with 70 after a bug in the search', async () => {
  plant(SymmetricTables.prototype, 'receive');
  expect((await sameview('refute floodset -n 3 -f 1 --exhaustive')).exit).toBe(70);
});

slowTest('a getter in a message that throws in a rare state is blamed on the algorithm', () => {
  const rare: Algorithm<string, object> = {
    name: 'rare getter',
    rounds: () => 3,
    init: (p, _n, _f, input) => `${p}${input}`,
    send: (view) => ({
      get text() {
        if (view === '41 123 3') throw new Error('surprise');
        return 0;
      },
    }),
    receive: (view, _round, inbox) => `${view} ${inbox.map((it) => it.from).join('')}`,
    decide: () => 0,
  };
  expect(refute(rare, exhaustive(5, 3, ['agreement']))).toMatchObject({
    fault: {
      code: 'algorithm.threw',
      error: 'Error: surprise',
      call: { function: 'send', process: 4, round: 3 },
    },
  });
});

slowTest(
  'executions are not merged if a state has a fake Map, Object.create(Map.prototype)',
  () => {
    const pretending: Algorithm<{ seen: number; fake: object }, number> = {
      ...floodset,
      init: (_p, _n, _f, input) => ({ seen: 1 << input, fake: Object.create(Map.prototype) }),
      send: ({ seen }) => seen,
      receive: (state, round, inbox) => ({
        ...state,
        seen: floodset.receive(state.seen, round, inbox),
      }),
      decide: ({ seen }) => floodset.decide(seen),
    };
    expect(refute(pretending, exhaustive(3, 1))).toMatchObject({
      kind: 'proven',
      coverage: { kind: 'each' },
    });
  },
);
