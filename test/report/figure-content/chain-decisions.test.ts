import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { strip } from '../../../src/draw/model/picture.js';
import { layOutChain } from '../../../src/draw/table/table-figure.js';
import { Checker } from '../../../src/kernel/chain/checker.js';
import type { Model } from '../../../src/kernel/model/model.js';
import { formatExecution } from '../../../src/model/notation/notation.js';
import { readExcerpt } from '../../../src/proof/check/read-excerpt.js';
import { chainTable } from '../../../src/report/figure-content/table/chain-table.js';
import { excerpt } from '../../../src/similarity/chain/excerpt.js';
import { textbook } from '../../../src/similarity/generate/textbook.js';
import { runToEnd } from '../../../src/support/work.js';
import { sameview } from '../../app/cli/sameview.js';
import { stretch } from '../../draw/examples.js';
import { draws, law, slowLaw, slowTest } from '../../law.js';
import type { Step } from '../../oracle/judge.js';

const whole = (n: number, options = {}) => {
  const all = excerpt(textbook({ n, f: 1, rounds: 1 }), 0n, BigInt(n * (2 * n - 1)));
  return runToEnd(chainTable(all, options));
};

const drawn = async (line: string, stdin = '') => {
  const { stdout } = await sameview(`draw ${line} --width 400`, { stdin });
  return stdout;
};

describe('the decisions that a chain’s diagram shows as forced', () => {
  const PROOFS = (
    [
      [{ n: 3, f: 1, rounds: 1 }, 15n],
      [{ n: 3, f: 1, rounds: 1, failures: 'send-omission' }, 15n],
      [{ n: 2, f: 1, rounds: 1, failures: 'message-loss' }, 6n],
    ] as const
  ).map(([model, last]) => excerpt(textbook(model), 0n, last));

  /** Walks back and forth along a proof, and sometimes skips executions or names any witness. */
  const walks = fc.constantFrom(...PROOFS).chain(({ model, steps }) => {
    const last = steps.length - 1;
    const stop = fc.oneof(fc.constantFrom(0, last), fc.nat(last));
    const legs = fc.array(fc.tuple(stop, fc.nat(5), fc.nat(5)), { minLength: 1, maxLength: 3 });
    return fc.tuple(stop, legs).map(([start, all]) => {
      let at = start;
      const visits = all.flatMap(([to, skip, named]) => {
        const [from, sign] = [at, Math.sign(to - at)];
        at = to;
        const length = skip === 0 ? 0 : Math.max(0, Math.abs(to - from) - 1);
        const between = Array.from({ length }, (_, i) => [from + sign * (i + 1)]);
        return [...between, named === 0 ? [to, skip % model.n] : [to]];
      });
      const walk = [[start], ...visits].map(
        ([i, witness]): Step => ({ execution: steps[i!]!.execution, witness }),
      );
      return { model, walk };
    });
  });

  const validityIn = ({ execution }: Step) => /^(\d)\1*$/.exec(formatExecution(execution))?.[1];

  /** The decision of the earliest unanimous execution from which a valid chain leads to `at`. */
  function expected(model: Model, walk: readonly Step[], at: number) {
    const from = walk.slice(0, at + 1).findIndex((step, i) => {
      const checker = new Checker(model);
      checker.push(step.execution);
      for (const it of walk.slice(i + 1, at + 1)) checker.push(it.execution, it.witness);
      return validityIn(step) !== undefined && checker.verdict().kind === 'accepted';
    });
    if (from < 0) return undefined;
    const [value, here] = [validityIn(walk[from]!), validityIn(walk[at]!)];
    const reason = from === at ? 'validity' : 'link';
    return { value, reason, required: here === value ? undefined : here };
  }

  slowLaw([walks, fc.nat()], { numRuns: draws(200) })(
    'in any part of a file are exactly those that validity and accepted links imply',
    async ({ model, walk }, skipped) => {
      const lines = walk.map(({ execution, witness }, i) => {
        const link = witness === undefined ? '~ ' : `~p${witness} `;
        return `${i === 0 ? '' : link}${formatExecution(execution)}\n`;
      });
      const header = `n=${model.n} f=1 rounds=1 failures=${model.failures ?? 'crash'}`;
      const file = Buffer.from(`sameview/chain 2\n${header}\n${lines.join('')}`);
      const from = skipped % walk.length;
      const read = await readExcerpt([file], { from: BigInt(from), to: undefined, limit: 99 });
      if (read.kind !== 'excerpt') throw new Error(read.kind);
      const steps = read.excerpt.steps.map((step) => ({
        ...step,
        name: `#${step.index}`,
        isLabel: true,
      }));
      const { rows, caption = '' } = runToEnd(chainTable({ ...read.excerpt, steps }, {}));
      const cells = rows.flatMap((it) => it.cells);
      const truth = walk.map((_, at) => (at < from ? undefined : expected(model, walk, at)));
      expect(new Set(cells.map(({ name }) => name)).size).toBe(walk.length - from);
      for (const { name, diagram } of cells)
        expect(diagram.decision).toEqual(truth[Number(name!.slice(1))]);
      expect(caption.includes('no algorithm')).toBe(truth.some((it) => it?.required));
    },
  );

  test.each(['', '--strip 14..15', '--ends'])(
    'end in a contradiction when drawn with the options "%s"',
    async (part) => {
      const { stdout: file } = await sameview('generate -n 3 -f 1');
      for (const source of ['-n 3 -f 1', '-'])
        expect(await drawn(`${source} ${part} --value-names no,yes`, file)).toMatch(
          /decides no, but validity\s+requires yes:\s+contradiction.*so no algorithm solves/s,
        );
    },
  );

  test.each(['--no-decisions', '--no-values', '--blank'])('are omitted with %s', async (option) => {
    for (const part of ['', '--ends']) {
      const text = await drawn(`-n 3 -f 1 ${part} ${option}`);
      expect(text).toMatch(/α\^0.*α\^3/s);
      expect(text).not.toMatch(/decides|algorithm/);
    }
  });

  test('are left out of a plain sequence of executions unless requested', () => {
    const { cells } = strip(stretch(3, 1, 16));
    expect(cells).toHaveLength(16);
    expect(cells.filter((it) => it.diagram.decision)).toEqual([]);
  });

  test.each(['svg', 'tikz', 'beamer'])('appear in %s', async (format) => {
    const { stdout } = await sameview(`draw -n 3 -f 1 --strip 14..15 --format ${format}`);
    expect(stdout).toContain('but validity');
  });
});

