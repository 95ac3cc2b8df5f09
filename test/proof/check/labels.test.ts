import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { checkChain } from '../../../src/proof/check/check-chain.js';
import { keepAll } from '../../../src/proof/check/expansion.js';
import { openInput } from '../../../src/support/input/input.js';
import { sameview } from '../../app/cli/sameview.js';
import { draws, law, premise, slowTest } from '../../law.js';
import { isDelivered } from '../../oracle/views.js';

async function stepsOf(text: string) {
  const options = { all: true, gaps: 'decide', keep: keepAll } as const;
  return (await checkChain(await openInput(text), options)).steps;
}

const labelsOf = async (text: string) => (await stepsOf(text)).map(({ label }) => label?.trim());
const chain = (...lines: string[]) => ['sameview/chain 1', 'n=3 f=1', ...lines].join('\n');
const generated = async (options: string) => (await sameview(`generate ${options}`)).stdout;

describe('a label that is a name', () => {
  test.each(['α_2^0', 'alpha^3', '$\\alpha_2^0$', 'α^n', 'β_{n-2}^0'])(
    '%s is dropped from another execution',
    async (label) => {
      expect(await labelsOf(chain('000', `~p1 000 p0@1-p2 # ${label}`))).toEqual([
        undefined,
        undefined,
      ]);
    },
  );

  test.each(['α_1^0', 'γ', 'α_j^i', 'X_1', 'α_9^0', 'like α^3'])('%s stays', async (label) => {
    expect(await labelsOf(chain('000', `~p1 000 p0@1-p2 # ${label}`))).toEqual([undefined, label]);
  });

  test('means what the chain defines, also if that hides the textbook’s name', async () => {
    const text = chain('α^k := 0^{n-k} 1^k', '001 # α^1', '~p1 001 p0@1-p2 # α^2');
    expect(await labelsOf(text)).toEqual(['α^1', undefined]);
  });

  const JSON_LINES = [
    '{"format":"sameview/chain","version":1,"model":{"n":3,"f":1,"rounds":1}}',
    '{"inputs":"000"}',
    '{"inputs":"000","crashes":[{"process":0,"round":1,"reaches":[1]}],"witness":1,"name":"α^3"}',
  ];

  test.each([
    [chain('000', '~p1 000 p0@1-p2 # α^3', '~p2 000 p0@1 # α^2'), ':4:'],
    [chain('X := 000', 'X ~ 000 p0@1-p2 # α^3'), ':4:'],
    [JSON_LINES.join('\n'), ':3:'],
  ])('gets one note at its first line, which changes no verdict: %s', async (stdin, line) => {
    const { exit, stderr } = await sameview('check - --claim similar --strict', { stdin });
    expect(exit).toBe(0);
    expect(stderr.match(/the label \S+/g)).toEqual(['the label α^3']);
    expect(stderr).toContain(line);
    expect(stderr).toContain(':=');
    expect(stderr).not.toContain('warning');
    expect((await sameview('draw -', { stdin })).stdout).not.toContain('α^3');
  });

  test.each(['α_j^i ~ α_{j+1}^i', 'α_j^1 ~ α_{j+1}^1'])(
    'is no caption of its statement, whether or not that is on the chain through %s',
    async (general) => {
      const figure = (label: string) =>
        sameview('draw - --levels', { stdin: chain(`α^0 ~ α_1^0 # ${label}`, general) });
      expect((await figure('the first link')).stdout).toMatch(/^the first link/im);

      const { stdout, stderr } = await figure('α^3');
      expect(stdout).not.toContain('α^3');
      expect(stderr.match(/the label \S+/g)).toEqual(['the label α^3']);
    },
  );

  test('is also checked on the command line', async () => {
    const { stdout, stderr } = await sameview("draw '000 # α^3'");
    expect(stdout).not.toContain('α^3');
    expect(stderr).toContain('the label α^3');
  });
});

const MODELS = [
  '-n 4 -f 1',
  '-n 4 -f 2',
  '-n 4 -f 2 --first 1',
  '-n 4 -f 2 --strategy short',
  '-n 3 -f 1 --strategy shortest',
  '-n 3 -f 1 --problem commit',
];

