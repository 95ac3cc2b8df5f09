import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { sameview } from '../../../app/cli/sameview.js';
import { ROOT, sharedFolder, writerIn } from '../../../folder.js';
import { IS_THOROUGH, rotated, sampled } from '../../../law.js';
import { decisionsIn, everyFailing } from '../../../oracle/failures.js';
import { tool } from '../../../tool.js';
import { searchInTestProcess } from '../isolation/in-test-process.js';
import { algorithmFile } from './algorithm-files.js';

searchInTestProcess();

const folder = sharedFolder();
const write = writerIn(folder);
const EXAMPLE = readFileSync(`${ROOT}examples/reliable-broadcast/trb.py`, 'utf8');

/** What a waiting process delivers when it gives up, and how it passes on a value. */
const MUTANTS = [
  { python: 'SF', script: "'SF'", relays: 'known[0]' },
  { python: '0', script: '0', relays: 'known[0]' },
  { python: '-1', script: '-1', relays: 'known[0]' },
  { python: 'self.own', script: 'state.own', relays: 'known[0]' },
  { python: '("SF", round)', script: "['SF', round]", relays: 'known[0]' },
  { python: 'SF', script: "'SF'", relays: 'relayed 1 becomes 0' },
  { python: 'SF', script: "'SF'", relays: 'relayed SF becomes 1' },
];
type Mutant = (typeof MUTANTS)[number];

function relayed({ relays }: Mutant): readonly [from: string, to: string] {
  const [, from = '0', to = '0'] = /relayed (\w+) becomes (\w+)/.exec(relays) ?? [];
  return [from === 'SF' ? '"SF"' : from, to];
}

function pythonOf(mutant: Mutant): string {
  const [from, to] = relayed(mutant);
  return EXAMPLE.replace('self.f = f', 'self.f, self.own = f, value')
    .replace('self.value = SF', `self.value = ${mutant.python}`)
    .replace('= known[0]', `= ${to} if round > 1 and known[0] == ${from} else known[0]`);
}

/** The same algorithm as an expression in JavaScript, for f=1. */
function scriptOf(mutant: Mutant): string {
  const [from, to] = relayed(mutant);
  return `{
    name: 'trb', rounds: () => 2,
    init: (p, n, f, own) => ({ p, n, own, value: p === 0 ? own : '?', silent: [], done: false }),
    send: (state) => (state.done ? undefined : state.value),
    receive(state, round, inbox) {
      if (state.value !== '?') return { ...state, done: true };
      const silent = [...Array(state.n).keys()].filter((q) =>
        q !== state.p && (state.silent.includes(q) || inbox.every((it) => it.from !== q)));
      const known = inbox.map((it) => it.message).filter((it) => it !== '?');
      if (known.length > 0)
        return { ...state, value: round > 1 && known[0] === ${from} ? ${to} : known[0] };
      const givesUp = round === 2 || silent.length < round;
      return { ...state, silent, value: givesUp ? ${mutant.script} : '?' };
    },
    decide: (state) => (state.value === '?' ? undefined : state.value),
  }`;
}

const FAILURES = ['crash', 'send-omission', 'receive-omission', 'general-omission'] as const;

/** Runs every execution, and applies the definition of integrity. */
function hasIntegrity(mutant: Mutant, failures: (typeof FAILURES)[number]): boolean {
  const own = new Function(`return ${scriptOf(mutant)}`)();
  const algorithm = {
    init: (p: number, input: number) => own.init(p, 3, 1, input),
    send: own.send,
    receive: (state: { p: number }, round: number, inbox: readonly unknown[]) =>
      own.receive(
        state,
        round,
        inbox.flatMap((message, from) =>
          message === undefined || from === state.p ? [] : [{ from, message }],
        ),
      ),
    decide: own.decide,
  };
  return [...everyFailing({ n: 3, f: 1, rounds: 2, failures })].every((execution) =>
    decisionsIn(algorithm, execution, 2).every(
      (value, p) =>
        execution.faulty.includes(p) || typeof value !== 'number' || value === execution.inputs[0],
    ),
  );
}

/** Every mutant is tried with crashes, and a sample of them with each kind of omission. */
const CASES = FAILURES.flatMap((failures) => {
  const cases = MUTANTS.map((mutant, i) => ({ mutant, i, failures }));
  return failures === 'crash' ? cases : sampled(cases);
});

test('the mutants include right and wrong ones for each kind of failure', () => {
  for (const failures of FAILURES)
    expect(new Set(MUTANTS.map((it) => hasIntegrity(it, failures))).size, failures).toBe(2);
});

