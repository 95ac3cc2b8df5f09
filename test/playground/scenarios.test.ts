import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeEach, expect, test } from 'vitest';
import { contextOf } from '../../src/answers/respond.js';
import { findScenarios } from '../../src/cli/commands/scenarios/find.js';
import { shellHost } from '../../src/cli/node-host.js';
import type { ProgramInput, ProgramOutput } from '../../src/playground/program-message.js';
import { commandsOf } from '../../src/scenario/command-line.js';
import { launchBrowser } from '../browser.js';
import { pipeline } from '../cli/pipeline.js';
import { testIo } from '../io.js';

const ROOT = fileURLToPath(new URL('../../scenarios', import.meta.url));
const PAGE = new URL('../../dist/playground.html', import.meta.url).href;

let browser: Browser | undefined;
let page: Page | undefined;

beforeEach(async (context) => {
  browser ??= await launchBrowser(context);
  page ??= await begun(browser);
});
afterAll(() => browser?.close());

const { found } = await findScenarios(contextOf(await shellHost(testIo())), []);

test.each(found.map((it) => [it.name, it] as const))(
  'a browser prints what the command line prints: %s',
  async (_name, { folder, scenario }) => {
    const commands = commandsOf(scenario.run);
    const input = { commands, folder: join('/scenarios', relative(ROOT, folder)) };
    const here = await pipeline(commands, folder);
    expect(await page?.evaluate(runInWorker, input)).toMatchObject(here);
  },
);

/** The page keeps the script and all files, so that they are sent only once. */
interface Kept {
  readonly script: string;
  readonly files: readonly (readonly [path: string, bytes: string])[];
}

async function begun(its: Browser): Promise<Page> {
  const opened = await its.newPage();
  // Bytes that are not UTF-8 have to arrive, too.
  const files = readdirSync(ROOT, { recursive: true, encoding: 'utf8' })
    .filter((path) => statSync(join(ROOT, path)).isFile())
    .map((path) => [join('/scenarios', path), readFileSync(join(ROOT, path), 'latin1')] as const);
  await opened.goto(PAGE);
  const script = (await opened.locator('#program').textContent()) ?? '';
  const kept: Kept = { script, files };
  await opened.evaluate((all) => Object.assign(globalThis, { kept: all }), kept);
  return opened;
}

/** Runs on the page. */
function runInWorker(input: Omit<ProgramInput, 'files' | 'script'>): Promise<ProgramOutput> {
  const { script, files } = (globalThis as unknown as { readonly kept: Kept }).kept;
  const worker = new Worker(URL.createObjectURL(new Blob([script])), { name: 'program' });
  const bytesOf = (text: string) => Uint8Array.from(text, (it) => it.charCodeAt(0));
  return new Promise((resolve, reject) => {
    worker.onerror = ({ message }) => reject(new Error(message));
    worker.onmessage = ({ data }) => {
      worker.terminate();
      resolve(data);
    };
    worker.postMessage({
      ...input,
      script,
      files: files.map(([path, text]) => [path, bytesOf(text)]),
    });
  });
}
