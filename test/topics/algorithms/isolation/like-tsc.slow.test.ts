/*
 * A differential test of the loader. Each program is compiled by tsc and simulated in plain Node,
 * and sameview must compute the same decisions from its source.
 */

import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import ts from 'typescript';
import { expect, test } from 'vitest';
import { replay } from '../../../../src/topics/algorithms/analyses/replay.js';
import { loadAlgorithm } from '../../../../src/topics/algorithms/isolation/load/load.js';
import { sharedFolder, writerIn } from '../../../folder.js';
import { rotated } from '../../../law.js';

/** Each defines a class `Box`, whose `bit` depends on how classes are translated. */
const CLASS_FEATURES = {
  'a redeclared field': `class Base { bit: number | undefined = 1; }
    class Box extends Base { bit: number | undefined; }`,
  'a field over a setter': `class Base { calls = 0; set value(_: number) { this.calls++; } }
    class Box extends Base { value = 5; get bit() { return this.calls; } }`,
  'a declared field': `class Base { bit = 1; } class Box extends Base { declare bit: number; }`,
  'private and static members': `class Box {
      static #start = 1; #own = Box.#start; get bit() { return this.#own; } }`,
  'a parameter property and an enum': `enum Bit { Zero, One }
    class Box { constructor(readonly bit = Bit.One) {} }`,
  'its own name': `class Box { bit = Number(this.constructor.name === 'Box'); }`,
};

const FUNCTIONS = `rounds: () => 1,
  init: (p: number, n: number, f: number, input: number) => input ^ bit(),
  send: (state: number) => state,
  receive: (state: number, round: number, inbox: any[]) => state & inbox[0].message,
  decide: (state: number) => state`;
const DECOY = `export const decoy = { ${FUNCTIONS}, ...{ decide: (state: number) => 1 - state } };`;

const EXPORT_STYLES = {
  default: `export default { ${FUNCTIONS} }; ${DECOY}`,
  named: `export const algorithm = { ${FUNCTIONS} }; ${DECOY}`,
  individual: `export const { rounds, init, send, receive, decide } = { ${FUNCTIONS} };`,
};

const FORMATS = {
  CommonJS: { module: 'commonjs', type: 'commonjs' },
  'ES modules': { module: 'es2022', type: 'module' },
};

const TARGETS = [
  { target: 'es2020' },
  { target: 'es2022' },
  { target: 'es2022', useDefineForClassFields: false },
  { target: 'es2020', useDefineForClassFields: true },
];

const INPUTS = [1, 1, 0];

/** Runs one round without failures for each compiled program, and prints the decisions. */
const SIMULATION = `import { createRequire } from 'node:module';
const decisions = [];
for (const [file, type] of JSON.parse(process.argv[2])) {
  const all = type === 'module' ? await import(file) : createRequire(import.meta.url)(file);
  const { init, send, receive, decide } = all.default ?? all.algorithm ?? all;
  const states = ${JSON.stringify(INPUTS)}.map((input, p) => init(p, 3, 0, input));
  const sent = states.map((state, from) => ({ from, message: send(state) }));
  const inbox = (p) => sent.filter(({ from }) => from !== p);
  decisions.push(states.map((state, p) => decide(receive(state, 1, inbox(p)))));
}
console.log(JSON.stringify(decisions));`;

const root = sharedFolder();

/** Writes a program's source and tsc's output, and returns the paths of both main files. */
function writeProgram(folder: string, feature: string, style: string, options: object) {
  const save = writerIn(folder);
  const { type, ...compilerOptions } = options as { type: string };
  save('package.json', { type });
  save('src/tsconfig.json', { compilerOptions });
  const sources = {
    box: `${feature}\nexport default function bit() { return new Box().bit ?? 0; }`,
    main: `import bit from './box.js';\n${style}`,
  };
  const converted = ts.convertCompilerOptionsFromJson(compilerOptions, folder).options;
  for (const [name, text] of Object.entries(sources)) {
    save(`src/${name}.ts`, text);
    save(`out/${name}.js`, ts.transpileModule(text, { compilerOptions: converted }).outputText);
  }
  return { source: join(folder, 'src/main.ts'), compiled: join(folder, 'out/main.js'), type };
}

async function decisionsOf(file: string) {
  const loaded = await loadAlgorithm(file, root);
  if (loaded.kind !== 'loaded') return loaded;
  const result = replay(loaded.algorithm, { inputs: INPUTS, crashes: [] }, { f: 0 });
  return result.kind === 'replayed' ? result.outcome.decisions.map((it) => it?.value) : result;
}

test.each(Object.entries(CLASS_FEATURES))(
  'a class with %s runs as with tsc',
  async (name, code) => {
    // Over the six features, every export style still meets every format and target.
    const offset = Object.keys(CLASS_FEATURES).indexOf(name);
    const programs = Object.entries(FORMATS).flatMap(([formatName, format]) =>
      TARGETS.flatMap((target, i) =>
        rotated(Object.entries(EXPORT_STYLES), offset + i).map(([styleName, style]) => {
          const folder = join(root, name, styleName, formatName, String(i));
          return writeProgram(folder, code, style, { ...format, ...target });
        }),
      ),
    );
    const files = JSON.stringify(programs.map(({ compiled, type }) => [compiled, type]));
    const script = writerIn(root)('simulate.mjs', SIMULATION);
    const expected = JSON.parse(String(execFileSync(process.execPath, [script, files])));

    for (const [i, { source, compiled }] of programs.entries()) {
      expect(await decisionsOf(source), source).toEqual(expected[i]);
      expect(await decisionsOf(compiled), compiled).toEqual(expected[i]);
    }
    // These two features depend on the target, so the table can tell the translations apart.
    const dependsOnTarget = /redeclared|setter/.test(name);
    expect(new Set(expected.map(String)).size).toBe(dependsOnTarget ? 2 : 1);
  },
);