describe('the rows of a chain’s diagram', () => {
  test.each([3, 4])('each lead from one failure-free execution to the next for n=%d', (n) => {
    const picture = whole(n);
    const ends = picture.rows.map(({ cells }) => [cells[0]!.name, cells.at(-1)!.name]);
    expect(ends).toEqual(Array.from({ length: n }, (_, i) => [`α^${i}`, `α^${i + 1}`]));
  });

  const pictures = [whole(3), whole(4, { names: { values: ['abort', 'commit'] } })];
  law([fc.constantFrom(...pictures), fc.integer({ min: 260, max: 1000 })], {
    numRuns: draws(30),
    examples: [[pictures[1]!, 590]],
  })('fit any width', (picture, width) => layOutChain(picture, { width }).width < width + 0.01);
});

test('the "silenced" style draws only the messages of the process whose input is changing', () => {
  for (const [i, stage] of whole(4, { messages: 'silenced' }).rows.entries())
    for (const { diagram } of stage.cells)
      expect(diagram.arrows.map(({ from }) => from.row)).toEqual([i, i, i]);
});

describe('an animation', () => {
  test('is under 100 KB, has no script, and uses custom process names', async () => {
    const names = '--process-names Ann,<b>,Cy --value-names no,yes';
    const { stdout } = await sameview(`draw -n 3 -f 1 --animate --format svg ${names}`);
    expect(stdout.length).toBeLessThan(100_000);
    expect(stdout).not.toMatch(/<script|<b>|decides 0/);
    expect(stdout).toContain('Ann’s round-1 message to Cy is lost.');
  });

  slowTest('opens with the problem that the chain states', async () => {
    const { stdout: stdin } = await sameview('generate -n 3 -f 2 -r 1 --uniform');
    const { stdout } = await sameview('draw - --animate --format svg', { stdin });
    expect(stdout).toContain(
      '>Suppose that an algorithm solves uniform consensus in 1 round with up to 2 crashes.',
    );
  });

  test.each([
    ['-n 3 -f 1', 2, 'requires SVG output'],
    ['-n 6 -f 4 --format svg', 3, 'cannot animate more than 63 links'],
    ['000 --format svg', 2, 'requires at least two executions'],
    ['-n 3 -f 1 --failures byzantine --format svg', 2, 'requires a chain'],
  ])('is rejected for %s', async (line, exit, reason) => {
    expect(await sameview(`draw ${line} --animate`)).toMatchObject({
      exit,
      stderr: expect.stringContaining(reason),
    });
  });
});
