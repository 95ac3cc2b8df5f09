/* Small projects, in which a main file imports a helper. Both report what their code means. */

import fc from 'fast-check';

export interface Project {
  /** By path. Objects are JSON. */
  readonly files: Readonly<Record<string, string | object>>;
  readonly main: string;
  /** The configuration that tsc is given. Undefined for JavaScript. */
  readonly tsconfig: string | undefined;
}

/** Expressions whose value depends on how a module is translated or run. */
const PROBES = [
  '(() => { class Promise {} return Promise.name; })()',
  '(() => { function probes() {} return probes.name; })()',
  '(() => { const probes = () => 0; const other = () => 0; return [probes.name, other.name]; })()',
  '(() => { const Outer = class Inner { static own = Inner.name; }; return Outer.own; })()',
  '(() => { class Plain { static field = 0; } return Plain.name; })()',
  'Object.values({ arrow: () => 0, method() {} }).map((value) => value.name)',
  '(() => { class A { x = 1; } class B extends A { x; } return new B().x ?? "redefined"; })()',
  '`it\'s // not\nrequire("./broken.cjs")`',
  'Symbol.name',
  '(function () { return typeof this; })()',
  '(function (first) { arguments[0] = 2; return first; })(1)',
  '(() => { { function hoisted() {} } return typeof hoisted; })()',
  '(() => { try { const number = 1; number.field = 1; return "ignored"; } catch {} })()',
  '(() => { const o = { a: {} }; [o.a.b, ...(0, o).c] = [1, 2]; o.a.b++; return o; })()',
];

const COMMONJS_PROBES = [
  '[Boolean(module.parent), module.loaded, require.main === module, this === exports]',
  '(() => { try { require("absent"); } catch (error) { return error.code; } })()',
  '(() => { try { require("./only"); return "found"; } catch (error) { return error.code; } })()',
  '[`//`, require("./counter.cjs").next(), require("./count" + "er.cjs".trim()).next()]',
  '[1, 2].map(() => { try { return require("./throws.cjs"); } catch { return "threw"; } })',
  '(() => { try { undeclared = 1; return delete globalThis.undeclared; } catch {} })()',
  'require.main === module && [import("./waits.mjs"), require("./broken.cjs")]',
  'require("dual").kind',
  '(() => { try { shared = (globalThis.shared ?? 0) + 1; } catch {} return globalThis.shared; })()',
];

const FIXED_FILES = {
  'src/only.mjs': '',
  'src/broken.cjs': 'not a program',
  'src/waits.mjs': 'await 0;',
  'src/throws.cjs': 'exports.half = 1; throw new Error();',
  'src/counter.cjs': 'let count = 0; exports.next = () => ++count;',
  'node_modules/dual/package.json': { exports: { import: './a.mjs', require: './a.cjs' } },
  'node_modules/dual/a.mjs': 'export const kind = "import";',
  'node_modules/dual/a.cjs': 'exports.kind = "require";',
};

/** Files with the helper's stem. */
const DECOYS: Readonly<Record<string, string>> = {
  'helper.json': '{ "probes": "json" }',
  'helper.mjs': 'export const probes = "mjs"; export default "mjs";',
  'helper.cjs': 'exports.probes = "cjs";',
  'helper/index.js': 'exports.probes = "folder";',
};

const JAVASCRIPT = ['js', 'mjs', 'cjs'];
const TYPESCRIPT = ['ts', 'mts', 'cts'];

function sources(extensions: readonly string[]) {
  return fc.record({
    extension: fc.constantFrom(...extensions),
    /** Decides the syntax if neither the extension nor package.json does. */
    prefersEsm: fc.boolean(),
    probes: fc.subarray(PROBES),
    commonJsProbes: fc.subarray(COMMONJS_PROBES),
  });
}

