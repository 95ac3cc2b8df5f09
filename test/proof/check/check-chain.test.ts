import { expect, test } from 'vitest';
import { judgeChain } from '../../../src/proof/check/library.js';
import { randomWalks, smallModel } from '../../arbitraries.js';
import { draws, law } from '../../law.js';
import { judge, type Step } from '../../oracle/judge.js';
import { placeOf } from '../../refusals.js';
import { written } from '../read/reading.js';

/** The numbers of the executions at which something is wrong, each link judged for itself. */
function wrongAt(model: Parameters<typeof judge>[0], steps: readonly Step[]): readonly number[] {
  return steps.flatMap((step, i) => {
    const before = steps[i - 1];
    const link =
      before === undefined ? [step] : [{ execution: before.execution, witness: undefined }, step];
    return judge(model, link).kind === 'accepted' ? [] : [i];
  });
}

law([randomWalks(smallModel)], { numRuns: draws(100) })(
  'the errors reported for a chain are exactly those of its links checked one by one',
  async ({ model, steps }) => {
    const judgement = await judgeChain([written('chain', { model, steps })], {}, true);
    const wrong = wrongAt(model, steps);
    if (judgement.kind === 'accepted') return expect(wrong).toEqual([]);
    const found = judgement.faults.map((it) => it.kind === 'rejected' && it.rejected.index);
    expect(found).toEqual(wrong);
    expect(judgement.right + wrong.length).toBe(judgement.links);
  },
);

law([randomWalks(smallModel)], { numRuns: draws(100) })(
  'the first error is the same whether or not checking continues after errors',
  async ({ model, steps }) => {
    const bytes = written('ndjson', { model, steps });
    const [first, all] = [await judgeChain([bytes], {}), await judgeChain([bytes], {}, true)];
    if (first.kind === 'accepted' || all.kind === 'accepted') return expect(first).toEqual(all);
    expect(first.faults).toEqual([all.faults[0]]);
  },
);

test('a wrong final execution is reported even after an invalid link', async () => {
  const chain = 'sameview/chain 1\nn=3 f=1 rounds=1\n000\n~p2 000 p0@1-p2\n';
  const judgement = await judgeChain([Buffer.from(chain)], { claim: 'bound' }, true);
  const codes =
    judgement.kind === 'faulty' &&
    judgement.faults.map((it) => 'rejected' in it && it.rejected.fault.code);
  expect(codes).toEqual(['link.view-differs', 'claim.end']);
});

const NO_EXECUTION = 'is invalid';

/** The faults of a chain, each with its place, and how many links it has. */
async function faultsOf(text: string) {
  const judgement = await judgeChain([Buffer.from(text)], {}, true);
  if (judgement.kind === 'accepted') throw new Error('nothing is wrong');
  const faults = judgement.faults.map((it) =>
    it.kind === 'unreadable'
      ? `${placeOf(it.diagnostic.at)} ${it.diagnostic.message}`
      : `${placeOf(it.at)} ${it.kind === 'rejected' ? it.rejected.fault.code : it.fault.code}`,
  );
  return { faults, links: judgement.links };
}

test('checking continues after a bad line, and later executions keep their numbers', async () => {
  const lines = ['x', '~ 000 p0@1-p7', '~p1 000', '~p1 111', '000', '~ 000 p0@1-p8', '~ 000'];
  expect(await faultsOf(`sameview/chain 1\nn=3 f=1 rounds=1\n${lines.join('\n')}\n`)).toEqual({
    faults: [
      '3:1 expected the inputs, one digit per process, as in "011", found "x"',
      `4:12 the second execution ${NO_EXECUTION}: there is no p7: the processes are p0 to p2`,
      '6:2 link.view-differs',
      '7:1 expected "~" before "000"',
      `8:12 the 6th execution ${NO_EXECUTION}: there is no p8: the processes are p0 to p2`,
    ],
    links: 6,
  });
});

test('checking JSON continues after an invalid link, but stops at a schema error', async () => {
  const head = '{"format":"sameview/chain","version":1,"model":{"n":3,"f":1,"rounds":1}';
  const executions = ['"000"', '"111","witness":1', ' "111","witness":7', '0'];
  const lines = executions.map((inputs) => `{"inputs":${inputs}}`);
  expect(await faultsOf(`${head},"executions":[\n${lines.join(',\n')}]}\n`)).toEqual({
    faults: [
      '3:27 #/executions/1/witness link.view-differs',
      '4:28 #/executions/2/witness link.witness-range',
      '5:11 #/executions/3/inputs inputs must be a string',
    ],
    links: 3,
  });
});

test('executions that precede the model in a JSON document are still validated', async () => {
  const head = '"format":"sameview/chain","model":{"n":3,"f":1,"rounds":1},"version":1';
  const text = `{"executions":[{"inputs":"000"},{"inputs":0},{"inputs":1}],${head}}`;
  expect((await faultsOf(text)).faults).toEqual([
    '1:43 #/executions/1/inputs inputs must be a string',
  ]);
});

test('a JSON execution padded with 64 KB of whitespace is checked normally', async () => {
  const head = '{"format":"sameview/chain","version":1,"model":{"n":3,"f":1,"rounds":1}';
  const blanks = ' '.repeat(1 << 16);
  const executions = `{"inputs":"000"${blanks}},\n{"inputs":"111","witness":1${blanks}}`;
  expect(await faultsOf(`${head},"executions":[${executions}]}`)).toEqual({
    faults: ['2:27 #/executions/1/witness link.view-differs'],
    links: 1,
  });
});
