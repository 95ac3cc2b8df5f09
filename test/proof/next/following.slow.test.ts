import fc from 'fast-check';
import { expect, test } from 'vitest';
import { check, generate } from '../../../src/index.js';
import { similarity } from '../../../src/kernel/chain/similarity.js';
import { type Execution, isUnanimous } from '../../../src/kernel/model/execution.js';
import type { Model } from '../../../src/kernel/model/model.js';
import { formatExecution, others } from '../../../src/model/notation/notation.js';
import { advance, courseOf } from '../../../src/proof/next/course.js';
import { planLink } from '../../../src/proof/next/induction.js';
import { editedLines } from '../../../src/support/input/fix.js';
import { sameview } from '../../app/cli/sameview.js';
import { draws, largest, law } from '../../law.js';

const SMALL = [modelOf(3, 1), modelOf(4, 1), modelOf(5, 1), modelOf(4, 2)];
const MODELS = [...SMALL, modelOf(5, 2), ...largest(modelOf(5, 3))];

/** No proof for these models needs this many links, so a loop of advice fails the test. */
const MAX_LINKS = 4000;

const attempts = fc.array(fc.tuple(fc.nat(), fc.nat(), fc.nat(), fc.nat()), {
  maxLength: 300,
  size: 'max',
});

law([fc.constantFrom(...MODELS), fc.constantFrom(0, 1), attempts], { numRuns: draws(200) })(
  'the planned links complete any valid beginning to a proof',
  async (model, input, changes) => {
    const chain = completed(model, beginning(model, input, changes));
    await expectVerified(textOf(model, chain));
  },
);

law([fc.constantFrom(...SMALL), fc.constantFrom(0, 1), attempts], { numRuns: draws(24) })(
  'following the next lines from any valid beginning ends in a proof that verify accepts',
  async (model, input, changes) => {
    let text = textOf(model, beginning(model, input, changes));
    for (let links = 0; links < MAX_LINKS; links++) {
      const { next } = await check(text, { next: true });
      if (next?.fix === undefined) {
        break;
      }
      text = editedLines(text.split('\n'), next.fix.edits).join('\n');
    }
    await expectVerified(text);
  },
);

test.each([...SMALL, modelOf(5, 2), modelOf(5, 3)])(
  "a bare start takes the textbook's number of links for n=$n, f=$f",
  (model) => {
    const chain = completed(model, beginning(model, 0, []));
    expect(chain.length).toBe([...generate(model)].length);
  },
);

test('a chain goes on from an execution in which two processes crash in round 1', async () => {
  const model = modelOf(4, 2);
  const textbook = completed(model, beginning(model, 0, []));
  const index = textbook.findIndex((execution) => execution.crashes.length === 2);
  const inputs = [0, 0, 0, 0];
  const crowded = [
    { process: 0, round: 1, reaches: [1, 2] },
    { process: 3, round: 1, reaches: [1, 2] },
  ];
  const chain = [...textbook.slice(0, index + 3), { inputs, crashes: crowded }];
  await expectVerified(textOf(model, completed(model, chain)));
});

test('a crash that only seems to be early does not use up the crash that a helper needs', () => {
  const inputs = [0, 0, 0, 0, 0];
  const silent = { process: 0, round: 1, reaches: [] };
  const seeminglyEarly = { process: 1, round: 2, reaches: [2, 3, 4] };
  const helper = { process: 4, round: 2, reaches: [] };
  const milestones = [[], [silent, seeminglyEarly], [silent, seeminglyEarly, helper]];
  const chain = completed(
    modelOf(5, 3),
    milestones.map((crashes) => ({ inputs, crashes })),
  );
  expect(chain.at(-1)).toEqual({ inputs: [1, 1, 1, 1, 1], crashes: [] });
});

function modelOf(n: number, f: number): Model {
  return { n, f, rounds: f };
}

type Change = readonly [kind: number, process: number, round: number, receivers: number];

/**
 * A random walk that makes each change if it is a link, but never finishes the proof. Some of its
 * links are planned ones, because chance alone rarely gets deep into the induction.
 */
function beginning(model: Model, input: number, changes: readonly Change[]): readonly Execution[] {
  let last: Execution = { inputs: new Array(model.n).fill(input), crashes: [] };
  const chain = [last];
  let course = courseOf(model, last, []);
  for (const change of changes) {
    const planned = change[0] % 8 > 5 ? planLink(model, course) : undefined;
    const execution = planned?.execution ?? changed(model, last, change);
    const compared = similarity(model, last, execution);
    const isLink = compared.kind === 'compared' && compared.witnesses.length > 0;
    if (isLink && !isUnanimous(execution, 1 - input)) {
      chain.push(execution);
      last = execution;
      course = advance(model, course, execution);
    }
  }
  return chain;
}

function changed({ n, rounds }: Model, execution: Execution, change: Change): Execution {
  const [kind, anyProcess, anyRound, receivers] = change;
  const process = anyProcess % n;
  const { inputs } = execution;
  const crashes = execution.crashes.filter((crash) => crash.process !== process);
  if (kind % 8 === 0) {
    return { inputs, crashes };
  }
  if (kind % 8 === 1) {
    return { ...execution, inputs: inputs.with(process, inputs[process] === 0 ? 1 : 0) };
  }
  const reaches = others([], process, n).filter((receiver) => (receivers >> receiver) & 1);
  return { inputs, crashes: [...crashes, { process, round: 1 + (anyRound % rounds), reaches }] };
}

function completed(model: Model, [start, ...later]: readonly Execution[]): readonly Execution[] {
  if (start === undefined) {
    throw new Error('a chain needs a start');
  }
  let course = courseOf(model, start, later);
  for (let link = planLink(model, course); link; link = planLink(model, course)) {
    expect(later.push(link.execution)).toBeLessThan(MAX_LINKS);
    course = advance(model, course, link.execution);
  }
  return [start, ...later];
}

function textOf({ n, f }: Model, chain: readonly Execution[]): string {
  return `n=${n} f=${f}\n${chain.map((execution) => formatExecution(execution)).join('\n~ ')}\n`;
}

async function expectVerified(stdin: string): Promise<void> {
  const { exit, stdout } = await sameview('verify -', { stdin });
  expect(exit, stdout).toBe(0);
}
