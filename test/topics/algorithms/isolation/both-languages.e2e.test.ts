import { expect, test } from 'vitest';
import { diagnose } from '../../../../src/topics/algorithms/algorithm/diagnose.js';
import { nameOfProperty } from '../../../../src/topics/algorithms/algorithm/property.js';
import type { Request } from '../../../../src/topics/algorithms/analyses/plan/request.js';
import { refute } from '../../../../src/topics/algorithms/analyses/refute.js';
import { loadAlgorithm } from '../../../../src/topics/algorithms/isolation/load/load.js';
import { IS_THOROUGH, sampled } from '../../../law.js';
import { needsPython, pythonFolder } from './python/python.js';

needsPython();
const { folder, write } = pythonFolder();

/** An expression in JavaScript and in Python. */
type Pair = readonly [string, string];

/** Processes flood the inputs. `low` is the lowest one known, and `first` is p0's, or else 0. */
interface Variant {
  readonly decide: Pair;
  readonly isEarly?: boolean;
  readonly property?: Pair;
  readonly check?: Pair;
}

const javaScript = ({ decide, isEarly = false, property, check }: Variant) => `
const Word = { ABORT: 'abort', COMMIT: 'commit' };
export default {
  early: ${isEarly},
  rounds: (n, f) => f + 1,
  init: (p, n, f, v) => ({ p, left: f + 1, low: v, first: p === 0 ? v : 0 }),
  send: ({ low, first }) => [low, first],
  receive: ({ p, left, low, first }, round, inbox) => ({
    p,
    left: left - 1,
    low: Math.min(low, ...inbox.map((it) => it.message[0])),
    first: Math.max(first, ...inbox.map((it) => it.message[1])),
  }),
  decide: ({ p, left, low, first }) => ${decide[0]},
  properties: { mine: (e) => ${property?.[0] ?? true} },
  checks: [${check ? `{ kind: 'always', name: 'check', holds: (e) => ${check[0]} }` : ''}],
};`;

const python = ({ decide, isEarly, property, check }: Variant) => `
from enum import Enum
class Word(str, Enum):
    ABORT, COMMIT = "abort", "commit"
class Plain(Enum):
    ABORT, COMMIT = "abort", "commit"
class Process:
    def __init__(self, p, n, f, v):
        self.p, self.left, self.low, self.first = p, f + 1, v, v if p == 0 else 0
    def send(self, round, to):
        return [self.low, self.first]
    def receive(self, round, inbox):
        self.left -= 1
        self.low = min([self.low] + [it[0] for it in inbox.values()])
        self.first = max([self.first] + [it[1] for it in inbox.values()])
    def decide(self):
        p, left, low, first = self.p, self.left, self.low, self.first
        return ${decide[1]}
def rounds(n, f):
    return f + 1
early = ${isEarly ? 'True' : 'False'}
properties = {"mine": lambda e: ${property?.[1] ?? 'True'}}
always = {${check ? `"check": lambda e: ${check[1]}` : ''}}
`;

let files = 0;

/** The kind of verdict, or else the diagnostic's hint. */
async function verdictOn(extension: string, code: string, request: Partial<Request>) {
  const loaded = await loadAlgorithm(write(`variant${files++}.${extension}`, code), folder);
  const found =
    loaded.kind === 'loaded' ? refute(loaded.algorithm, { n: 3, f: 1, ...request }) : loaded;
  if (found.kind === 'refuted') return nameOfProperty(found.shrunk.counterexample.violation);
  return found.kind === 'faulty' ? diagnose(found.fault).hint! : found.kind;
}

async function verdicts(variant: Variant, request: Partial<Request>): Promise<Pair> {
  return [
    await verdictOn('mjs', javaScript(variant), request),
    await verdictOn('py', python(variant), request),
  ];
}

const WORDS = '[Word.ABORT, Word.COMMIT][low]';
const VARIANTS = {
  minimum: { decide: ['low === 1', 'low == 1'] },
  relay: { decide: ['first === 1', 'first == 1'] },
  negated: { decide: ['first === 0', 'first == 0'] },
  'string enum': { decide: [WORDS, WORDS] },
  'plain enum': { decide: [WORDS, WORDS.replaceAll('Word', 'Plain')] },
  'enum and string': { decide: ["p ? Word.ABORT : 'abort'", 'Word.ABORT if p else "abort"'] },
  nullable: { decide: ['left ? null : low', 'None if left else low'], isEarly: true },
  'early zero': {
    decide: ['left && low ? undefined : low', 'None if left and low else low'],
    isEarly: true,
  },
} as const satisfies Record<string, Variant>;

