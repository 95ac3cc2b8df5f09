import fc from 'fast-check';
import { expect, test } from 'vitest';
import { refuteIsolated } from '../../../../../src/topics/algorithms/isolation/isolate.js';
import {
  expectOfGenerated,
  expectVerdictOf,
  ownProcesses,
  summaryOf,
} from '../../../../oracle/own-processes.js';
import { exhaustive } from '../../analyses/request.js';
import { needsPython, pythonFolder } from './python.js';

needsPython();
const { folder, write } = pythonFolder();
const processes = ownProcesses('python3', 'process.py');

/** Declarations, a statement for `__init__`, and how the process `s` reads and writes a number. */
type Store = readonly [declarations: string, start: string, read: string, write: string];

/** Places that belong to one process, but that a copy of its state may lose or spoil. */
const OWN_STORES: readonly Store[] = [
  ['', 's.n = 0', 's.n', 's.n = v'],
  [
    'class Newest(list):\n def append(s, v): s.insert(0, v)',
    's.n = Newest([0])',
    's.n[0]',
    's.n.append(v)',
  ],
  [
    'class Votes(dict):\n def __setitem__(s, k, v): super().__setitem__(-1 - k, v)',
    's.n = Votes()',
    's.n.get(-1, 0)',
    's.n[0] = v',
  ],
  ['import queue', 's.n = queue.LifoQueue(); s.n.put(0)', 's.n.queue[-1]', 's.n.put(v)'],
  [
    'def cell(n=0):\n while True:\n  v = yield n\n  n = n if v is None else v',
    's.n = cell(); next(s.n)',
    'next(s.n)',
    's.n.send(v)',
  ],
  [
    'import functools\n@functools.cache\ndef box(s): return [0]',
    'pass',
    'box(s)[0]',
    'box(s)[0] = v',
  ],
  ['import threading', 's.n = threading.local()', 'getattr(s.n, "n", 0)', 's.n.n = v'],
  ['', 's.n = type("Box", (), {"n": 0})', 's.n.n', 's.n.n = v'],
];

/** Places in the module, which each process would have to itself in its own Python. */
const MODULE_STORES: readonly Store[] = [
  ['kept = 0', 'pass', 'kept', 'global kept; kept = v'],
  ['__kept__ = 0', 'pass', '__kept__', 'global __kept__; __kept__ = v'],
  ['class Node: last = 0', 'pass', 'Node.last', 'Node.last = v'],
  ['def box(it=[0]): return it', 'pass', 'box()[0]', 'box()[0] = v'],
  ['import functools\nbox = functools.cache(lambda: [0])', 'pass', 'box()[0]', 'box()[0] = v'],
  ['import weakref\nby = weakref.WeakKeyDictionary()', 'pass', 'by.get(s, 0)', 'by[s] = v'],
  [
    'import contextvars\nit = contextvars.ContextVar("it", default=0)',
    'pass',
    'it.get()',
    'it.set(v)',
  ],
];

/** Places in a library, which only separate interpreters keep apart. */
const LIBRARY_STORES: readonly Store[] = [
  ['import os', 'pass', 'int(os.environ.get("KEPT", 0))', 'os.environ["KEPT"] = str(v)'],
  ['import math', 'pass', 'getattr(math, "kept", 0)', 'math.kept = v'],
];

const one = fc.constantFrom<string[]>;

const aWrite = (...conditions: string[]) =>
  fc
    .tuple(one('False', 'True', 's.p == 1', ...conditions), one('0', '1', 's.p', 'get(s) + 1'))
    .map(([condition, value]) => `if ${condition}: put(s, ${value})`);

const someParts = fc.record({
  store: fc.constantFrom(...OWN_STORES, ...MODULE_STORES, ...LIBRARY_STORES),
  isImported: fc.boolean(),
  init: aWrite('False', 'v == 0'),
  send: aWrite('False', 'round == 2 and to == 0'),
  receive: aWrite('len(inbox) < 2', 'round == 2 and len(inbox) < 2 and s.known[0] == 2'),
  message: one('s.known', 's.known', 'None if get(s) == 1 else s.known'),
  decision: one('least', '1 if get(s) == 1 else least', '0 if get(s) > 6 else least'),
});

type Parts = typeof someParts extends fc.Arbitrary<infer It> ? It : never;

let files = 0;

/** FloodSet on the vector of known inputs, where 2 stands for unknown. Returns the file's path. */
function written({ store: [declarations, start, read, put], isImported, ...parts }: Parts): string {
  const name = `stateful${files++}`;
  const store = `${declarations}
def start(s): ${start}
def get(s): return ${read}
def put(s, v): ${put}
`;
  write(`${name}_store.py`, store);
  return write(
    `${name}.py`,
    `${isImported ? `from ${name}_store import start, get, put` : store}
def rounds(n, f): return f + 1
class Process:
    def __init__(s, p, n, f, v):
        s.p, s.known = p, [v if q == p else 2 for q in range(n)]
        start(s)
        ${parts.init}
    def send(s, round, to):
        ${parts.send}
        return ${parts.message}
    def receive(s, round, inbox):
        ${parts.receive}
        s.known = [min(values) for values in zip(s.known, *inbox.values())]
    def decide(s):
        least = min(s.known)
        return ${parts.decision}
`,
  );
}

test('data kept outside a process’s state never silently causes a wrong verdict', async () => {
  await expectOfGenerated(someParts, async (parts) => {
    const file = written(parts);
    const result = await refuteIsolated(file, folder, exhaustive(3, 1), {
      timeout: 60_000,
      memory: 1024,
    });
    const summary = summaryOf(result);
    if (result.kind === 'faulty') {
      expect(OWN_STORES.slice(0, 3)).not.toContain(parts.store);
      expect(summary).toMatch(/^algorithm\.(side-effect|not-deterministic)$/);
    } else if (summary === 'conditional' && LIBRARY_STORES.includes(parts.store)) {
      const subject = `the ${parts.store[0].replace('import ', '')} module`;
      expect(result).toMatchObject({ assumptions: [{ subject }] });
    } else expectVerdictOf(processes(file), result);
    return summary;
  });
});