test.for(CASES)(
  'integrity agrees with plain enumeration for mutant $i with $failures',
  async ({ mutant, i, failures }, context) => {
    tool('Python', context);
    const custom = `{ ...${scriptOf(mutant)}, properties: { any: () => true } }`;
    const runs = [
      [write(`trb${i}.py`, pythonOf(mutant))],
      [write(`trb${i}.ts`, `export default ${scriptOf(mutant)};\n`)],
      [write(`custom${i}.mjs`, `export default ${custom};\n`), '--property', 'any'],
    ];
    const options = `-n 3 -f 1 --failures ${failures} --problem trb --property integrity --json`;
    for (const words of rotated(runs, i)) {
      const { stdout } = await sameview(['refute', ...words, ...options.split(' ')]);
      const { verdict, shrunk } = JSON.parse(stdout);
      expect([verdict, shrunk?.violation.property], words[0]).toEqual(
        hasIntegrity(mutant, failures) ? ['proven', undefined] : ['refuted', 'trb-integrity'],
      );
    }
  },
);

test.for(FAILURES)('the example solves TRB and stops early with %s', async (failures, context) => {
  tool('Python', context);
  const size = failures === 'crash' || IS_THOROUGH ? '-n 4 -f 2' : '-n 3 -f 1';
  const options = `${size} --problem trb --deadline 1,2 --failures ${failures}`.split(' ');
  expect((await sameview(['refute', write('trb.py', EXAMPLE), ...options])).stdout).toMatch(
    /^proven: .* and integrity\nThe problem is terminating reliable broadcast/,
  );
});

/**
 * A relay that delivers `value` for the sender's input, and `otherwise` if that does not arrive.
 */
const relay = (value: string, otherwise: string, more = '') =>
  algorithmFile(
    mkdtempSync(join(folder, 'relay-')),
    'relay',
    `rounds: () => 2, init: (p, n, f, input) => (p === 0 ? input : '?'),
    receive: (own, round, inbox) =>
      own === '?' ? (inbox.find((it) => it.message !== '?')?.message ?? '?') : own,
    decide: (own) => (own === '?' ? ${otherwise} : ${value}), ${more}`,
  );
const WORDS = "own ? 'ATTACK' : 'RETREAT'";
const NAMES = '--value-names RETREAT,ATTACK';

test.each([
  ['own', '0', '--problem broadcast', /^proven.*any common decision if the sender fails/s],
  ['own', '-1', '--problem trb', /^refuted.*integrity.*other than a number/s],
  ['own', 'undefined', '--problem broadcast', /^refuted.*None \(or undefined\) means/s],
  ['own', 'null', '--problem trb', /^proven/],
  ['own', 'false', '--problem trb', /^proven/],
  ['own === 1', 'false', '--problem trb', /^refuted.*violates integrity/],
  ['own === 1', 'false', '--problem trb --property agreement', /^refuted.*violates integrity/],
  ['own === 1', "'SF'", '--problem trb', /^proven/],
  [WORDS, "'SF'", '--problem trb', /^refuted.*the decisions are not input values/s],
  [WORDS, "'SF'", `--problem trb ${NAMES}`, /^proven/],
  [WORDS, "'RETREAT'", `--problem trb ${NAMES}`, /delivers RETREAT, although .* input ATTACK/],
  [WORDS, "'RETREAT'", '--problem trb --property integrity', /Integrity says nothing here/],
  [WORDS, "'RETREAT'", '', /algorithm\.decision.*--value-names/s],
  ['own', '0', '--problem trb --failures byzantine --property integrity', /^proven/],
])('delivering %s or else %s with "%s" gives %s', async (value, otherwise, options, expected) => {
  const words = `-n 3 -f 1 ${options}`.trim().split(' ');
  const { stdout, stderr } = await sameview(['refute', relay(value, otherwise), ...words]);
  expect(stdout + stderr).toMatch(expected);
  const [, again] = /^Reproduce: sameview (.*)$/m.exec(stdout) ?? [];
  if (again) expect((await sameview(again)).stdout, again).toMatch(/^violated/);
});

test('integrity requires nothing of a Byzantine sender', async () => {
  const line = 'refute oral-messages -n 4 -f 1 --failures byzantine --problem trb';
  expect((await sameview(line)).stdout).toMatch(/^proven.*if the sender is Byzantine/s);
});

test('a custom property keeps the name integrity, and the strings that were decided', async () => {
  const own = "properties: { integrity: (it) => it.decisions.every((d) => typeof d !== 'number') }";
  const file = relay(WORDS, "'SF'", own);
  const { stdout } = await sameview(`refute '${file}' -n 3 -f 1 --property integrity ${NAMES}`);
  expect(stdout).toMatch(/^proven: mine satisfies "integrity"/);
});

test.each(['', '--property validity', '--property all', '--problem trb'])(
  'a custom property gets the decided names with the options "%s"',
  async (options) => {
    const own = `properties: {
      retreats: (it) => !it.decisions.includes('ATTACK'),
      words: (it) => it.decisions.every((d) => typeof d !== 'number') }`;
    const file = relay(WORDS, "'SF'", own);
    const problem = options.includes('trb') ? '' : '--problem broadcast';
    const verdict = async (property: string) => {
      const selected = `${problem} --property ${property} ${options}`;
      const line = `refute '${file}' -n 3 -f 1 ${NAMES} ${selected}`;
      return (await sameview(line.trim().replace(/ +/g, ' '))).stdout.split('\n')[0];
    };
    expect(await verdict('retreats')).toContain('violates "retreats"');
    if (!options.includes('all')) expect(await verdict('words')).toMatch(/^proven/);
  },
);

