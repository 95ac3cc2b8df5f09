import { beforeAll, expect, test } from 'vitest';
import { breakingChanges } from '../../tools/api/compare.js';
import { merged } from '../../tools/api/merge.js';
import { formatRecord, parseRecord } from '../../tools/api/record.js';
import { emptyShape, type Shape } from '../../tools/api/shape.js';
import { surfaceOf } from '../../tools/api/surface.js';
import { sharedFolder, writerIn } from '../folder.js';

const returning = (type: string): string => `export declare function f(): ${type};`;
const taking = (parameters: string): string => `export declare function f(${parameters}): void;`;
const exported = (type: string): string => `export type T = ${type};`;
const tree = (name: string, leaf: string): string =>
  `interface ${name} { parts: ${name}[]; leaf: ${leaf} } ${returning(name)}`;
const SHARED_TYPE = exported('{ x?: 1 }') + taking('a: T');

/** A module's source in each release, oldest first, and what the last release breaks. */
const HISTORIES: readonly (readonly [readonly string[], readonly string[]])[] = [
  [
    [returning('{ chain(n: number): 1 }'), returning("{ chain: 'a' | 'b' }")],
    ['f().chain is no longer callable', 'f().chain may now be literal'],
  ],
  [[tree('Old', 'number'), tree('New', 'number')], []],
  [[tree('Old', 'number'), tree('New', 'number | null')], ['f().leaf may now be null']],
  [[returning('{ a: 1 }[]'), returning('{ b: 1 }[]')], ['f()[].a is gone']],
  [[returning('Promise<{ a: 1 }>'), returning('Promise<{ b: 1 }>')], ['f()<1>.a is gone']],
  [[returning('{ a: 1 }'), returning('{ a?: 1 }')], ['f().a may now be missing']],
  [[returning('{ a?: 1 }'), returning('{ a: 1; b: 1 }')], []],
  [[returning('string | undefined'), returning('string')], []],
  [[taking('a: string | undefined'), taking('a: string')], ['f(1) is no longer undefined']],
  [[taking('a: string'), taking("a: 'x' | 'y'")], ['f(1) is no longer string']],
  [[taking("a: 'x'"), taking('a?: string | number, b?: 1')], []],
  [[returning('{ a: 1 }'), returning('any')], []],
  [[taking('a: 1'), taking('a: 1, b: 1')], ['f(2) is now required']],
  [[taking('a: { x?: 1 }'), taking('a: { x: 1 }')], ['f(1).x is now required']],
  [[taking('a: (x: { y: 1 }) => 1'), taking('a: (x: {}, z: 1) => 1')], ['f(1)(1).y is gone']],
  [['export const C = { a: 1 };', 'export const C = { b: 1 };'], ['C.a is gone']],
  [['export const C = 1;', 'export const C = 2;'], []],
  [['export const C = 1;', 'export const D = 1;'], ['C is gone']],
  [['export class C { private a = 1 }', 'export class C { b(): void {} }'], []],
  [[exported('{ a: 1 }'), exported('{ a: 1; b: 1 }')], ['T.b is now required']],
  [[exported('{ a: string }'), 'export type T<A = string> = { a: A };'], []],
  [[exported("'a' | 'b'"), exported("'a' | 'c'")], ['T is no longer =b']],
  [[exported("{ kind: 'a'; x: 1 }"), exported("{ kind: 'a'; x: 1 } | { kind: 'b' }")], []],
  [[exported("{ kind: 'a' } | { kind: 'b' }"), exported("{ kind: 'a' }")], ['T{b} is gone']],
  // Merging keeps the promises of every release.
  [[returning('{ a: 1 }'), returning('{}'), returning('{}')], ['f().a is gone']],
  [[returning('{}'), returning('{ a: 1 }'), returning('{ a?: 1 }')], ['f().a may now be missing']],
  [[taking(''), taking('a: 1'), taking('a: 1')], ['f(1) is now required']],
  [[returning('1'), returning('1 | null'), returning('1 | null')], ['f() may now be null']],
  // A new export gets no history from other uses of its type.
  [[taking('a: { x: 1 }'), SHARED_TYPE, SHARED_TYPE], []],
];

const folder = sharedFolder();
const sources = [...new Set(HISTORIES.flatMap(([releases]) => releases))];
let modules: Shape;

// One package with an entry point for each source needs only one run of the compiler.
beforeAll(() => {
  const write = writerIn(folder);
  for (const [i, source] of sources.entries()) write(`src/${i}.ts`, source);
  const entries = sources.map((_, i) => [`./${i}`, { types: `./dist/${i}.d.ts` }]);
  write('package.json', { exports: Object.fromEntries(entries) });
  write('tsconfig.json', { compilerOptions: { strict: true, lib: ['es5'], types: [] } });
  modules = surfaceOf(folder);
});

function surfaceWith(source: string): Shape {
  const surface = emptyShape();
  surface.members.set('sameview', modules.members.get(`sameview/${sources.indexOf(source)}`)!);
  return surface;
}

test.each(HISTORIES)('after the releases %j, the breaking changes are %j', (releases, expected) => {
  const surfaces = releases.map(surfaceWith);
  const current = surfaces.pop()!;
  const record = formatRecord(surfaces.reduce((earlier, later) => merged(earlier, later)));
  expect(breakingChanges(parseRecord(record), current)).toEqual(expected);
});