type Name = keyof typeof VARIANTS;

/** Two processes are enough to show what a custom property receives. */
const CUSTOM: Partial<Request> = { n: IS_THOROUGH ? 3 : 2, properties: ['mine'] };

test.each<[Name, Partial<Request>, string]>([
  ['relay', { validity: 'sender' }, 'proven'],
  ['relay', { validity: 'sender', rounds: 1 }, 'agreement'],
  ['minimum', { properties: ['all'] }, 'proven'],
  ['string enum', { validity: 'commit', f: 0 }, 'proven'],
  ['plain enum', { validity: 'commit', f: 0 }, 'proven'],
  ['enum and string', { properties: ['mine', 'agreement'] }, 'proven'],
  ['nullable', { properties: ['agreement', 'validity', 'termination'] }, 'proven'],
  [
    'nullable',
    { n: IS_THOROUGH ? 4 : 3, failures: 'byzantine', properties: ['termination'] },
    'proven',
  ],
])('"%s" with %j gives "%s" in both languages', async (name, request, expected) => {
  expect(await verdicts(VARIANTS[name], request)).toEqual([expected, expected]);
});

const PROBLEMS: readonly Partial<Request>[] = [
  {},
  { validity: 'sender' },
  { validity: 'commit', uniform: true },
  { properties: ['all'] },
  { properties: ['mine', 'validity'], validity: 'weak' },
];
const OPTIONS: readonly Partial<Request>[] = [
  {},
  { rounds: 1 },
  { failures: 'send-omission' },
  { failures: 'message-loss' },
  { failures: 'byzantine' },
];
const IN_TURN = ['negated', 'relay', 'minimum', 'early zero'] as const;
const REQUESTS = PROBLEMS.flatMap((problem) => OPTIONS.map((it) => ({ ...problem, ...it })));
const GRID = REQUESTS.map((request, i) => [IN_TURN[i % IN_TURN.length]!, request] as const);

test.each(sampled(GRID))(
  '"%s" with %j has one verdict in both languages',
  async (name, request) => {
    const [inJavaScript, inPython] = await verdicts(VARIANTS[name], request);
    expect(inJavaScript).toBe(inPython);
    expect(inPython).toMatch(/^\w+$/);
  },
);

test.each<[...Pair, string]>([
  ['e.correct.every((p) => e.isCorrect[p])', 'all(e.is_correct[p] for p in e.correct)', 'proven'],
  ['e.round <= 2 && !e.isMessageLost', 'e.round <= 2 and not e.is_message_lost', 'proven'],
  ['!e.decidedAfter.includes(3)', '3 not in e.decided_after', 'proven'],
  ['!e.decidedAfter?.includes(1)', '1 not in getattr(e, "decided_after", [])', 'mine'],
])('properties and checks can both evaluate %s', async (js, py, expected) => {
  const property = [js, py] as const;
  const variant = {
    ...VARIANTS['early zero'],
    property,
    ...(expected === 'proven' && { check: property }),
  };
  expect(await verdicts(variant, CUSTOM)).toEqual([expected, expected]);
});

test('a property receives the enum member that was decided', async () => {
  const property = ['true', 'all(type(e.decisions[p]) is Word for p in e.correct)'] as const;
  const code = python({ ...VARIANTS['string enum'], property });
  expect(await verdictOn('py', code, CUSTOM)).toBe('proven');
});

test("a wrong field name lists the fields in the language's own spelling", async () => {
  const variant = { ...VARIANTS.minimum, property: ['e.votes[0]', 'e.votes[0]'] } as const;
  expect(await verdicts(variant, { properties: ['mine'] })).toEqual([
    expect.stringContaining('decidedAfter, decisions, inputs, isCorrect, isMessageLost and round'),
    expect.stringContaining('decided_after, decisions, inputs, is_correct, is_message_lost and'),
  ]);
});

test('the hint for a JavaScript class is code that makes it an algorithm', async () => {
  const code = `export class Peer {
    constructor(p, n, f, input) { this.low = input; }
    send() { return this.low; }
    receive(round, inbox) { this.low = Math.min(this.low, ...inbox.map((it) => it.message)); }
    decide() { return this.low; }
  }`;
  const hint = await verdictOn('mjs', code, {});
  expect(await verdictOn('mjs', code + hint.slice(hint.indexOf('\n')), {})).toBe('proven');
});
