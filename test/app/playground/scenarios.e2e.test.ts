import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Browser, JSHandle } from 'playwright-core';
import { afterAll, beforeEach, expect, test } from 'vitest';
import type { ProgramInput, ProgramOutput } from '../../../src/app/playground/program.js';
import { packText } from '../../../src/explorer/editor/packed-text.js';
import { hashesOf } from '../../../src/explorer/html.js';
import { commandsOf } from '../../../src/scenario/command-line.js';
import { differences } from '../../../src/scenario/replay/differences.js';
import { launchBrowser } from '../../browser.js';
import { sampled } from '../../law.js';
import { BUNDLED_SCENARIOS } from '../../scenario/bundled.js';
import { searchInTestProcess } from '../../topics/algorithms/isolation/in-test-process.js';
import { MODULE_CASES } from '../../topics/algorithms/isolation/module-cases.js';
import { pipeline } from '../cli/pipeline.js';

searchInTestProcess();

const ROOT = fileURLToPath(new URL('../../../scenarios', import.meta.url));
const PAGE = new URL('../../../dist/playground.html', import.meta.url).href;

let browser: Browser | undefined;
let program: JSHandle<ReturnType<typeof startProgram>> | undefined;

beforeEach(async (context) => {
  browser ??= await launchBrowser(context);
  program ??= await programIn(browser);
});
afterAll(() => browser?.close());

// `.ci/run` replays all of these on the command line, so only their browser variants are sampled.
test.each(sampled(BUNDLED_SCENARIOS).map((it) => [it.name, it] as const))(
  'the scenario %s passes, and a browser prints what the command line prints',
  async (_name, { paths: { directory: folder }, scenario }) => {
    const commands = commandsOf(scenario.run);
    const input = { commands, folder: join('/scenarios', relative(ROOT, folder)) };
    const here = await pipeline(commands, folder);
    // Only a replay collects the facts in `result`.
    const { result: _facts, ...printed } = scenario.expect;
    expect(differences({ ...here, reports: [] }, printed)).toEqual([]);
    // A page does not suggest the command that fills a gap.
    const stdout = here.stdout.replace(/\. To find links to paste here[^"\n]*/, '');
    const expected = { ...here, stdout: withPlaygroundEditor(withPlaygroundWorker(stdout)) };
    expect(await program!.evaluate((run, it) => run(it), input)).toMatchObject(expected);
  },
);

test.each(MODULE_CASES)('as in a terminal, a module can import %s', async (_, texts, expected) => {
  const files = Object.entries(texts).map(([name, text]) => [`/work/${name}`, text] as const);
  const input = { commands: commandsOf('refute mine.ts -n 3 -f 1'), folder: '/work', files };
  const { stdout, stderr } = await program!.evaluate((run, it) => run(it), input);
  expect(stderr + stdout).toMatch(expected);
});

/** An algorithm's page from the playground has the playground's program as its worker. */
function withPlaygroundWorker(output: string): string {
  const script = (id: string) =>
    new RegExp(`(?<=<script type="text/plain" id="${id}">).*?(?=</script>)`, 's');
  return output.replace(
    script('worker'),
    () => script('program').exec(readFileSync(new URL(PAGE), 'utf8'))![0],
  );
}

/** Its editor is the playground's own script, which the page stores after that script's hash. */
function withPlaygroundEditor(output: string): string {
  const [, hash, packed] = /id="editor">(\S+) (.*?)<\/script>/s.exec(output) ?? [];
  if (hash === undefined) return output;
  const page = readFileSync(new URL(PAGE), 'utf8');
  const own = /<\/script>\s*<script>(.*?)<\/script>/s.exec(page)![1]!;
  return output.replace(packed!, () => packText(own)).replaceAll(hash, hashesOf(own));
}

async function programIn(its: Browser) {
  const page = await its.newPage();
  // Bytes that are not UTF-8 have to arrive, too.
  const files = readdirSync(ROOT, { recursive: true, encoding: 'utf8' })
    .filter((path) => statSync(join(ROOT, path)).isFile())
    .map((path) => [join('/scenarios', path), readFileSync(join(ROOT, path), 'latin1')] as const);
  await page.goto(PAGE);
  return page.evaluateHandle(startProgram, files);
}

/** Runs on the page. One worker answers all command lines. */
function startProgram(texts: readonly (readonly [path: string, bytes: string])[]) {
  const { program: script, ...assets } = Object.fromEntries(
    [...document.querySelectorAll('script[id]')].map((it) => [it.id, it.textContent]),
  );
  assets['editor'] = document.querySelector('script:not([id]):last-of-type')!.textContent;
  const worker = new Worker(URL.createObjectURL(new Blob([script!])));
  // As in a document, an empty file is a text, because no bytes stand for a file that is not kept.
  const files = texts.map(([path, text]) => [
    path,
    text === '' ? text : Uint8Array.from(text, (it) => it.charCodeAt(0)),
  ]);
  return (input: Partial<ProgramInput>) =>
    new Promise<ProgramOutput>((resolve, reject) => {
      worker.onerror = ({ message }) => reject(new Error(message));
      worker.onmessage = ({ data }) => data.kind === 'answer' && resolve(data.answer);
      worker.postMessage({ script, assets, files, ...input });
    });
}
