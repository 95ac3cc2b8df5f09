import { expect, test } from 'vitest';
import { type WindowProof, windowProofFault } from '../../../src/kernel/byzantine/checker.js';
import { lyingProof } from '../../../src/proof/byzantine/construction.js';
import { checkWindows, formatWindows } from '../../../src/proof/byzantine/format.js';
import { Random } from '../../../src/support/random.js';
import { IS_THOROUGH } from '../../law.js';
import { provesLiars } from '../../oracle/windows.js';

const SEVEN_LINES = `sameview/windows 1
n=3 f=1
p1=0 hears p0=1 p2=0
p2=0 hears p0=1 p1=0
p0=1 hears p1=1 p2=0
p1=1 hears p0=1 p2=0
p1=0 p2=0
p2=0 p0=1
p0=1 p1=1
`;

test.each([
  ['p1=0 hears', 'p3=0 hears', 'double.range 3:1'],
  ['p1=1 hears', 'p1=2 hears', 'double.range 6:1'],
  ['p0=1 p1=0', 'p0=1 p1=0b', 'double.unknown 4:17'],
  ['p0=1 p1=0', 'p1=1 p1=0', 'double.hears-twice 4:17'],
  ['p0=1 p1=0', 'p2=0 p1=0', 'double.hears-twice 4:12'],
  ['p0=1 p1=0', 'p0=1', 'double.hears-none 4:1'],
  ['n=3 f=1', 'n=4 f=2', 'double.hears-none 3:1'],
  ['p0=1 p1=1', 'p0=1 p2=1', 'window.unknown 9:6'],
  ['p1=0 p2=0', 'p1=0 p1=0', 'window.process-twice 7:6'],
  ['f=1', 'f=0', 'window.too-small 7:1'],
  ['p2=0 p0=1', 'p1=0 p0=1', 'window.hears-outside 8:6'],
  ['p2=0 p0=1', '', 'window.not-shared 9:1'],
  ['p1=0 p2=0', '', 'window.end 8:6'],
  ['p0=1 p1=1', '', 'window.end 8:1'],
  [/p1=0 p2=0.*/s, '', 'window.missing 6:21'],
  ['p1=1 hears', 'p1=0 hears', 'format.duplicate-key 6:1'],
  ['p1=1 hears', 'p1=1 sees', 'format.syntax 6:6'],
  ['f=1', 'f=4', 'model.faulty 2:5'],
  [/p1=1/g, 'P1＝1b', 'accepted'],
])(
  'replacing %s with "%s" in a Byzantine impossibility proof gives the result %s',
  async (from, to, expected) => {
    const read = await checkWindows([Buffer.from(SEVEN_LINES.replace(from, to))]);
    const fault = read.kind === 'invalid' ? read.diagnostic : read.fault;
    expect(fault ? `${fault.code} ${fault.at?.line}:${fault.at?.column}` : 'accepted').toBe(
      expected,
    );
  },
);

test('a proof is rejected if one of its scenarios has no correct process, even if f = n', () => {
  const proof = { n: 1, f: 1, doubles: [], windows: [[]] };
  expect(windowProofFault(proof)?.code).toBe('window.too-small');
});

test.each([-1, 0.5])(
  'a proof that refers to a process copy by the invalid index %d is rejected',
  (index) => {
    const proof = { ...lyingProof({ n: 2, f: 1 })!, windows: [[index]] };
    expect(windowProofFault(proof)?.code).toBe('window.unknown');
  },
);

test.each(['hexagon', 'short'] as const)(
  'the %s proof that Byzantine consensus is impossible is accepted exactly for n ≤ 3f',
  async (shape) => {
    for (let n = 2; n <= 12; n++)
      for (let f = 0; f <= n; f++) {
        const proof = { ...lyingProof({ n, f: n }, shape)!, f };
        expect(lyingProof({ n, f }, shape)).toEqual(n <= 3 * f ? proof : undefined);
        expect(provesLiars(proof)).toBe(n <= 3 * f);
        const fault = n <= 3 * f ? undefined : { code: 'window.too-small' };
        expect(await checkWindows([Buffer.from(formatWindows(proof))])).toMatchObject({
          proof,
          fault,
        });
      }
  },
);

test('the kernel and a naive checker agree on mutated Byzantine impossibility proofs', () => {
  const random = new Random(Number(process.env['SEED'] ?? 1));
  const verdicts = new Set<string | undefined>();
  for (let i = 0; i < (IS_THOROUGH ? 100_000 : 10_000); i++) {
    const proof = mutant(random);
    const fault = windowProofFault(proof);
    verdicts.add(fault?.code);
    if ((fault === undefined) !== provesLiars(proof)) expect.fail(JSON.stringify({ fault, proof }));
  }
  // Acceptance, and each of the eleven faults.
  expect(verdicts.size).toBe(12);
});

function mutant(random: Random): WindowProof {
  const n = 2 + random.below(5);
  const right = lyingProof({ n, f: Math.ceil(n / 3) }, random.pick(['hexagon', 'short'] as const))!;
  const doubles = right.doubles.map((it) => ({ ...it, hears: [...it.hears] }));
  const windows = right.windows.map((it) => [...it]);
  const proof = { ...right, doubles, windows };
  const edit = <T>(list: T[], item: T) =>
    list.splice(random.below(list.length + 1), random.below(2), ...[item].slice(random.below(2)));
  const anyDouble = () => random.below(doubles.length + 2) - 1;
  const anyList = () => random.pick([random.pick(doubles)!.hears, random.pick(windows) ?? []])!;
  const changes = [
    () => edit(anyList(), anyDouble()),
    () => edit(windows, [...anyList()]),
    () => windows.splice(random.below(3)),
    () => Object.assign(proof, { f: random.below(n + 1) }),
    () => Object.assign(random.pick(doubles)!, { input: random.below(3) }),
    () => Object.assign(random.pick(doubles)!, { process: random.below(n + 1) }),
    () => {
      const [list, d] = [anyList(), random.below(doubles.length)];
      const twin = list.findIndex((it) => doubles[it]?.process === doubles[d]!.process);
      if (twin >= 0) list[twin] = d;
    },
  ];
  for (let left = 1 + random.below(3); left > 0; left--) random.pick(changes)!();
  return proof;
}

test('a proof for a broadcast needs a correct sender with the right input at both ends', () => {
  const proof = lyingProof({ n: 3, f: 1, validity: 'sender' })!;
  const faultWith = (windows: WindowProof['windows']) => windowProofFault({ ...proof, windows });
  expect(faultWith(proof.windows)).toBe(undefined);
  expect(faultWith(proof.windows.slice(1))).toEqual({
    code: 'window.no-sender',
    index: 0,
    value: 0,
  });
  expect(faultWith(proof.windows.toReversed())).toMatchObject({ code: 'window.end', index: 0 });
});
