import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { Model } from '../../../src/kernel/model/model.js';
import { modelText } from '../../../src/model/variant.js';
import { dimacs } from '../../../src/similarity/graph/export/dimacs.js';
import { similarityGraph } from '../../../src/similarity/graph/similarity-graph.js';
import { survey } from '../../../src/similarity/graph/survey.js';
import { runToEnd } from '../../../src/support/work.js';
import { sharedFolder } from '../../folder.js';
import { largest } from '../../law.js';
import { isRefutedBy, parseDimacs } from '../../oracle/propagation.js';
import { PROCESS_FAILURES } from '../../process-failures.js';
import { tool } from '../../tool.js';

/** What a SAT solver ends with. */
const [SATISFIABLE, UNSATISFIABLE] = [10, 20];

/** Small models of crashes, on both sides of the bound. */
const CASES = [1, 2, 3, 4, 5].flatMap((n) =>
  [0, 1, 2, 3]
    .flatMap((f) => [0, 1, 2].map((rounds) => ({ n, f, rounds })))
    .filter(({ f, rounds }) => f <= n && n + f + rounds <= 8),
);

/** The other failures, and more values, on both sides of the bound. */
const VARIANTS: readonly Model[] = [
  ...PROCESS_FAILURES.flatMap((failures) =>
    [[3, 1, 1], [3, 1, 2], ...largest([3, 2, 2], [4, 2, 1])].map(([n, f, rounds]) => ({
      n: n!,
      f: f!,
      rounds: rounds!,
      failures,
    })),
  ),
  ...PROCESS_FAILURES.flatMap((failures) => [
    { n: 3, f: 1, rounds: 1, failures, values: 3 },
    { n: 2, f: 1, rounds: 1, failures, values: 4 },
  ]),
  { n: 2, f: 1, rounds: 3, failures: 'message-loss' },
  { n: 3, f: 1, rounds: 2, failures: 'message-loss' },
  { n: 4, f: 2, rounds: 2, failures: 'one-per-round' },
  ...largest({ n: 4, f: 2, rounds: 2, failures: 'send-omission' }),
];

const MODELS: readonly Model[] = [...CASES, ...VARIANTS];

const folder = sharedFolder();

const formulaOf = (model: Model): string =>
  [...dimacs(runToEnd(similarityGraph(model)), {})].join('');

test.for(MODELS.map((model) => [modelText(model), model] as const))(
  'the formula for %s is unsatisfiable exactly if a chain connects α^0 and α^n, and the ' +
    'solver’s DRAT proof is valid',
  ([name, model], context) => {
    const [cadical, minisat] = [tool('CaDiCaL', context), tool('MiniSat', context)];
    const formula = formulaOf(model);
    const [question, proof] = [join(folder, `${name}.cnf`), join(folder, `${name}.drat`)];
    writeFileSync(question, formula);
    const isConnected = runToEnd(survey(model)).shortest !== undefined;
    const expected = isConnected ? UNSATISFIABLE : SATISFIABLE;
    expect(spawnSync(cadical, ['-q', '--no-binary', question, proof]).status).toBe(expected);
    expect(spawnSync(minisat, ['-verb=0', question]).status).toBe(expected);
    expect(isRefutedBy(parseDimacs(formula), readFileSync(proof, 'utf8'))).toBe(isConnected);
  },
);

test('the DIMACS comments say which process’s view each variable represents', () => {
  const lines = formulaOf({ n: 3, f: 1, rounds: 1 }).split('\n');
  const variables = lines.flatMap((line) => /^c (\d+) is p\d in [01]{3}/.exec(line)?.[1] ?? []);
  expect(variables).toEqual(Array.from({ length: 48 }, (_, v) => String(v + 1)));
});

test('with three values there is a variable for each view and value', () => {
  const lines = formulaOf({ n: 2, f: 1, rounds: 1, failures: 'send-omission', values: 3 }).split(
    '\n',
  );
  const variables = lines.flatMap(
    (line) => /^c (\d+) is ([012]) by p\d in [012]{2}/.exec(line)?.slice(1, 3) ?? [],
  );
  expect(variables).toEqual(
    Array.from({ length: 3 * 24 }, (_, i) => [String(i + 1), String(i % 3)]).flat(),
  );
  expect(lines).toContain(`p cnf 72 ${lines.filter((line) => line.endsWith(' 0')).length}`);
});

test('a solver finds an algorithm where there is one, also for three values', (context) => {
  const question = join(folder, 'satisfiable.cnf');
  writeFileSync(
    question,
    formulaOf({ n: 2, f: 1, rounds: 1, failures: 'receive-omission', values: 3 }),
  );
  const { stdout } = spawnSync(tool('CaDiCaL', context), ['-q', question], { encoding: 'utf8' });
  const decided = [...stdout.matchAll(/ (\d+)/g)]
    .map(([, variable]) => Math.floor((Number(variable) - 1) / 3))
    .filter((view) => view >= 0);
  expect(decided).toEqual(Array.from({ length: 24 }, (_, view) => view));
});

test('the reference DRAT checker rejects an invalid unsatisfiability proof', () => {
  const formula = parseDimacs('c a circle\np cnf 2 3\n1 2 0\n-1 2 0\n-2 1 0\n');
  expect(isRefutedBy(formula, '2 0\n0\n')).toBe(false);
  expect(isRefutedBy(formula, '2 0\n')).toBe(false);
  expect(isRefutedBy({ ...formula, clauses: [...formula.clauses, [-1, -2]] }, '2 0\n0\n')).toBe(
    true,
  );
});
