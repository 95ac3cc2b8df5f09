import { existsSync, readFileSync } from 'node:fs';
import { Command } from '@commander-js/extra-typings';
import { expect, test } from 'vitest';
import { sameview } from '../../../src/app/cli/index.js';
import { chainText } from '../../../src/commands/chain/chain-text.js';
import * as library from '../../../src/index.js';
import type { ProcessView } from '../../../src/report/chain/process-view.js';
import { commandsOf } from '../../../src/scenario/command-line.js';
import type { Chain } from '../../../src/similarity/chain/chain.js';
import type { Diagnostic } from '../../../src/support/input/diagnostic.js';
import { declaredProgram } from '../../../tools/build/program.js';
import { BUNDLED_SCENARIOS } from '../../scenario/bundled.js';

const program = await declaredProgram();

/** The options that the functions do not have. */
const ONLY_IN_COMMANDS: Readonly<Record<string, RegExp>> = {
  view: /^$/,
  similar: /^$/,
  generate: /^(--(format|agreement|from|count|shard|names|no-names|first.*)|byzantine|lying|-o)$/,
  check: /^(--(shard|result|strategy)|\d+\.\.\d+)$/,
  draw: /^(-o|--strategy)$/,
};

/** A command's arguments and options, as a user of the library would pass them. */
function callOf([name, ...words]: readonly string[], folder: string) {
  const parser = new Command();
  for (const { flags } of program.commands.find((it) => it.name() === name)!.options)
    parser.option(flags);
  const { operands } = parser.parseOptions(words);
  const typed = Object.entries(parser.opts()).map(([key, value]) => {
    if (key === 'deadline') return [key, String(value).split(',').map(Number)];
    const isNumber = /^p?\d{1,9}$/.test(String(value)) && key !== 'from' && key !== 'to';
    return [key, isNumber ? Number(String(value).replace('p', '')) : value];
  });
  const { processes: n, faulty: f, json: _json, ...others } = Object.fromEntries(typed);
  const paths = operands.filter((it) => existsSync(folder + it));
  const files = Object.fromEntries(paths.map((it) => [it, readFileSync(folder + it, 'utf8')]));
  return { texts: operands.map((it) => files[it] ?? it), options: { n, f, ...others }, files };
}

/** The first command of every bundled scenario that starts with this one, and its result. */
async function* casesOf(name: string, operands: number) {
  for (const {
    name: scenario,
    paths: { directory: folder },
    scenario: { run },
  } of BUNDLED_SCENARIOS) {
    const [words] = commandsOf(run);
    if (words![0] !== name || words!.some((it) => ONLY_IN_COMMANDS[name]!.test(it))) continue;
    const call = callOf(words!, `${folder}/`);
    if (call.texts.length !== operands || call.texts.some((it) => /^[\w-]+\.\w+$/.test(it)))
      continue;
    yield { ...call, scenario, result: await sameview(words!, { files: call.files }) };
  }
}

const expectCases = (least: number) =>
  expect(expect.getState().assertionCalls).toBeGreaterThanOrEqual(least);

test('view agrees with its command', async () => {
  for await (const { texts, options, result } of casesOf('view', 1))
    for (const { process, proposes, rounds } of result.data!['processes'] as ProcessView[])
      expect(library.view(texts[0]!, process, options)).toMatchObject({
        input: proposes,
        rounds: rounds.map(({ knows: _, ...round }) => round),
      });
  expectCases(8);
});

test('similar agrees with its command', async () => {
  for await (const { texts, options, result } of casesOf('similar', 2)) {
    const answer = library.similar(texts[0]!, texts[1]!, options);
    expect(result.data).toMatchObject(JSON.parse(JSON.stringify(answer)));
  }
  expectCases(8);
});

test('generate agrees with its command', async () => {
  const textOf = (chain: Chain) =>
    Array.from(chainText(chain, { format: 'chain' }).chunks as Iterable<Uint8Array>, (it) =>
      Buffer.from(it),
    );
  for await (const { options, result, scenario } of casesOf('generate', 0))
    if (result.exit === 0)
      expect(Buffer.concat(textOf(library.generate(options))).toString(), scenario).toBe(
        result.stdout,
      );
    else expect(() => library.generate(options), scenario).toThrow(library.CommandError);
  expectCases(10);
});

test('check agrees with its command', async () => {
  for await (const { texts, options, result, scenario } of casesOf('check', 1)) {
    const { file: _file, source: _source, diagnostics, warnings = [], ...report } = result.data!;
    expect(await library.check(texts[0]!, options), scenario).toMatchObject({
      ...report,
      warnings: (warnings as Diagnostic[]).map(({ code }) => ({ code })),
      diagnostics: (diagnostics as Diagnostic[]).map(({ code }) => ({ code })),
    });
  }
  expectCases(30);
});

test('draw agrees with its command', async () => {
  for (const operands of [0, 1, 2])
    for await (const { texts, options, result, files, scenario } of casesOf('draw', operands)) {
      if (result.exit !== 0 || /byzantine|lying/.test(options.failures)) continue;
      if (operands === 2 && Object.keys(files).length > 0) continue;
      const subject = operands === 2 ? texts : (texts[0] ?? library.generate(options));
      expect(await library.draw(subject, options), scenario).toBe(result.stdout);
    }
  expectCases(3);
});
