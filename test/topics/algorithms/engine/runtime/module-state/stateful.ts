import type { Algorithm } from '../../../../../../src/topics/algorithms/algorithm/algorithm.js';
import { loadAlgorithm } from '../../../../../../src/topics/algorithms/isolation/load/load.js';
import { writerIn } from '../../../../../folder.js';

/**
 * Places to keep a number outside a process's state. Each defines `get(s)` and `set(s, v)`, where
 * `s` is the state. The key is the name that a verdict must give.
 */
export const STORES: Readonly<Record<string, string>> = {
  kept: 'let kept = 0; const get = () => kept, set = (s, v) => { kept = v; };',
  inner: `const { get, set } = (() => { let inner = 0;
    return { get: () => inner, set: (s, v) => { [inner] = [v]; } }; })();`,
  memo: `const memo = new Map();
    const get = () => memo.get(0) ?? 0, set = (s, v) => (v ? memo.set(0, v) : memo.clear());`,
  stack: 'const stack = []; const get = () => stack.at(-1) ?? 0, set = (s, v) => stack.push(v);',
  hidden: `const hidden = new WeakMap();
    const get = (s) => hidden.get(s) ?? 0, set = (s, v) => hidden.set(s, v);`,
  byKey: `const KEY = {}, byKey = new WeakMap([[KEY, 0]]);
    const get = () => byKey.get(KEY), set = (s, v) => byKey.set(KEY, v);`,
  'Node.last': `class Node { static last = 0; }
    const get = () => Node.last, set = (s, v) => { Node.last = v; };`,
  Vault: `class Vault { static #n = 0; static get() { return Vault.#n; }
    static set(v) { Vault.#n = v; } } const get = () => Vault.get(), set = (s, v) => Vault.set(v);`,
  box: `const box = new (class { #n = 0; get() { return this.#n; } set(v) { this.#n = v; } })();
    const get = () => box.get(), set = (s, v) => box.set(v);`,
  'get.note': 'function get() { return get.note ?? 0; } function set(s, v) { get.note = v; }',
  bytes: `const bytes = new Uint8Array(1);
    const get = () => bytes[0], set = (s, v) => { bytes[0] = v; };`,
  'deep.list': `const deep = Object.freeze({ list: [{ n: 0 }] });
    const get = () => deep.list[0].n, set = (s, v) => { deep.list[0].n = v; };`,
  'set.n': `const [get, set] = ((it) => [function () { return this.n; }.bind(it),
    function (s, v) { this.n = v; }.bind(it)])({ n: 0 });`,
  'globalThis.noted': `const get = () => globalThis.noted ?? 0,
    set = (s, v) => { globalThis.noted = v; };`,
};

/** (global (mut i32)), with the functions get and set. */
const WASM =
  '0061736d010000000109026000017f60017f0003030200010606017f0141000b070d02036765740000037365' +
  '7400010a0d02040023000b0600200024000b';

/** More places, which a snapshot cannot watch or which need more than swapping a value. */
export const HIDDEN_STORES: Readonly<Record<string, string>> = {
  'an arrow function': `const { get, set } = new (class { n = 0;
    both = Object.assign(new (class {})(), { get: () => this.n, set: (s, v) => { this.n = v; } });
  })().both;`,
  'a bound generator': `const cell = (function* () { for (let n = 0; ; ) n = (yield n) ?? n; })();
    const next = cell.next.bind(cell); next();
    const get = () => next().value, set = (s, v) => next(v);`,
  WebAssembly: `const bytes = Uint8Array.from('${WASM}'.match(/../g), (it) => parseInt(it, 16));
    const { get: read, set: write } =
      new WebAssembly.Instance(new WebAssembly.Module(bytes)).exports;
    const get = () => read(), set = (s, v) => write(v);`,
  'a global with a symbol': `const KEY = Symbol.for('store'),
      box = () => (globalThis[KEY] ??= { n: 0 });
    const get = () => box().n, set = (s, v) => { box().n = v; };`,
  'a sparse array': `const table = new Array(128);
    const get = () => Object.values(table).map(Number).at(-1) ?? 0,
      set = (s, v) => { table[s.p] = v; };`,
  'a proxy': `const box = new Proxy({ n: 0 }, {});
    const get = () => box.n, set = (s, v) => { box.n = v; };`,
  'search parameters': `const box = new URLSearchParams('n=0');
    const get = () => Number(box.get('n')), set = (s, v) => box.set('n', v);`,
};

const ALL_STORES = { ...STORES, ...HIDDEN_STORES };

/** Statements for the algorithm's functions, and expressions for its message and decision. */
export interface Parts {
  readonly store: string;
  readonly place: 'inline' | 'file' | 'package';
  readonly init?: string;
  readonly send?: string;
  readonly receive?: string;
  readonly message?: string;
  readonly decision?: string;
}

/** FloodSet on the vector of known inputs, where 2 stands for unknown. */
function algorithmOf({ init = '', send = '', receive = '', message, decision }: Parts): string {
  return `{
    name: 'stateful',
    rounds: (n, f) => f + 1,
    init(p, n, f, v) { const s = { p, known: Array(n).fill(2).with(p, v) }; ${init}; return s; },
    send(s, round, to) { ${send}; return ${message ?? 's.known'}; },
    receive(s, round, inbox) {
      ${receive};
      s.known = s.known.map((own, q) => Math.min(own, ...inbox.map((m) => m.message[q])));
      return s;
    },
    decide(s) { const least = Math.min(...s.known); return ${decision ?? 'least'}; },
  }`;
}

/** The body of a function that returns the algorithm, for the brute force. */
export function scriptOf(parts: Parts): string {
  return `${ALL_STORES[parts.store]}\nreturn ${algorithmOf(parts)};`;
}

let files = 0;

/** Writes the algorithm as an ES module, and loads it as the command line does. */
export async function loadedFrom(folder: string, parts: Parts): Promise<Algorithm> {
  const name = `stateful-${files++}`;
  const [store, write] = [ALL_STORES[parts.store], writerIn(folder)];
  write(`${name}-store.mjs`, `${store}\nexport { get, set };`);
  write(`node_modules/${name}/index.js`, `${store}\nexports.get = get; exports.set = set;`);
  const heads = {
    inline: store,
    file: `import { get, set } from './${name}-store.mjs';`,
    package: `import { get, set } from '${name}';`,
  };
  write(`${name}.mjs`, `${heads[parts.place]}\nexport default ${algorithmOf(parts)};`);
  const loaded = await loadAlgorithm(`./${name}.mjs`, folder);
  if (loaded.kind !== 'loaded') throw new Error(JSON.stringify(loaded));
  return loaded.algorithm;
}
