import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, type TestContext, test } from 'vitest';
import { sameview } from '../../../../app/cli/sameview.js';
import { ROOT, sharedFolder, writerIn } from '../../../../folder.js';
import { IS_THOROUGH, posixTest } from '../../../../law.js';
import { tool } from '../../../../tool.js';
import { searchInTestProcess } from '../in-test-process.js';
import { inShell, PROGRAMS, refuteProgram, splitByShell } from './commands.js';

searchInTestProcess();

const folder = sharedFolder();
const commands = new Map<string, string>();

/** These programs end before Java's optimising compiler and parallel collector would pay off. */
const QUICK_JVM = ['-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC'];
const JVM_OPTIONS = QUICK_JVM.join(' ');

/** Compiles a source file once, and returns the command that runs it. */
function compiled(source: string, context: TestContext): string {
  const [, name = '', extension] = /(\w+)\.(java|c)$/.exec(source) ?? [];
  const compiler = tool(extension === 'c' ? 'C' : 'Java', context);
  const binary = join(folder, `${name}-c`);
  const [options, command] =
    extension === 'c'
      ? [['-std=c99', '-Wall', '-Wextra', '-o', binary], `"${binary}"`]
      : [
          [...QUICK_JVM.map((it) => `-J${it}`), '-d', folder],
          `java ${JVM_OPTIONS} -cp "${folder}" ${name}`,
        ];
  if (!commands.has(source)) execFileSync(compiler, [...options, '-Werror', source]);
  commands.set(source, command);
  return command;
}

describe('the starter files', () => {
  posixTest.for([
    ['python', 'mine.py', 'Python'],
    ['typescript', 'my algorithm.ts', undefined],
    ['java', 'My Algorithm.java', 'Java'],
    ['c', 'mine.c', 'C'],
  ] as const)('%s is proven by the command on its first line', async (row, context) => {
    const [language, file, needed] = row;
    if (needed) tool(needed, context);
    expect((await splitByShell(`sameview new ${language} -o "${file}"`, folder)).exit).toBe(0);
    const [, line = ''] = /Test it: (.*)/.exec(readFileSync(join(folder, file), 'utf8')) ?? [];
    // A smaller system saves time.
    const smaller = line.replace(/-n \d+ -f \d+/, '-n 3 -f 1');
    const setUp = `export JAVA_TOOL_OPTIONS='${JVM_OPTIONS}'`;
    const { exit, output } = inShell(`${setUp}\n${smaller} --timeout 50`, folder);
    expect(output).toMatch(/^proven: /m);
    expect(exit).toBe(0);
  });

  test.for(['FloodSet.java', 'floodset.c'])(
    'with its "state" line uncommented, %s is proven, assuming that it prints its whole state',
    async (name, context) => {
      const text = readFileSync(`${ROOT}examples/floodset/${name}`, 'utf8');
      const source = writerIn(folder)(name, text.replace(/\/\/ (.*"state )/, '$1'));
      const { output } = await refuteProgram(compiled(source, context), '-n 3 -f 1 --values 3');
      expect(output).toMatch(/^proven: [\s\S]*its printed state is complete/);
    },
  );

  test('the sample session in the protocol reference is what FloodSet.java prints', (context) => {
    tool('Java', context);
    const page = readFileSync(`${ROOT}docs/more/algorithm-scope.md`, 'utf8');
    const [commands, answers] = [/(?<=^> ).*/gm, /(?<=^< ).*/gm].map((it) => page.match(it));
    const source = `${ROOT}examples/floodset/FloodSet.java`;
    const printed = execFileSync('java', [...QUICK_JVM, source], {
      input: `${commands?.join('\n')}\n`,
      encoding: 'utf8',
    });
    expect(printed.trimEnd().split(/\r?\n/)).toEqual(answers);
  });
});

test("a compile error shows the compiler's message", async (context) => {
  tool('Java', context);
  const source = writerIn(folder)('Broken.java', 'class Broken { int x = 1 }\n');
  const { exit, output } = await refuteProgram(
    `java ${JVM_OPTIONS} "${source}"`,
    '-n 3 -f 1 --timeout 50',
  );
  expect(output).toMatch(
    /Broken\.java:1: [\s\S]*exited with code 1 before it printed "sameview 1"/,
  );
  expect(exit).toBe(2);
});

/** What a command prints, without the parts that depend on how the algorithm is loaded. */
async function verdictOf(argv: readonly string[]) {
  const { exit, stdout } = await sameview(argv);
  const lines = stdout.split('\n');
  return {
    exit,
    verdict: /^\w+/.exec(stdout)?.[0],
    violation: stdout.match(/\b(agreement|validity|termination): .*/g) ?? [],
    decisions: lines.flatMap((it) => /^ {2}(p\d+) .*─\[(.*)\]/.exec(it)?.slice(1) ?? []),
    execution: /^Reproduce: .* '?(\d+(?: p[^']+)?)'? -f /m.exec(stdout)?.[1],
  };
}

describe.each(['Twins.java', 'twins.c'])('%s agrees with the TypeScript version', (source) => {
  const cases = [
    ['coordinator', '-f 1', 'proven'],
    ['majority', '-f 1', 'refuted'],
    ['early', '-f 1', 'proven'],
    ['coordinator', '-f 1 -r 1', 'refuted'],
    ['early', '-f 1 --failures send-omission', 'refuted'],
  ] as const;

  // Java starts slowly, and the protocol is the same, so one case with each verdict is enough.
  test.for(source.endsWith('.c') || IS_THOROUGH ? cases : cases.slice(0, 2))(
    'the algorithm %s with the options %s gets the verdict %s',
    async ([name, model, verdict], context) => {
      const command = `${compiled(`${PROGRAMS}/${source}`, context)} ${name}`;
      const [twin, options] = [`${PROGRAMS}/twins.ts#${name}`, model.split(' ')];
      expect(await verdictOf(['refute', twin, '-n3', ...options])).toMatchObject({ verdict });
      // Printed states do not depend on the language.
      for (const it of source.endsWith('.c') ? [command, `${command} state`] : [command]) {
        const found = await verdictOf(['refute', '--exec', it, '-n3', ...options]);
        expect(found.verdict, it).toBe(verdict);
        if (verdict === 'proven') continue;
        const { execution = '', violation, decisions } = found;
        expect(violation).not.toEqual([]);
        for (const algorithm of it === command ? [['--exec', it], [twin]] : [[twin]]) {
          const run = await verdictOf(['run', ...algorithm, execution, ...options]);
          expect(run).toMatchObject({ exit: 1, violation, decisions });
        }
      }
    },
  );
});