test.each(['', '--failures byzantine --property validity'])(
  'a check gets the decided names with "%s"',
  async (options) => {
    const fileFor = (holds: string) =>
      algorithmFile(
        folder,
        'least',
        `rounds: () => 1, init: (p, n, f, input) => input,
      receive: (own, round, inbox) => Math.min(own, ...inbox.map((it) => it.message)),
      decide: (own) => ${WORDS}, checks: [{ kind: 'always', name: 'mine', holds: ${holds} }]`,
      );
    const run = async (command: string, holds: string) =>
      sameview(`${command} '${fileFor(holds)}' -n 3 -f 0 ${NAMES} ${options}`.trim());
    const { stdout } = await run('refute', "(it) => !it.decisions.includes('ATTACK')");
    expect(stdout).toMatch(/^refuted.*"mine"/);
    expect((await run('refute', '(it) => !it.decisions.includes(1)')).stdout).toMatch(/^proven/);
    if (!options) expect((await run('valence', '() => true')).stdout).toMatch(/1-valent +111/);
  },
);

test('next to a custom property, integrity still takes names for values', async () => {
  const file = relay(WORDS, "'RETREAT'", 'properties: { any: () => true }');
  const { stdout } = await sameview(
    `refute '${file}' -n 3 -f 1 --problem trb --property any ${NAMES}`,
  );
  expect(stdout).toMatch(/^refuted.*violates integrity/);
});

test('a left-over name is reported as no input, and as SF', async () => {
  const line = `refute '${relay(WORDS, "'SF'")}' -n 3 -f 1 --problem trb ${NAMES},SF`;
  const { stdout } = await sameview(line);
  expect(stdout).toMatch(/^proven.*A decision of SF counted as SF/s);
  expect(stdout).toMatch(/SF was never an input.*--values 3.*values are RETREAT and ATTACK\./s);
});

test.for([
  ['RETREAT = 0; ATTACK = 1', 'Order(self.value)', '"SF"', /^proven/],
  ['RETREAT = 0; ATTACK = 1; SF = 2', 'Order(self.value)', 'Order.SF', /^proven/],
  ['RETREAT = 0; ATTACK = 1', 'Order(self.value)', 'Order.RETREAT', /^refuted.*integrity/],
  ['SF = enum.auto()', 'self.value', 'Order.SF', /^proven/],
] as const)(
  'with the enum %s, delivering %s or else %s gives %s',
  async ([members, value, otherwise, expected], context) => {
    tool('Python', context);
    const code = `import enum
class Order(enum.Enum):
    ${members}
class Process:
    def __init__(self, p, n, f, value):
        self.value = value if p == 0 else None
    def send(self, round, to):
        return self.value
    def receive(self, round, inbox):
        self.value = next(iter(inbox.values()), self.value)
    def decide(self):
        return ${otherwise} if self.value is None else ${value}
def rounds(n, f):
    return 2
`;
    const file = join(mkdtempSync(join(folder, 'enum-')), 'orders.py');
    writeFileSync(file, code);
    const { stdout, stderr } = await sameview(`refute '${file}' -n 3 -f 1 --problem trb`);
    expect(stdout + stderr).toMatch(expected);
  },
);

test.for([
  ['enum.Enum', '"RETREAT"', '"ATTACK"', NAMES],
  ['str, enum.Enum', '"RETREAT"', '"ATTACK"', NAMES],
  ['enum.Enum', '0', '1', '--values 2'],
])(
  'a member of Python’s %s such as %s is a value, and stays a member for a custom property',
  async ([bases, back, forth, names], context) => {
    tool('Python', context);
    const code = `import enum
class Order(${bases}):
    BACK = ${back}
    FORTH = ${forth}
class Process:
    def __init__(self, p, n, f, value):
        self.value = value
    def send(self, round, to):
        return None
    def receive(self, round, inbox):
        pass
    def decide(self):
        return Order.FORTH if self.value else Order.BACK
def rounds(n, f):
    return 1
def members(outcome):
    return all(isinstance(it, Order) for it in outcome.decisions)
properties = {"members": members}
`;
    const options = `-n 3 -f 0 -r 1 --property members --property validity ${names}`.split(' ');
    const { stdout, stderr } = await sameview(['refute', write('orders.py', code), ...options]);
    expect(stdout + stderr).toMatch(/^proven/);
  },
);

test.each(['solve', 'generate', 'check', 'explore'])('%s points to broadcast', async (command) => {
  expect(await sameview(`${command} -n 3 -f 1 --problem trb`)).toMatchObject({
    exit: 2,
    stderr: expect.stringContaining('use --problem broadcast'),
  });
});
