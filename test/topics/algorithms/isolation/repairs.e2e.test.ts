import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { sameview } from '../../../app/cli/sameview.js';
import { sharedFolder, writerIn } from '../../../folder.js';
import { tool } from '../../../tool.js';
import { searchInTestProcess } from './in-test-process.js';

const write = writerIn(sharedFolder());
let count = 0;

const algorithm = (step: string, more = ''): string => `export default {
  rounds: (n, f) => f + 1, init: (p, n, f, low) => ({ low }), send: (s) => s, decide: (s) => s.low,
  ${step}, ${more}
};`;
const LOWEST = 'Math.min(s.low, ...inbox.map((it) => it.message.low))';
const STEP = `receive: (s, round, inbox) => ({ low: ${LOWEST} })`;

async function refuted(path: string): Promise<string> {
  const { stdout, stderr } = await sameview(['refute', path, '-n3', '-f1']);
  return stdout + stderr;
}

const outputFor = (code: string): Promise<string> => refuted(write(`${++count}.mjs`, code));

function setVariable(name: string, value: string | undefined): void {
  vi.stubEnv(name, value);
  onTestFinished(() => void vi.unstubAllEnvs());
}

const REPAIRS = [
  {
    hint: 'rename "recieve" to "receive"',
    code: algorithm(STEP.replace('receive', 'recieve')),
    edit: ['recieve', 'receive'],
  },
  {
    hint: 'Make receive return the state',
    code: algorithm(`receive(s, round, inbox) { s = { low: ${LOWEST} }; }`),
    edit: ['s = {', 'return {'],
  },
  {
    hint: 'Make init return the state',
    code: algorithm(STEP, 'init(p, n, f, low) { void { low }; }, send: (s) => ({ low: s.low })'),
    edit: ['void', 'return'],
  },
  {
    hint: 'keep it in the state: structuredClone(message)',
    code: algorithm(`receive(s, round, inbox) {
      for (const { message } of inbox) if (message.low < s.low) s = message;
      s.round = round;
      return s;
    }`),
    edit: ['s = message', 's = structuredClone(message)'],
  },
  {
    hint: 'keep a copy: structuredClone(message)',
    code: algorithm(`receive(s, round, inbox) {
      if (round === 2) s.low = ${LOWEST};
      else for (const { message } of inbox) if (message.low < s.low) s = message;
      return s;
    }`),
    edit: ['s = message', 's = structuredClone(message)'],
  },
] as const;

describe('mistakes in JavaScript', () => {
  searchInTestProcess();

  test.each(REPAIRS)('following "$hint" repairs the algorithm', async ({ hint, code, edit }) => {
    expect(await outputFor(code)).toContain(hint);
    expect(await outputFor(code.replace(edit[0], edit[1]))).toMatch(/^proven/);
  });
});

test('the hint for an import from the project’s root names a PYTHONPATH that works', async (t) => {
  tool('Python', t);
  write('project/sources/pick.py', 'lowest = min');
  const file = write(
    'project/sources/flood.py',
    `from sources.pick import lowest
class Process:
    def __init__(self, p, n, f, value): self.low = value
    def send(self, round, to): return self.low
    def receive(self, round, inbox): self.low = lowest([self.low, *inbox.values()])
    def decide(self): return self.low
def rounds(n, f): return f + 1`,
  );
  const [, root] = /PYTHONPATH to (.*project)$/m.exec(await refuted(file)) ?? [];
  setVariable('PYTHONPATH', root);
  expect(await refuted(file)).toMatch(/^proven/);
});

test('FORCE_COLOR does not garble what an algorithm prints', async () => {
  setVariable('NO_COLOR', undefined);
  setVariable('FORCE_COLOR', '1');
  expect(await outputFor(`console.log([7]);\n${algorithm(STEP)}`)).toContain('[ 7 ]');
});
