import fc from 'fast-check';
import { expect, test } from 'vitest';
import { check, generate } from '../../../src/index.js';
import { Checker } from '../../../src/kernel/chain/checker.js';
import type { Model } from '../../../src/kernel/model/model.js';
import { formatNumbered } from '../../../src/model/notation/notation.js';
import { modelText } from '../../../src/model/variant.js';
import { checkChain } from '../../../src/proof/check/check-chain.js';
import type { CheckedChain } from '../../../src/proof/check/checked-chain.js';
import { explainFaults } from '../../../src/proof/faults/explain-fault.js';
import type { ChainRequirements } from '../../../src/proof/requirements/requirements.js';
import type { Step } from '../../../src/similarity/chain/chain.js';
import { sameview } from '../../app/cli/sameview.js';
import { draws, premise, slowLaw } from '../../law.js';
import { x } from '../../notation.js';

const MODEL = { n: 3, f: 1, rounds: 1 } as const;
const MODELS = [
  MODEL,
  { ...MODEL, values: 3 },
  { ...MODEL, failures: 'send-omission' },
  { ...MODEL, f: 2, failures: 'message-loss' },
] as const;

/** The generated chain from its end to its start. */
function backwardsSteps(model: (typeof MODELS)[number]): readonly Step[] {
  const steps = [...generate(model)].reverse();
  return steps.map(({ execution }, i) => ({ execution, witness: steps[i - 1]?.witness }));
}

function linesOf(steps: readonly Step[], first = 0): readonly string[] {
  return steps.map(({ execution, witness }) => {
    const sign = witness === undefined ? '' : `~p${witness + first} `;
    return sign + formatNumbered(execution, first);
  });
}

function textOf(model: Model, lines: readonly string[], first = 0): string {
  return `sameview/chain 2\n${modelText(model)} first=${first}\n${lines.join('\n')}\n`;
}

const LINES = linesOf(backwardsSteps(MODEL));
const PROOF = textOf(MODEL, LINES);

type Edit = (lines: readonly string[], at: number) => readonly string[];

/** After each of these edits, the lines are no finished chain from α^n to α^0. */
const SPOILERS: readonly Edit[] = [
  (lines, at) => lines.slice(0, at),
  (lines, at) => [lines[at]!.replace(/^~p\d /, ''), ...lines.slice(at + 1)],
  (lines, at) => lines.with(at, lines[at]!.replace(/^~p\d/, '~p7')),
  (lines, at) => lines.toSpliced(at, 0, '~ 0?1'),
  (lines, at) => [...lines.slice(0, Math.min(at, 9)), '≈ 000'],
  (lines) => [...lines, '~ 000 p0@1:p1,p2'],
  (lines) => [...lines, ...lines.toReversed().map((it) => it.replace(/^(~p\d )?/, '~ '))],
];

/** Each requirement, and whether a finished chain from α^n proves the bound under it. */
const REQUIREMENTS: readonly (readonly [ChainRequirements, boolean])[] = [
  [{}, true],
  [{ claim: 'bound' }, true],
  [{ claim: 'bound', witnesses: true, links: 3 }, true],
  [{ claim: 'bound', links: 1000 }, false],
  [{ claim: 'bound', model: { n: 4, f: 1 } }, false],
  [{ claim: 'similar' }, false],
  [{ from: x('111') }, false],
  [{ to: x('000') }, false],
  [{ claim: 'bound', from: x('111'), to: x('000') }, false],
];

function resultOf(checked: CheckedChain): object {
  const { status, requirements, gaps } = checked;
  if (status !== 'rejected') {
    return {
      status,
      gaps: gaps.length,
      verdict: 'kernelVerdict' in checked && checked.kernelVerdict,
    };
  }
  const faults = explainFaults(checked.faulty, requirements, 'all');
  return { status, gaps: gaps.length, ...checked.faulty, faults };
}

/** The part of a result that names no inputs. */
function outlineOf(checked: CheckedChain): object {
  const { status, requirements, gaps } = checked;
  if (status !== 'rejected') {
    return {
      status,
      gaps: gaps.length,
      claim: checked.kernelVerdict?.claim,
      links: checked.kernelVerdict?.links,
    };
  }
  const faults = explainFaults(checked.faulty, requirements, 'all');
  const places = faults.map(({ code, at }) => ({ code, at }));
  return { status, gaps: gaps.length, ...checked.faulty, faults: places };
}

/** Swaps the inputs 0 and 1, which turns a chain from α^n into one from α^0. */
function mirrored(line: string): string {
  return line.replace(/(?<=^| )[01]{3}\b/, (inputs) =>
    inputs.replace(/./g, (bit) => `${1 - +bit}`),
  );
}