slowTest.each([
  ...MODELS,
  '-n 5 -f 3 --strategy short',
  '-n 6 -f 2 --strategy short',
  '-n 4 -f 2 --failures send-omission',
  '-n 2 -f 1 --failures general-omission --uniform',
  '-n 4 -f 2 --failures general-omission --uniform',
  '-n 3 -f 2 -r 2 --failures message-loss',
  '-n 4 -f 3 -r 2 --uniform --deadline 1',
  '-n 4 -f 2 --problem broadcast',
  '-n 4 -f 2 --from 3 --count 5',
  '-n 3 -f 2 -r 3 --failures message-loss --from 1 --count 5',
])('the unedited chain for %s keeps every comment', async (options) => {
  const text = await generated(options);
  const lines = text.split('\n').filter((line) => /^[~\d]/.test(line));
  const hasComments = (await labelsOf(text)).map(Boolean);
  expect(lines.filter((line, at) => line.includes('#') !== hasComments[at])).toEqual([]);
});

test.each([
  ['000 p0@1-p2', 'lose p0→p2 in round 1', 'lose p0→p1 in round 1'],
  ['100 p0@1', 'p0 proposes 1', 'p1 proposes 1'],
])('a part that starts at %s keeps a comment that is true of it', async (start, right, wrong) => {
  expect(await labelsOf(chain(`${start} # ${right}`))).toEqual([right]);
  expect(await labelsOf(chain(`${start} # ${wrong}`))).toEqual([undefined]);
});

const SAVED = await Promise.all(MODELS.map(generated));

/** Deletes a line, gives one the execution of another, reverses the chain, or renumbers it. */
function edited(text: string, edit: string, from: number, to: number): string {
  const [header, model, ...rest] = text.split('\n');
  const lines = rest
    .filter((line) => /^[~\d]/.test(line))
    .map((line) => line.replace(/^~\S* /, ''));
  const [at, other] = [from % lines.length, to % lines.length];
  const swap = (code: string) => code.replace(/p([12])/g, (_, p) => `p${3 - Number(p)}`);
  const edits: Record<string, string[]> = {
    delete: lines.toSpliced(at, 1 + (to % 3)),
    replace: lines.with(at, lines[at]!.replace(/^[^#]*/, lines[other]!.replace(/#.*/, ''))),
    reverse: lines.toReversed(),
    renumber: lines.map((line) => line.replace(/^[^#]*/, swap)),
  };
  return [header, model, edits[edit]!.join('\n~ ')].join('\n');
}

law(
  [
    fc.constantFrom(...SAVED),
    fc.constantFrom('delete', 'replace', 'reverse', 'renumber'),
    fc.nat(),
    fc.nat(),
  ],
  { numRuns: draws(320) },
)('after any edit, each label that is kept is true', async (saved, edit, from, to) => {
  const text = edited(saved, edit, from, to);
  const first = Number(text.includes('first=1'));
  const steps = await stepsOf(text);
  premise(steps.filter(({ label }) => label).length < text.split('#').length - 1);

  for (const [at, { label = '', execution }] of steps.entries()) {
    const n = execution.inputs.length;
    const [, letter, j = 0, i] = /^ ?([αβ])(?:_(\d))?\^(\d)$/.exec(label) ?? [];
    if (letter) {
      const ones = Number(i) + Number(letter === 'β');
      const others = [...execution.inputs.keys()].filter((p) => p !== Number(i));
      const crash = { process: Number(i), round: 1, reaches: others.slice(0, n - 1 - Number(j)) };
      expect(execution.inputs.join('')).toBe('1'.repeat(ones).padEnd(n, '0'));
      expect(execution.crashes).toEqual(j ? [crash] : []);
    }

    // The first execution has no link before it, so only the result of a change can be compared.
    const ends = steps.slice(Math.max(0, at - 1), at + 1).map((step) => step.execution);
    const [, proposer] = /p(\d) proposes 1/.exec(label) ?? [];
    if (proposer) {
      const inputs = ends.map((end) => end.inputs[Number(proposer) - first]);
      expect(inputs).toEqual([0, 1].slice(-ends.length));
    }

    const [, verb, p, q, round] = /(lose|restore) p(\d)→p(\d) in round (\d)/.exec(label) ?? [];
    if (verb) {
      const running = ends.map((end) => ({
        ...end,
        crashes: end.crashes.filter((crash) => crash.process !== Number(q) - first),
      }));
      const arrives = running.map((end) =>
        isDelivered(end, Number(p) - first, Number(q) - first, Number(round)),
      );
      expect(arrives).toEqual([verb === 'lose', verb === 'restore'].slice(-ends.length));
    }
  }
});
