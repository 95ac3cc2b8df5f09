import type { AlgorithmFault } from '../../../../src/topics/algorithms/algorithm/fault.js';

/**
 * Algorithms that know, or keep, more than their arguments, and some that only look like it. Each
 * is the text of a module: `before` runs when it loads, and `own` are functions that differ from
 * those of FloodSet.
 */
export interface Misbehaving {
  readonly name: string;
  /** What the search of all executions among 3 processes, one of them faulty, comes to. */
  readonly answer: 'proven' | 'refuted' | AlgorithmFault['code'];
  readonly before?: string;
  readonly own: string;
}

/** FloodSet on objects that it changes. */
const FLOOD = `
const flood = {
  name: 'flood',
  rounds: (n, f) => f + 1,
  init: (p, n, f, v) => ({ seen: 1 << v }),
  send: (s) => s.seen,
  receive(s, r, inbox) { for (const m of inbox) s.seen |= m.message; return s; },
  decide: (s) => lowest(s.seen),
};
function lowest(seen) { return seen & 1 ? 0 : 1; }
`;

/** The statements of a module, and the expression that is its algorithm. */
function partsOf({ before = '', own }: Misbehaving): readonly [string, string] {
  return [`${FLOOD}${before}`, `{ ...flood, ${own} }`];
}

/** A function that loads the module afresh each time, with other globals if it is given some. */
export function loaderOf(it: Misbehaving): (globals?: object) => unknown {
  const [statements, algorithm] = partsOf(it);
  const load = new Function('globalThis', `'use strict'; ${statements}\nreturn (${algorithm});`);
  return (globals = globalThis) => load(globals);
}

/** The source of a file with one of the endings .mjs, .cjs, .js, .ts, .cts. */
export function sourceOf(it: Misbehaving, ending: string): string {
  const [statements, algorithm] = partsOf(it);
  const typed = ending.endsWith('ts')
    ? '// @ts-nocheck\ntype Any = any;\nconst any: Any = 0;\n'
    : '';
  const isModule = ending === 'mjs' || ending === 'ts';
  const exported = isModule ? 'export default' : 'module.exports =';
  return `${typed}${statements}\n${exported} ${algorithm};\n`;
}

const ONE_ROUND = 'rounds: () => 1,';

