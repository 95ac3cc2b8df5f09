import fc from 'fast-check';
import { expect, test } from 'vitest';
import { windowProofFault } from '../../../src/kernel/byzantine/checker.js';
import { lyingProof, type NamedWindows } from '../../../src/proof/byzantine/construction.js';
import { firstWindowFault } from '../../../src/proof/byzantine/direction.js';
import { formatWindows } from '../../../src/proof/byzantine/format.js';
import { sameview } from '../../app/cli/sameview.js';
import { draws, slowLaw } from '../../law.js';
import { provesLiars } from '../../oracle/windows.js';

const CONSENSUS = lyingProof({ n: 3, f: 1 })!;
const BROADCAST = lyingProof({ n: 3, f: 1, validity: 'sender' })!;

function reversed(proof: NamedWindows): NamedWindows {
  return { ...proof, windows: proof.windows.toReversed() };
}

/** Exchanges the inputs 0 and 1. */
function mirrored(proof: NamedWindows): NamedWindows {
  const doubles = proof.doubles.map((double) => ({ ...double, input: 1 - double.input }));
  return { ...proof, doubles, names: doubles.map(({ process, input }) => `p${process}=${input}`) };
}

type Damage = (proof: NamedWindows, place: number, other: number) => NamedWindows;

const DAMAGES: readonly Damage[] = [
  (proof) => ({ ...proof, f: proof.f - 1 }),
  (proof, place) => ({ ...proof, windows: proof.windows.toSpliced(place % 3, 1) }),
  (proof, place) => ({
    ...proof,
    windows: [...proof.windows, ...proof.windows.toReversed().slice(0, place % 4)],
  }),
  (proof, place, other) => {
    const damaged = (members: readonly number[]) => members.with(0, other % proof.doubles.length);
    const windows = proof.windows.map((members, i) =>
      i === place % 3 ? damaged(members) : members,
    );
    return { ...proof, windows };
  },
  (proof, place, other) => {
    const doubles = proof.doubles.map((double, i) =>
      i === place % proof.doubles.length ? { ...double, input: other % 3 } : double,
    );
    return { ...proof, doubles };
  },
  (proof, place, other) => {
    const { length } = proof.doubles;
    const doubles = proof.doubles.map((double, i) =>
      i === place % length ? { ...double, hears: double.hears.with(0, other % length) } : double,
    );
    return { ...proof, doubles };
  },
];

slowLaw(
  [
    fc.constantFrom(CONSENSUS, lyingProof({ n: 4, f: 2 })!, lyingProof({ n: 3, f: 1 }, 'short')!),
    fc.constantFrom(mirrored, reversed),
    fc.array(fc.tuple(fc.constantFrom(...DAMAGES), fc.nat(), fc.nat()), { maxLength: 2 }),
  ],
  { numRuns: draws(8000) },
)(
  'a damaged proof from the inputs 1 is accepted only if it is still a proof',
  (original, turn, damages) => {
    const proof = damages.reduce(
      (damaged, [damage, place, other]) => damage(damaged, place, other),
      turn(original),
    );
    const isProof = provesLiars(proof) || provesLiars(mirrored(proof));

    const found = firstWindowFault(proof);

    expect(found === undefined).toBe(isProof);
    expect(found?.fault).toEqual(isProof ? undefined : windowProofFault(proof));
  },
);

test.each([
  ['consensus', mirrored(CONSENSUS)],
  ['consensus', reversed(CONSENSUS)],
  ['broadcast', mirrored(BROADCAST)],
  ['broadcast', reversed(BROADCAST)],
])('a proof for %s may start from input 1, and its figure decides 1', async (problem, proof) => {
  const stdin = formatWindows(proof);
  const verified = await sameview('verify -', { stdin });
  expect([verified.exit, verified.stdout]).toEqual([0, expect.stringContaining(problem)]);

  const figure = (await sameview('draw -', { stdin })).stdout.replace(/\s+/g, ' ');
  expect(figure).toMatch(/input 1, so .* decide 1\. But .* input 0\./);
  expect(figure).not.toContain('decide 0');
});

test.each([
  [
    'window.end',
    'the last window contains p2=1',
    { ...CONSENSUS, windows: CONSENSUS.windows.slice(0, 2) },
  ],
  [
    'window.end',
    'the last window contains p1=1',
    { ...CONSENSUS, windows: CONSENSUS.windows.slice(0, 1) },
  ],
  [
    'window.end',
    'p0 is Byzantine in the last',
    { ...BROADCAST, windows: BROADCAST.windows.slice(0, 2) },
  ],
  [
    'window.not-shared',
    'window 2 shares',
    { ...BROADCAST, windows: BROADCAST.windows.toSpliced(1, 1) },
  ],
  ['window.no-sender', 'in the first window', { ...CONSENSUS, validity: 'sender' as const }],
])('a damaged proof from input 1 is rejected with %s: %s', async (code, words, proof) => {
  const { exit, stdout } = await sameview('verify -', { stdin: formatWindows(mirrored(proof)) });
  expect(exit).toBe(1);
  expect(stdout).toContain(code);
  expect(stdout).toContain(words);
});
