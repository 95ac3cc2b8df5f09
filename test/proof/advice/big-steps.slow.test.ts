import fc from 'fast-check';
import { expect, test } from 'vitest';
import { check } from '../../../src/index.js';
import type { Execution } from '../../../src/kernel/model/execution.js';
import { formatExecution } from '../../../src/model/notation/notation.js';
import { advance, courseOf } from '../../../src/proof/next/course.js';
import { planLink } from '../../../src/proof/next/induction.js';
import { editedLines } from '../../../src/support/input/fix.js';
import { sameview } from '../../app/cli/sameview.js';
import { draws, law } from '../../law.js';

const MODEL = { n: 4, f: 2, rounds: 2 };
const SILENT_IN_ROUND_2 = ['0000', '~ 0000 p0@2-p3', '~ 0000 p0@2-p2,p3', '~ 0000 p0@2'];

const text = (lines: readonly string[]): string =>
  `sameview/chain 1\nn=4 f=2\n${lines.join('\n')}\n`;

async function hintFor(lines: readonly string[], options = ''): Promise<string> {
  const { stdout } = await sameview(`check - --json ${options}`, { stdin: text(lines) });
  return JSON.parse(stdout).diagnostics[0].hint;
}

test.each([
  [['0000', '~ 0000 p0@1'], 'first silence p0 from round 2 on.'],
  [['0000', '~ 0010'], "first silence p2 from round 2 on, so that you can change p2's input."],
  [
    [...SILENT_IN_ROUND_2, '~ 0000 p0@1'],
    "first silence p3 from round 2 on, so that you can remove p0's round-1 message to p3.",
  ],
])('the hint for the big step in %j names its first goal and --next', async (lines, goal) => {
  expect(await hintFor(lines)).toContain(`${goal} Add --next`);
});

test('--next is not mentioned if it is given, or if it cannot continue the text', async () => {
  const hints = [
    await hintFor([...SILENT_IN_ROUND_2, '~ 0000 p0@1'], '--next'),
    await hintFor(['0000', '≈ 0000 p0@2', '~ 0000 p0@1']),
  ];
  for (const hint of hints) {
    expect(hint).toContain('first silence p3 from round 2');
    expect(hint).not.toContain('--next');
  }
});

test('--hints few gives no goal away', async () => {
  const hint = await hintFor([...SILENT_IN_ROUND_2, '~ 0000 p0@1'], '--hints few');
  expect(hint).toContain('add executions in between');
  expect(hint).not.toMatch(/silence|--next/);
});

const order = fc.shuffledSubarray([0, 1, 2, 3], { minLength: 4 });

law([order, fc.nat(40), fc.integer({ min: 2, max: 40 })], { numRuns: draws(64) })(
  'the next lines close any gap in the induction, in whichever order it takes the processes',
  async (processes, written, skipped) => {
    const chain = textbookChain().map((execution) =>
      formatExecution(renamed(execution, processes)),
    );
    const steps = [...chain.slice(0, written + 1), chain[written + skipped]];
    let draft = text(steps.map((step, index) => (index === 0 ? `${step}` : `~ ${step}`)));

    let result = await check(draft, { next: true });
    for (let links = 0; result.verdict === 'rejected' && links < chain.length; links++) {
      const fix = result.next?.fix ?? result.diagnostics[0]?.fix;
      expect(fix, draft).toBeDefined();
      draft = editedLines(draft.split('\n'), fix?.edits ?? []).join('\n');
      result = await check(draft, { next: true });
    }
    expect(result.verdict, draft).toBe('unfinished');
  },
);

function textbookChain(): readonly Execution[] {
  let course = courseOf(MODEL, { inputs: [0, 0, 0, 0], crashes: [] }, []);
  const chain = [course.execution];
  for (let link = planLink(MODEL, course); link; link = planLink(MODEL, course)) {
    course = advance(MODEL, course, link.execution);
    chain.push(link.execution);
  }
  return chain;
}

function renamed({ inputs, crashes }: Execution, processes: readonly number[]): Execution {
  const rename = (process: number): number => processes.indexOf(process);
  return {
    inputs: processes.map((process) => inputs[process] ?? 0),
    crashes: crashes.map(({ process, round, reaches }) => ({
      process: rename(process),
      round,
      reaches: reaches.map(rename),
    })),
  };
}
