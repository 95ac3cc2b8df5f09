import fc from 'fast-check';
import { expect, test } from 'vitest';
import { refute } from '../../../../../../src/topics/algorithms/analyses/refute.js';
import { replay } from '../../../../../../src/topics/algorithms/analyses/replay.js';
import { sharedFolder } from '../../../../../folder.js';
import { largest } from '../../../../../law.js';
import { x } from '../../../../../notation.js';
import {
  expectOfGenerated,
  expectVerdictOf,
  ownProcesses,
  summaryOf,
} from '../../../../../oracle/own-processes.js';
import { exhaustive } from '../../../analyses/request.js';
import { HIDDEN_STORES, loadedFrom, type Parts, STORES, scriptOf } from './stateful.js';

const folder = sharedFolder();
const one = fc.constantFrom<string[]>;

const aWrite = (...conditions: string[]) =>
  fc
    .tuple(one('false', 'true', 's.p === 1', ...conditions), one('0', '1', 's.p', 'get(s) + 1'))
    .map(([condition, value]) => `if (${condition}) set(s, ${value})`);

const someParts: fc.Arbitrary<Parts> = fc.record({
  store: one(...Object.keys({ ...STORES, ...HIDDEN_STORES })),
  place: fc.constantFrom('inline', 'file', 'package'),
  init: aWrite('false', 'v === 0'),
  send: aWrite('false', 'round === 2 && to === 0'),
  receive: aWrite('inbox.length < 2', 'round === 2 && inbox.length < 2 && s.known[0] === 2'),
  message: one('s.known', 's.known', 'get(s) === 1 ? undefined : s.known'),
  decision: one('least', 'get(s) === 1 ? 1 : least', 'get(s) > 6 ? 0 : least'),
});

const processes = ownProcesses(process.execPath, 'process.mjs');

test('code with module variables is tested as if each process had its own copy', async () => {
  await expectOfGenerated(someParts, async (parts) => {
    const result = refute(await loadedFrom(folder, parts), exhaustive(3, 1));
    // A counter can make the same execution end differently the second time.
    if (result.kind === 'faulty' && result.fault.code === 'algorithm.not-deterministic')
      expect(parts.decision + String(parts.message)).toContain('get(s)');
    else expectVerdictOf(processes(scriptOf(parts)), result);
    return summaryOf(result);
  });
});

/** p4 has this view in exactly one of the 255,872 executions with n=5 and f=2. */
const RARE = `s.p === 4 && round === 2 && s.known.join('') === '22111' &&
  inbox.map((m) => m.from + ':' + m.message.join('')).join() === '2:12111,3:20111'`;

const RARE_STORES = ['memo', 'stack', 'hidden', 'byKey', 'Node.last', 'get.note'];

test.each(largest(...RARE_STORES))(
  'a write to %s in one execution of 255,872 is noticed',
  async (store) => {
    const parts = {
      store,
      place: 'file' as const,
      receive: `if (${RARE}) set(s, 1)`,
      decision: 'get(s) ? 1 : least',
    };
    const algorithm = await loadedFrom(folder, parts);
    const result = refute(algorithm, { n: 5, f: 2, shrinkLimit: 0 });
    expect(result).toMatchObject({ sideEffects: { changes: store } });
    expect(['refuted', 'not-found']).toContain(result.kind);
    expect(replay(algorithm, x('10111 p0@1:p2 p1@1:p3'), { f: 2 })).toMatchObject({
      violations: [{ property: 'agreement' }],
    });
  },
);