slowLaw(
  [
    fc.constantFrom(...MODELS),
    fc.option(fc.tuple(fc.constantFrom(...SPOILERS), fc.nat()), { freq: 3 }),
    fc.constantFrom(...REQUIREMENTS),
    fc.record({ all: fc.boolean(), gaps: fc.constantFrom('reject', 'check') }),
    fc.constantFrom(0, 1),
  ],
  { numRuns: draws(1600) },
)(
  'a finished chain from all 1 to all 0 is a proof, and any other is like its mirror image',
  async (model, spoiler, [requirements, allowsProof], mode, first) => {
    const lines = linesOf(backwardsSteps(model), first);
    const edited = spoiler ? spoiler[0](lines, 1 + (spoiler[1] % (lines.length - 1))) : lines;
    const text = textOf(model, edited, first);
    const options = { requirements, ...mode };

    const checked = await checkChain(text, options);

    if (premise(!spoiler && allowsProof)) {
      const kernelVerdict = { claim: 'bound', model, links: lines.length - 1 };
      expect(checked).toMatchObject({ status: 'proof', kernelVerdict });
      return;
    }

    expect(checked.status).not.toBe('proof');
    const asksForOtherChain =
      requirements.claim === 'similar' || requirements.from || requirements.to;
    if (asksForOtherChain || edited[0] !== '111') {
      const forwards = await checkChain(text, { ...options, isForwardsOnly: true });
      expect(resultOf(checked)).toEqual(resultOf(forwards));
    } else {
      const mirror = await checkChain(textOf(model, edited.map(mirrored), first), options);
      expect(outlineOf(checked)).toEqual(outlineOf(mirror));
    }
  },
);

test('the kernel accepts such a chain as the bound under weak validity', () => {
  const checker = new Checker({ ...MODEL, problem: { validity: 'weak' } }, 'bound');
  for (const { execution, witness } of backwardsSteps(MODEL)) {
    checker.push(execution, witness);
  }
  expect(checker.verdict()).toMatchObject({ kind: 'accepted', claim: 'bound' });
});

test('check, verify, draw and the library call it a proof', async () => {
  for (const command of ['check - --strict', 'verify -']) {
    const { exit, stdout, stderr } = await sameview(command, { stdin: PROOF });
    expect([exit, stderr]).toEqual([0, '']);
    expect(stdout).toContain('a valid chain of 15 links from 111 to 000\nNo algorithm solves');
  }
  expect((await sameview('draw -', { stdin: PROOF })).stderr).toBe('');
  expect(await check(PROOF)).toMatchObject({ verified: true, provesBound: true, warnings: [] });
});

test('it proves no more than its rounds allow', async () => {
  const stdin = textOf({ ...MODEL, n: 4, f: 2, rounds: 0 }, ['1111', '~ 0011', '~ 0000']);
  const { exit, stdout } = await sameview('verify -', { stdin });
  expect([exit, stdout]).toEqual([1, expect.stringContaining('claim.few-rounds')]);
});

test('statements that run backwards are verified for a range of sizes', async () => {
  const stdin = 'n=3 f=0\nα^{n-i} ~ α^{n-i-1}\n';
  expect((await sameview('verify - -n 2..5 -f 0', { stdin })).exit).toBe(0);
});

test.each([
  ['verify -', LINES.slice(0, 4), 1, '6:5: claim.end: the chain ends at 110 p2@1, not at 000'],
  ['verify - --hints few', LINES.slice(0, 4), 1, '6:5: claim.end: the chain ends at 110 p2@1'],
  ['verify -', [...LINES.slice(0, 2), '≈ 000'], 1, '5:1: claim.gap'],
  ['verify -', [...LINES.slice(0, 2), '~ 000'], 1, '5:1: link.no-witness'],
  ['verify -', [...LINES.slice(0, 2), '~ 0?1'], 2, '5:4: format.syntax'],
])('%s does not blame a chain from all 1 for its start: %j', async (line, lines, status, error) => {
  const { exit, stdout } = await sameview(line, { stdin: textOf(MODEL, lines) });
  expect(exit).toBe(status);
  expect(stdout).toContain(`<stdin>:${error}`);
  expect(stdout).not.toContain('claim.start');
});

test('a sketch from all 1 to all 0 passes if gaps are allowed', async () => {
  const stdin = textOf(MODEL, ['111', '≈ 000']);
  const { exit, stdout } = await sameview('check - --claim bound --allow-gaps', { stdin });
  expect([exit, stdout]).toEqual([0, expect.stringMatching(/^sketch: /)]);
});

test('an unfinished chain from all 1 gets its open goals', async () => {
  const stdin = textOf(MODEL, LINES.slice(0, 4));
  const { stdout } = await sameview('verify - --json', { stdin });
  expect(JSON.parse(stdout).files[0].next).toMatchObject({ isReversed: true, inputsLeft: [0, 1] });
});

test('--all never asks a chain from all 1 to end at all 1', async () => {
  const stdin = textOf(MODEL, LINES.slice(0, 4));
  const { stdout } = await sameview('check - --claim bound --all', { stdin });
  expect(stdout).toContain('claim.end: the chain ends at 110 p2@1, not at 000');
  expect(stdout).not.toContain('α^3');
});

test('a chain from all 1 is told if it is a proof under standard validity', async () => {
  const verify = (lines: readonly string[]) =>
    sameview('verify -', { stdin: textOf(MODEL, lines) });
  expect((await verify(LINES.slice(0, -1))).stdout).toContain('proves the bound under standard');
  expect((await verify(LINES.slice(0, 2))).stdout).not.toContain('standard validity');
  expect((await verify(LINES.slice(0, -1).toSpliced(2, 5))).stdout).not.toContain(
    'standard validity',
  );
});

test('steps after the end of the proof can be removed', async () => {
  const stdin = textOf(MODEL, [...LINES, '~ 111']);
  expect((await sameview('check -', { stdin })).stdout).toContain('already complete at line 18');
});
