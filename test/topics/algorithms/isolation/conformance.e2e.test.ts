import { mkdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { runToEnd } from '../../../../src/support/work.js';
import { floodset } from '../../../../src/topics/algorithms/algorithm/bundled/crash/floodset.js';
import { StageRunner } from '../../../../src/topics/algorithms/analyses/stages/runner.js';
import type { Shortcut, Stage } from '../../../../src/topics/algorithms/analyses/stages/stage.js';
import { adapted } from '../../../../src/topics/algorithms/engine/runtime/guarded.js';
import { languageOf } from '../../../../src/topics/algorithms/engine/runtime/language.js';
import { Simulator } from '../../../../src/topics/algorithms/engine/runtime/simulator/simulator.js';
import { limitsFor } from '../../../../src/topics/algorithms/engine/search/extent.js';
import { DEFAULT_OPTIONS } from '../../../../src/topics/algorithms/isolation/external/options.js';
import { loadWith } from '../../../../src/topics/algorithms/isolation/load/load.js';
import { sameview } from '../../../app/cli/sameview.js';
import { ROOT, sharedFolder, writerIn } from '../../../folder.js';
import { tool } from '../../../tool.js';
import { floodset as program } from './exec/commands.js';
import { MODULE_CASES } from './module-cases.js';

const folder = sharedFolder();
const write = writerIn(folder);
const EXAMPLE = `${ROOT}examples/floodset/floodset`;
const SIZE = { n: 3, f: 1 };

const pythonKeeping = (name: string, value: string) => () =>
  write(
    `${name}.py`,
    `${readFileSync(`${ROOT}test/topics/algorithms/isolation/python/flooding.py`, 'utf8')}
class Process(FloodSet):
    def receive(self, round, inbox):
        self.kept = ${value}
        super().receive(round, inbox)
`,
  );

/** Each way to run FloodSet, the mode of its instances, and what its states must be declared as. */
const WAYS = [
  ['an object', () => undefined, 'watched', 'objects'],
  ['a module', () => `${EXAMPLE}.ts`, 'watched', 'objects'],
  ['a module per process', () => `${EXAMPLE}.ts`, 'separate', 'objects'],

  ['Python', () => `${EXAMPLE}.py`, 'watched', 'numbers'],
  ['Python without copies', pythonKeeping('keys', 'inbox.keys()'), 'separate', 'histories'],
  ['Python with a generator', pythonKeeping('lazy', '(q for q in inbox)'), 'separate', 'histories'],
  ['a program', () => `exec:${program('')}`, 'watched', 'numbers'],

  ['a program that prints its state', () => `exec:${program('state')}`, 'watched', 'numbers'],
  ['a program without merging', () => `exec:${program('state')}`, 'separate', 'histories'],
] as const;

async function algorithmAt(reference: string | undefined) {
  if (reference === undefined) return adapted({ ...floodset }, {});
  const options = { ...DEFAULT_OPTIONS, size: SIZE, isSearch: true };
  // Windows cannot remove a folder in which a program is still running.
  const loaded = await loadWith(reference, ROOT, new Map(), options);
  return loaded.kind === 'loaded'
    ? adapted(loaded.algorithm, {})
    : expect.fail(JSON.stringify(loaded));
}

/** Every search that can run, whether or not it would pay. */
function searchesFor(shortcuts: readonly Shortcut[], canMerge: boolean): readonly Stage[] {
  const search = { kind: 'merged', role: 'required', limits: limitsFor(), isForced: true } as const;
  const all = canMerge ? (['symmetric', 'states', ...shortcuts] as const) : [];
  return [
    { kind: 'each', role: 'required', limit: 1000, because: '' },
    ...all.map((tables) => ({ ...search, tables })),
  ];
}

/** The result of a search, followed by that of the plain runs if it has passed. */
function resultsOf(runner: StageRunner, stage: Stage): readonly string[] {
  let result = runToEnd(runner.run(stage));
  while (result.kind === 'unfit' && result.suggests) result = runToEnd(runner.run(stage));
  if (result.kind !== 'passed') return [result.kind];
  return [result.kind, runToEnd(runner.run({ kind: 'plain-runs' })).kind];
}

describe.each(WAYS)('FloodSet run as %s', (way, referenceOf, mode, states) => {
  test.for([
    [1, ['violated']],
    [2, ['passed', 'passed']],
  ] as const)(
    'gets the same result from every kind of search, with %i rounds',
    async ([rounds, expected], context) => {
      if (way.startsWith('Python')) tool('Python', context);
      const algorithm = await algorithmAt(referenceOf());
      const runner = new StageRunner(new Simulator(algorithm, { ...SIZE, rounds }), SIZE);
      context.onTestFinished(() => runner.close());
      const load = () => runToEnd(runner.run({ kind: 'load', mode, known: {} })).loaded!;
      const { shortcuts } = load();
      expect(shortcuts).toEqual(states === 'objects' ? ['histories', 'pruned'] : []);
      const { code } = languageOf(algorithm);
      const plain = mode === 'separate' && code.kind === 'external' && code.plain?.algorithm();
      expect(languageOf(plain || algorithm).states).toBe(states);
      // Separate instances of a module are only ever run one execution at a time.
      for (const stage of searchesFor(shortcuts, mode === 'watched' || states !== 'objects')) {
        load();
        const isOptional = stage.kind === 'merged' && stage.tables === 'symmetric';
        const allowed = isOptional ? [expected, ['unfit']] : [expected];
        expect(allowed, JSON.stringify(stage)).toContainEqual(resultsOf(runner, stage));
      }
    },
  );
});

// test/app/playground/scenarios.e2e.test.ts runs the same cases in a browser.
test.each(MODULE_CASES)('a module can import %s', async (name, files, expected) => {
  const prefix = name.replace(/\W/g, '-');
  mkdirSync(`${folder}/${prefix}`);
  const [main] = Object.entries(files).map(([file, text]) => write(`${prefix}/${file}`, text));
  const { stdout, stderr } = await sameview(['refute', main!, '-n3', '-f1']);
  expect(stdout + stderr).toMatch(expected);
});
