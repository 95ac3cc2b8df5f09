import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, type TestContext } from 'vitest';
import { commandsOf } from '../../../../src/scenario/command-line.js';
import { pipeline } from '../../../app/cli/pipeline.js';
import { ROOT, sharedFolder } from '../../../folder.js';
import { IS_THOROUGH, largest, posixTest } from '../../../law.js';
import { tool } from '../../../tool.js';
import { inShell, PROGRAMS, splitByShell } from './exec/commands.js';
import { searchInTestProcess } from './in-test-process.js';

searchInTestProcess();

const folder = sharedFolder();
let binary: string | undefined;

function python(name: string, context: TestContext): string {
  tool('Python', context);
  return `'${ROOT}test/topics/algorithms/isolation/python/byzantine.py#${name}'`;
}

function c(options: string, context: TestContext): string {
  const [compiler, path] = [tool('C', context), join(folder, 'king')];
  if (!binary) execFileSync(compiler, ['-std=c99', '-o', path, `${PROGRAMS}/king.c`]);
  binary = path;
  return `--exec '"${binary}"${options}'`;
}

async function run(line: string) {
  const { exit, stdout, stderr } = await pipeline(commandsOf(line), folder);
  return { exit, output: stderr + stdout };
}

const refute = (algorithm: string, n: number) =>
  run(`refute ${algorithm} -n ${n} -f 1 --failures byzantine`);

const commandIn = (output: string) => /^Reproduce: (.*)/m.exec(output)![1]!;

/** Runs the "Reproduce" line of a report. Phase king with n=3 starts the real program for it. */
const reproduce = (output: string) => splitByShell(commandIn(output), folder);

const violationIn = (output: string) => /\b(agreement|validity|termination): .*/.exec(output)![0];

describe.each([
  ['Python', python, 'Generals'],
  ['C', c, ''],
])('phase king in %s', (_, algorithm, variant) => {
  posixTest('is proven for n=5', async (context) => {
    expect((await refute(algorithm(variant, context), 5)).output).toMatch(/^proven: /);
  });

  posixTest.for([3, 4])(
    'is refuted for n=%i, with a command that reproduces it',
    async (n, context) => {
      const found = await refute(algorithm(variant, context), n);
      expect(found.output).toMatch(/^refuted: /);
      const runLine = n === 3 || IS_THOROUGH ? inShell : splitByShell;
      const again = await runLine(commandIn(found.output), folder);
      expect([again.exit, violationIn(again.output)]).toEqual([1, violationIn(found.output)]);
    },
  );
});

/** The classes are in several files, because a search slows down with the size of its file. */
function fileOf(name: string): string {
  const parent = `${ROOT}test/topics/algorithms/isolation/python/forgeries`;
  return readdirSync(parent)
    .filter((file) => file.endsWith('.py'))
    .map((file) => join(parent, file))
    .find((path) => new RegExp(`^class ${name}\\b`, 'm').test(readFileSync(path, 'utf8')))!;
}

const forgeries = async (name: string, context: TestContext, more: string) => {
  tool('Python', context);
  const file = `"${fileOf(name)}#${name}"`;
  return (await run(`refute ${file} ${more} -f 1 --failures byzantine`)).output;
};

posixTest.for([
  ['Checking', 'Vote(sender=0–2, value=0 or 1)'],
  ['Tuples', '(0–2, 0 or 1)'],
  ['Dicts', '{sender: 0–2, value: 0 or 1}'],
  ['Asserting', 'For example, receive for p'],
])(
  'the Python class %s is proven, and the verdict describes the forgeries with "%s"',
  async ([name, words], context) => {
    // Phase king needs five processes for agreement, but three have the same kinds of forgery.
    const output = await forgeries(name!, context, '-n 3 --property termination');
    expect(output).toMatch(/^proven: /);
    expect(output).toContain(words);
  },
);

posixTest.for(largest('Checking', 'Tuples', 'Dicts', 'Asserting'))(
  'the Python class %s solves consensus with five processes',
  async (name, context) => {
    expect(await forgeries(name, context, '-n 5')).toMatch(/^proven: /);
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
  ].map((name) => [name, `-n ${IS_THOROUGH ? 4 : 3} --property termination`]),
])(
  'the Python class %s is refuted with the options %s, and the printed command reproduces it',
  async ([name, more], context) => {
    const output = await forgeries(name!, context, more!);
    expect(output).toMatch(/^refuted: /);
    expect((await reproduce(output)).output).toContain(violationIn(output));
  },
);

posixTest.for(['DolevStrong', 'Keyed'])(
  '%s in Python is proven with signatures',
  async (name, context) => {
    expect(
      await forgeries(name, context, `-n ${IS_THOROUGH ? 4 : 3} --signatures --validity sender`),
    ).toMatch(/^proven: /);
  },
);

posixTest(
  'the adversary cannot forge a signature that is a constant in the code',
  async (context) => {
    const output = await forgeries(
      'ConstantOrders',
      context,
      '-n 3 --signatures --property termination',
    );
    expect(output).toMatch(/^proven: /);
  },
);

posixTest.for(['py', 'ts'])(
  'the .%s template from "new signed-broadcast" is proven without assumptions',
  async (type, context) => {
    if (type === 'py') tool('Python', context);
    await run(`new signed-broadcast -o signed.${type}`);
    const [command] = /sameview .*/.exec(readFileSync(join(folder, `signed.${type}`), 'utf8'))!;
    expect((await run(`${command} --unconditional`)).exit).toBe(0);
  },
);

posixTest(
  'the adversary never edits an external program’s messages, and --signatures is an error',
  async (context) => {
    expect((await refute(c('', context), 5)).output).toContain('neither mixed nor damaged');
    expect((await refute(`${c('', context)} --signatures`, 5)).output).toMatch(
      /algorithm.unsigned.*opaque/,
    );
  },
);

posixTest('a message from byzantine_messages can make a correct process raise', async (context) => {
  const found = await refute(python('Trusting', context), 5);
  for (const { output } of [found, await reproduce(found.output)])
    expect(output).toMatch(/algorithm\.threw: receive .* round 3 threw ValueError.*=junk/);
});

posixTest(
  'a program’s "byzantine" line adds a message for the adversary to send',
  async (context) => {
    const found = await refute(c(' trusting', context), 5);
    expect(found.output).toMatch(/^refuted: [\s\S]*\*3[^ ]*='vote 9'/);
    expect((await reproduce(found.output)).exit).toBe(1);
  },
);