const choices = fc.constantFrom(JAVASCRIPT, TYPESCRIPT).chain((language) =>
  fc.record({
    main: sources(language),
    helper: sources([...new Set([...language, ...JAVASCRIPT])]),
    type: fc.constantFrom(undefined, 'commonjs', 'module'),
    layout: fc.constantFrom('plain', 'extends', 'package', 'references'),
    compilerOptions: fc.record({
      module: fc.constantFrom('commonjs', 'es2022', 'nodenext'),
      target: fc.constantFrom('es2020', 'es2022'),
      strict: fc.constant(true),
    }),
    decoys: fc.subarray(Object.keys(DECOYS)),
    omitsExtension: fc.boolean(),
    importsDefault: fc.boolean(),
    looksCompiled: fc.boolean(),
  }),
);

type Choices = typeof choices extends fc.Arbitrary<infer Value> ? Value : never;
type Source = Choices['main'];

export const projects: fc.Arbitrary<Project> = choices.map(projectOf);

function projectOf(choices: Choices): Project {
  const { main, helper, type, layout, decoys } = choices;
  const otherFiles = decoys.filter((name) => name !== `helper.${outputExtension(helper)}`);
  const mainFile = `src/main.${main.extension}`;
  const files = {
    ...FIXED_FILES,
    ...Object.fromEntries(otherFiles.map((name) => [`src/${name}`, DECOYS[name] ?? ''])),
    ...configurationOf(choices),
    'package.json': { type },
    [mainFile]: mainCode(choices),
    [`src/helper.${helper.extension}`]: helperCode(choices),
  };
  const tsconfig = layout === 'references' ? 'tsconfig.app.json' : 'tsconfig.json';
  return { files, main: mainFile, tsconfig: isTypeScript(main) ? tsconfig : undefined };
}

function configurationOf({ layout, compilerOptions }: Choices): Project['files'] {
  const include = ['src'];
  switch (layout) {
    case 'extends':
      return { 'tsconfig.json': { extends: './base', include }, 'base.json': { compilerOptions } };
    case 'package':
      return {
        'tsconfig.json': { extends: 'base/tsconfig.json', include },
        'node_modules/base/tsconfig.json': { compilerOptions },
      };
    case 'references':
      return {
        'tsconfig.json': { files: [], references: [{ path: './tsconfig.app.json' }] },
        'tsconfig.app.json': { compilerOptions, include },
      };
    default:
      return { 'tsconfig.json': { compilerOptions, include } };
  }
}

function mainCode({ main, helper, type, omitsExtension, importsDefault }: Choices): string {
  const path = omitsExtension ? './helper' : `./helper.${outputExtension(helper)}`;
  const report = 'helper?.probes, helper?.default?.probes, typeof helper';
  if (!hasEsmSyntax(main, type)) {
    return `const helper = require('${path}');
      exports.result = [${report}, ${probesOf(main, type)}];`;
  }
  return `import ${importsDefault ? '' : '* as '}helper from '${path}';
    import { kind } from 'dual';
    class Symbol {}
    export const result = [${report}, kind, ${probesOf(main, type)}];`;
}

function helperCode({ helper, type, looksCompiled }: Choices): string {
  const probes = `const probes = [${probesOf(helper, type)}];`;
  if (hasEsmSyntax(helper, type)) {
    return `${probes} export { probes }; export default { probes: 'default' };`;
  }
  const mark = "Object.defineProperty(exports, '__esModule', { value: true });";
  return `${looksCompiled ? mark : ''} ${probes}
    exports.probes = probes; exports.default = { probes: 'default' };`;
}

function probesOf(source: Source, type: Choices['type']): string {
  return [...source.probes, ...(hasEsmSyntax(source, type) ? [] : source.commonJsProbes)].join();
}

function hasEsmSyntax(source: Source, type: Choices['type']): boolean {
  if (source.extension !== 'js') return source.extension !== 'cjs';
  return type === undefined ? source.prefersEsm : type === 'module';
}

function isTypeScript({ extension }: Source): boolean {
  return extension.endsWith('ts');
}

function outputExtension({ extension }: Source): string {
  return extension.replace('ts', 'js');
}
