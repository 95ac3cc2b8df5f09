import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, type TestContext } from 'vitest';
import { ROOT, sharedFolder } from '../folder.js';
import { posixTest } from '../law.js';
import { tool } from '../tool.js';
import { inShell, PROGRAMS } from './exec/commands.js';

const folder = sharedFolder();
let binary: string | undefined;

function python(name: string, context: TestContext): string {
  tool('Python', context);
  return `"${ROOT}test/isolation/python/byzantine.py#${name}"`;
}

function c(options: string, context: TestContext): string {
  const [compiler, path] = [tool('C', context), join(folder, 'king')];
  if (!binary) execFileSync(compiler, ['-std=c99', '-o', path, `${PROGRAMS}/king.c`]);
  binary = path;
  return `--exec '"${binary}"${options}'`;
}

const refute = (algorithm: string, n: number) =>
  inShell(`sameview refute ${algorithm} -n ${n} -f 1 --failures byzantine`, folder);

/** Runs the "Reproduce" line of a report. */
const reproduce = (output: string) => inShell(/^Reproduce: (.*)/m.exec(output)![1]!, folder);

const violationIn = (output: string) => /\b(agreement|validity|termination): .*/.exec(output)![0];

describe.each([
  ['Python', python, 'Generals'],
  ['C', c, ''],
])('phase king in %s', (_, algorithm, variant) => {
  posixTest('is proven for n=5', (context) => {
    expect(refute(algorithm(variant, context), 5).output).toMatch(/^proven: /);
  });

  posixTest.for([3, 4])('is refuted for n=%i, with a command that reproduces it', (n, context) => {
    const found = refute(algorithm(variant, context), n);
    expect(found.output).toMatch(/^refuted: /);
    const again = reproduce(found.output);
    expect([again.exit, violationIn(again.output)]).toEqual([1, violationIn(found.output)]);
  });
});

const forgeries = (name: string, context: TestContext, more = '-n 5') => {
  tool('Python', context);
  const file = `"${ROOT}test/isolation/python/forgeries.py#${name}"`;
  return inShell(`sameview refute ${file} ${more} -f 1 --failures byzantine`, folder).output;
};

posixTest.for([
  ['Checking', 'Vote(sender=0–4, value=0 or 1)'],
  ['Tuples', '(0–4, 0 or 1)'],
  ['Dicts', '{sender: 0–4, value: 0 or 1}'],
  ['Asserting', 'For example, receive for p'],
])(
  'the Python class %s is proven, and the verdict describes the forgeries with "%s"',
  ([name, words], context) => {
    const output = forgeries(name!, context);
    expect(output).toMatch(/^proven: /);
    expect(output).toContain(words);
  },
);

posixTest.for([
  ['Believing', '-n 5'],
  ['Sets', '-n 5'],
  ['Lenient', '-n 3 --signatures --validity sender'],
  ['Keyed', '-n 3 --validity sender'],
  ...[
    'Mixing',
    'MixingAttributes',
    'MixingSlots',
    'MixingConstants',
    'KeepingConstants',
    'MixingSimilarConstants',
    'AddingEntries',
    'AddingAttributes',
    'AddingListAttributes',
  ].map((name) => [name, '-n 4 --property termination']),
])(
  'the Python class %s is refuted with the options %s, and the printed command reproduces it',
  ([name, more], context) => {
    const output = forgeries(name!, context, more);
    expect(output).toMatch(/^refuted: /);
    expect(reproduce(output).output).toContain(violationIn(output));
  },
);

posixTest.for(['DolevStrong', 'Keyed'])(
  '%s in Python is proven with signatures',
  (name, context) => {
    expect(forgeries(name, context, '-n 4 --signatures --validity sender')).toMatch(/^proven: /);
  },
);

posixTest('the adversary cannot forge a signature that is a constant in the code', (context) => {
  const output = forgeries('ConstantOrders', context, '-n 3 --signatures --property termination');
  expect(output).toMatch(/^proven: /);
});

posixTest.for(['py', 'ts'])(
  'the .%s template from "new signed-broadcast" is proven without assumptions',
  (type, context) => {
    if (type === 'py') tool('Python', context);
    inShell(`sameview new signed-broadcast -o signed.${type}`, folder);
    const [command] = /sameview .*/.exec(readFileSync(join(folder, `signed.${type}`), 'utf8'))!;
    expect(inShell(`${command} --unconditional`, folder).exit).toBe(0);
  },
);

posixTest(
  'the adversary never edits an external program’s messages, and --signatures is an error',
  (context) => {
    expect(refute(c('', context), 5).output).toContain('neither mixed nor damaged');
    expect(refute(`${c('', context)} --signatures`, 5).output).toMatch(
      /algorithm.unsigned.*opaque/,
    );
  },
);

posixTest('a message from byzantine_messages can make a correct process raise', (context) => {
  const found = refute(python('Trusting', context), 5);
  for (const { output } of [found, reproduce(found.output)])
    expect(output).toMatch(/algorithm\.threw: receive .* round 3 threw ValueError.*=junk/);
});

posixTest('a program’s "byzantine" line adds a message for the adversary to send', (context) => {
  const found = refute(c(' trusting', context), 5);
  expect(found.output).toMatch(/^refuted: [\s\S]*\*3[^ ]*='vote 9'/);
  expect(reproduce(found.output).exit).toBe(1);
});