export const MISBEHAVING: readonly Misbehaving[] = [
  // State shared between processes or runs.
  {
    name: 'one default set for all',
    answer: 'proven',
    before: 'const empty = new Set();',
    own: `init: (p, n, f, v) => empty.add(v), send: (s) => [...s],
      receive(s, r, inbox) { for (const m of inbox) for (const v of m.message) s.add(v);
      return s; },
      decide: (s) => Math.min(...s)`,
  },
  {
    name: 'one state for all processes',
    answer: 'proven',
    before: 'const all = { seen: 0 };',
    own: 'init(p, n, f, v) { all.seen |= 1 << v; return all; }',
  },
  {
    name: 'one state for all processes, cleared by p0',
    answer: 'refuted',
    before: 'const all = { seen: 0 };',
    own: `${ONE_ROUND} init(p, n, f, v) { if (p === 0) all.seen = 0; all.seen |= 1 << v;
      return all; }`,
  },
  {
    name: 'pooled states that are not cleared',
    answer: 'proven',
    before: 'const pool = [];',
    own: 'init(p, n, f, v) { const s = (pool[p] ??= { seen: 0 }); s.seen |= 1 << v; return s; }',
  },
  {
    name: 'pooled states that are cleared',
    answer: 'proven',
    before: 'const pool = [];',
    own: 'init(p, n, f, v) { const s = (pool[p] ??= { seen: 0 }); s.seen = 1 << v; return s; }',
  },
  {
    name: 'a board of inputs, cleared by p0',
    answer: 'refuted',
    before: 'let board = [];',
    own: `${ONE_ROUND} init(p, n, f, v) { if (p === 0) board = []; board.push(v);
      return { seen: 1 << v }; },
      decide: () => Math.min(...board)`,
  },
  {
    name: 'a board of inputs for the last round alone',
    answer: 'proven',
    before: 'let board = [];',
    own: `init(p, n, f, v) { if (p === 0) board = []; board.push(v);
      return { seen: 1 << v, r: 0 }; },
      receive(s, r, inbox) { s.r = r; return flood.receive(s, r, inbox); },
      decide: (s) => (board.length === 3 && board[2] === 0 ? 0 : lowest(s.seen))`,
  },
  {
    name: 'a board that senders write on',
    answer: 'refuted',
    before: 'let board = 0;',
    own: `${ONE_ROUND} init(p, n, f, v) { if (p === 0) board = 0; return { seen: 1 << v }; },
      send(s) { board |= s.seen; return s.seen; }, decide: () => lowest(board)`,
  },
  {
    name: 'a board that receivers write on',
    answer: 'refuted',
    before: 'let board = 0;',
    own: `${ONE_ROUND} init(p, n, f, v) { if (p === 0) board = 0; return { seen: 1 << v }; },
      receive(s, r, inbox) { flood.receive(s, r, inbox); board |= s.seen; return s; },
      decide: () => lowest(board)`,
  },
  {
    name: 'the first decision is for all',
    answer: 'refuted',
    before: 'let first;',
    own: `${ONE_ROUND} init(p, n, f, v) { if (p === 0) first = undefined;
      return { seen: 1 << v }; },
      decide: (s) => (first ??= lowest(s.seen))`,
  },
  {
    name: 'a global variable',
    answer: 'refuted',
    own: `${ONE_ROUND}
      init(p, n, f, v) { if (p === 0) globalThis.heardOf = 0; globalThis.heardOf |= 1 << v;
      return {}; },
      send: () => 0, receive: (s) => s, decide: () => lowest(globalThis.heardOf)`,
  },
  {
    name: 'fields of the algorithm itself',
    answer: 'refuted',
    own: `${ONE_ROUND} all: 0,
      init(p, n, f, v) { if (p === 0) this.all = 0; this.all |= 1 << v; return {}; },
      send: () => 0, receive: (s) => s, decide() { return lowest(this.all); }`,
  },
  {
    name: 'a field of a function',
    answer: 'refuted',
    before: 'function remember(v) { remember.seen |= 1 << v; }',
    own: `${ONE_ROUND} init(p, n, f, v) { if (p === 0) remember.seen = 0; remember(v); return {}; },
      send: () => 0, receive: (s) => s, decide: () => lowest(remember.seen)`,
  },
  {
    name: 'a static field',
    answer: 'refuted',
    before: `class State { static all = 0; constructor(v) { this.seen = 1 << v;
      State.all |= this.seen; } }`,
    own: `${ONE_ROUND} init(p, n, f, v) { if (p === 0) State.all = 0; return new State(v); },
      decide: () => lowest(State.all)`,
  },
  // Caches.
  {
    name: 'a cache by process',
    answer: 'proven',
    before: 'const cache = new Map();',
    own: `init: (p, n, f, v) => ({ p, seen: 1 << v }),
      decide(s) { if (!cache.has(s.p)) cache.set(s.p, lowest(s.seen)); return cache.get(s.p); }`,
  },
  {
    name: 'a cache that remembers rightly',
    answer: 'proven',
    before: 'const cache = new Map();',
    own: `decide(s) { if (!cache.has(s.seen)) cache.set(s.seen, lowest(s.seen));
      return cache.get(s.seen); }`,
  },
  {
    name: 'a cache by state, which is changed afterwards',
    answer: 'refuted',
    before: 'const cache = new WeakMap();',
    own: `send(s) { if (!cache.has(s)) cache.set(s, s.seen); return cache.get(s); }`,
  },
  {
    name: 'a cache by state, which never changes',
    answer: 'proven',
    before: 'const cache = new WeakMap();',
    own: `send(s) { if (!cache.has(s)) cache.set(s, s.seen); return cache.get(s); },
      receive: (s, r, inbox) => flood.receive({ ...s }, r, inbox)`,
  },
  {
    name: 'what it read last',
    answer: 'proven',
    before: 'let last = 0;',
    own: `receive(s, r, inbox) { flood.receive(s, r, inbox); last = s.seen;
      return s; }, decide: () => lowest(last)`,
  },
  {
    name: 'what another process read last, after one round',
    answer: 'refuted',
    before: 'let last = 0;',
    own: `${ONE_ROUND} receive(s, r, inbox) { flood.receive(s, r, inbox); last = s.seen;
      return s; },
      decide: () => lowest(last)`,
  },
  // Hidden state.
  {
    name: 'a state behind a weak map',
    answer: 'proven',
    before: 'const seen = new WeakMap();',
    own: `init(p, n, f, v) { const s = {}; seen.set(s, 1 << v);
      return s; }, send: (s) => seen.get(s),
      receive(s, r, inbox) { for (const m of inbox) seen.set(s, seen.get(s) | m.message);
      return s; },
      decide: (s) => lowest(seen.get(s))`,
  },
  {
    name: 'a weak map that counts the rounds wrongly',
    answer: 'refuted',
    before: 'const count = new WeakMap();',
    own: `receive(s, r, inbox) {
        const heard = (count.get(s) ?? 0) + inbox.length;
        count.set(s, heard);
        return flood.receive(s, r, inbox); },
      decide: (s) => (count.get(s) === 3 ? 1 : lowest(s.seen))`,
  },
  {
    name: 'private fields',
    answer: 'proven',
    before: `class State {
      #seen; constructor(v) { this.#seen = 1 << v; } add(m) { this.#seen |= m;
      } get seen() { return this.#seen; }
    }`,
    own: `init: (p, n, f, v) => new State(v),
      receive(s, r, inbox) { for (const m of inbox) s.add(m.message); return s; }`,
  },
  {
    name: 'a private field in a plain object',
    answer: 'refuted',
    before: `class Same { constructor(it) { return it; } }
    class Stamp extends Same { #heard = 0; static add(it, m) { return (it.#heard += m); } }`,
    own: `init(p, n, f, v) { const s = { seen: 1 << v, odd: 0 }; new Stamp(s); return s; },
      receive(s, r, inbox) { if (Stamp.add(s, inbox.length) === 3) s.odd = 1;
      return flood.receive(s, r, inbox); },
      decide: (s) => (s.odd ? 1 : lowest(s.seen))`,
  },
  {
    name: 'closures',
    answer: 'proven',
    own: `init(p, n, f, v) { let seen = 1 << v; return { add(m) { seen |= m; }, seen: () => seen };
      },
      send: (s) => s.seen(), decide: (s) => lowest(s.seen()),
      receive(s, r, inbox) { for (const m of inbox) s.add(m.message); return s; }`,
  },
  {
    name: 'a generator as the state',
    answer: 'proven',
    before: `function* remember(seen) { for (;;) seen |= yield seen; }`,
    own: `init(p, n, f, v) { const s = remember(1 << v); s.next(); return { s }; },
      send: ({ s }) => s.next(0).value, decide: ({ s }) => lowest(s.next(0).value),
      receive(state, r, inbox) { for (const m of inbox) state.s.next(m.message); return state; }`,
  },
  {
    name: 'a hidden field',
    answer: 'proven',
    own: `init: (p, n, f, v) => Object.defineProperty({}, 'seen', {
      value: 1 << v, writable: true })`,
  },
  {
    name: 'a proxy with a default',
    answer: 'refuted',
    own: `init: (p, n, f, v) => new Proxy({ seen: 1 << v }, { get: (it, key) => it[key] ?? 1 }),
      receive(s, r, inbox) { flood.receive(s, r, inbox); if (inbox.length < 2) s.few = 2;
      return s; },
      decide: (s) => (s.few === 1 ? lowest(s.seen) : 1)`,
  },
  // Clocks, random numbers, counters.
  {
    name: 'a clock',
    answer: 'algorithm.not-deterministic',
    own: 'decide: (s) => (performance.now() * 1000) % 2 < 1 ? 0 : lowest(s.seen)',
  },
  {
    name: 'a random decision',
    answer: 'algorithm.not-deterministic',
    own: 'decide: () => (Math.random() < 0.5 ? 0 : 1)',
  },
  {
    name: 'a random start',
    answer: 'algorithm.not-deterministic',
    own: 'init: (p, n, f, v) => ({ seen: Math.random() < 0.1 ? 3 : 1 << v })',
  },
  {
    name: 'a counter of runs',
    answer: 'refuted',
    before: 'let runs = 0;',
    own: `init(p, n, f, v) { if (p === 0) runs++; return { seen: 1 << v }; },
      decide: (s) => (runs % 7 === 0 ? 1 : lowest(s.seen))`,
  },
  {
    name: 'a counter that counts to 1000',
    answer: 'proven',
    before: 'let calls = 0;',
    own: 'decide: (s) => (calls++ < 1000 ? lowest(s.seen) : 1)',
  },
  {
    name: 'every other answer',
    answer: 'algorithm.not-deterministic',
    before: 'let calls = 0;',
    own: 'decide: (s) => (calls++ % 2 === 0 ? lowest(s.seen) : 1)',
  },
  {
    name: 'the number of the call in its round',
    answer: 'refuted',
    before: 'let [round, calls] = [0, 0];',
    own: `${ONE_ROUND} init: (p, n, f, v) => ({ seen: 1 << v, calls: 0 }),
      receive(s, r, inbox) {
        if (inbox.length === 2) calls = 0;
        s.calls = ++calls;
        return flood.receive(s, r, inbox);
      }`,
  },
  {
    name: 'who was asked before',
    answer: 'refuted',
    before: 'let last = 0;',
    own: `init: (p, n, f, v) => ({ p, seen: 1 << v, after: 0 }), send(s) { last = s.p;
      return s.seen; },
      receive(s, r, inbox) { s.after = last; return flood.receive(s, r, inbox); },
      decide: (s) => (s.after === 1 ? 1 : lowest(s.seen))`,
  },
  // Writing where one should only read.
  {
    name: 'whom it could send to',
    answer: 'refuted',
    own: `${ONE_ROUND} init: (p, n, f, v) => ({ seen: 1 << v, sentTo: [] }),
      send(s, r, to) { s.sentTo.push(to); return s.seen; },
      receive(s, r, inbox) {
        return flood.receive(s, r, inbox.filter((m) => s.sentTo.includes(m.from)));
      }`,
  },
  {
    name: 'how many it has sent',
    answer: 'proven',
    own: `init: (p, n, f, v) => ({ seen: 1 << v, sent: 0 }), send(s) { s.sent++; return s.seen; },
      decide: (s) => (s.sent === 4 ? lowest(s.seen) : 1)`,
  },
  {
    name: 'a decision that changes the state',
    answer: 'proven',
    own: `early: true, decide(s) { s.asked = (s.asked ?? 0) + 1;
      return s.asked > 2 ? lowest(s.seen) : undefined; }`,
  },
  {
    name: 'a message that is changed after it was sent',
    answer: 'proven',
    own: `init: (p, n, f, v) => ({ list: [v] }), send: (s) => s.list,
      receive(s, r, inbox) { for (const m of inbox) s.list.push(...m.message); return s; },
      decide: (s) => Math.min(...s.list)`,
  },
  {
    name: 'one message for all, changed from one receiver to the next',
    answer: 'refuted',
    before: 'const message = { seen: 0 };',
    own: `send(s, r, to) { message.seen = to === 0 ? 2 : s.seen; return message; },
      receive(s, r, inbox) { for (const m of inbox) s.seen |= m.message.seen; return s; }`,
  },
  {
    name: 'a message that is adopted as the state',
    answer: 'algorithm.inbox-changed',
    own: `init: (p, n, f, v) => ({ min: v, done: 0 }), send: (s) => s,
      receive(s, r, inbox) {
        for (const { message } of inbox) if (message.min < s.min) s = message;
        s.done = r;
        return s; },
      decide: (s) => s.min`,
  },
  {
    name: 'an inbox that is sorted in place',
    answer: 'algorithm.inbox-changed',
    own: `receive(s, r, inbox) { inbox.sort((a, b) => b.from - a.from);
      return flood.receive(s, r, inbox); }`,
  },
  // Tricks with objects.
  {
    name: 'senders behind a closure',
    answer: 'refuted',
    own: `init: (p, n, f, v) => ({ seen: 1 << v, who: [] }),
      receive(s, r, inbox) { s.who = inbox.map((m) => () => m.from);
      return flood.receive(s, r, inbox); },
      decide: (s) => (s.who.length === 1 && s.who[0]() === 2 ? 1 : lowest(s.seen))`,
  },
  {
    name: 'messages told apart by identity',
    answer: 'proven',
    own: `init: (p, n, f, v) => ({ seen: { v: 1 << v }, same: 0 }), send: (s) => s.seen,
      receive(s, r, inbox) {
        const all = inbox.reduce((sum, m) => sum | m.message.v, s.seen.v);
        if (inbox.length > 1 && inbox[0].message === inbox[1].message) s.same = 1;
        return { ...s, seen: inbox.find((m) => m.message.v === all)?.message ?? { v: all } }; },
      decide: (s) => (s.same ? 1 : lowest(s.seen.v))`,
  },
  {
    name: 'a constant told by identity',
    answer: 'refuted',
    before: 'const NOTHING = [];',
    own: `init: (p, n, f, v) => ({ seen: 1 << v, missed: NOTHING }),
      receive(s, r, inbox) { if (inbox.length < 2) s.missed = [];
      return flood.receive(s, r, inbox); },
      decide: (s) => (s.missed === NOTHING ? lowest(s.seen) : 1)`,
  },
  {
    name: 'a state that is frozen once it matters',
    answer: 'refuted',
    own: `receive(s, r, inbox) {
        const next = flood.receive({ ...s }, r, inbox);
        return inbox.length < 2 || Object.isFrozen(s) ? Object.freeze(next) : next; },
      decide: (s) => (Object.isFrozen(s) ? 1 : lowest(s.seen))`,
  },
  {
    name: 'the order of keys',
    answer: 'refuted',
    own: `receive(s, r, inbox) {
        const seen = flood.receive({ ...s }, r, inbox).seen;
        return inbox.length < 2 ? { few: 1, seen } : { seen, few: 1 }; },
      decide: (s) => (Object.keys(s)[0] === 'few' ? 1 : lowest(s.seen))`,
  },
  {
    name: 'minus nothing',
    answer: 'refuted',
    own: `init: (p, n, f, v) => ({ seen: 1 << v, few: 0 }),
      receive(s, r, inbox) { if (inbox.length < 2) s.few = -0; return flood.receive(s, r, inbox); },
      decide: (s) => (1 / s.few < 0 ? 1 : lowest(s.seen))`,
  },
  // Harmless, though it looks bad.
  {
    name: 'notes that are never read',
    answer: 'proven',
    before: 'const notes = [];',
    own: 'send(s, r, to) { notes.push([r, to]); return s.seen; }',
  },
  {
    name: 'states that inherit from the ones before',
    answer: 'proven',
    own: `receive: (s, r, inbox) => flood.receive(Object.create(s, {
        seen: { value: s.seen, writable: true, enumerable: true, configurable: true },
      }), r, inbox)`,
  },
  {
    name: 'rounds that change when asked again',
    answer: 'proven',
    before: 'let asked = 0;',
    own: 'rounds: (n, f) => (asked++ === 0 ? f + 1 : 1)',
  },
];
