import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { erasingProgress, ProgressLine } from '../../../src/app/cli/progress-line.js';
import { capture } from '../../../src/app/program/capture.js';
import { Interrupted } from '../../../src/commands/framework/host/context.js';
import { MemoryFiles } from '../../../src/commands/framework/host/memory-files.js';
import { progressText } from '../../../src/report/progress.js';
import { testIo } from '../../io.js';

const PROOF = `sameview/chain 1
n=3 f=1
α^i = α_0^i ~ α_1^i ~ … ~ α_{n-1}^i ~ β_{n-1}^i ~ … ~ β_0^i = α^{i+1}
`;

const OTHER_FILES = {
  'wrong.proof':
    'sameview/proof 1\nn=3 f=1\ntheorem:\n  for each other p, lowest first:\n    p proposes 1\n',
  'class/ada/a.chain': `sameview/chain 1\nn=3 f=1\n000\n${'~p1 000 p0@1-p2\n~p1 000\n'.repeat(40)}`,
  'task.json': JSON.stringify({
    format: 'sameview/assignment',
    version: 1,
    title: 'One round',
    parts: [{ name: 'a', points: 1, partial: true, model: { n: 3, f: 1, rounds: 1 } }],
  }),
};

const ASSETS = { script: '', steps: '', style: '', editor: '', algorithm: '', algorithmWorker: '' };

// Each look at the clock takes a second, so every pause of a task reports its progress.
beforeEach(() => {
  let now = 0;
  vi.spyOn(Date, 'now').mockImplementation(() => {
    now += 1000;
    return now;
  });
});
afterEach(() => vi.restoreAllMocks());

/** Runs a command line, and presses Ctrl-C at the first report that starts with `interruptAt`. */
async function reportsOf(line: string, interruptAt?: string) {
  const proofs = ['a', 'b', 'c'].map((name) => [`proofs/${name}.chain`, PROOF] as const);
  const files = new MemoryFiles([...proofs, ...Object.entries(OTHER_FILES)]);
  const abort = new AbortController();
  const reports: string[] = [];
  const outcome = await capture([line.split(' ')], () => ({
    files,
    signal: abort.signal,
    holdInterrupts: () => async () => undefined,
    pageAssets: async () => ASSETS,
    progress: (task) => ({
      async at(done) {
        const report = progressText(task, done, 1);
        reports.push(report);
        if (interruptAt && report.startsWith(interruptAt)) {
          abort.abort(new Interrupted());
        }
      },
      end: async () => undefined,
    }),
  })).catch((error: unknown) => error);
  return { reports, outcome, written: [...files.written.keys()] };
}

const EXPLORE = 'explore proofs/a.chain -o page.html';

test.each([
  [EXPLORE, 'checking statements'],
  [EXPLORE, 'listing executions'],
  [EXPLORE, 'illustrating statements'],
  ['explore -n 4 -f 2 -o page.html', 'building the page'],
  ['draw -n 4 -f 2 -o plan.svg', 'planning'],
  ['check wrong.proof', 'explaining'],
  ['check ./proofs', 'checked 2 files'],
  ['verify ./proofs', 'checked 2 files'],
  ['check proofs/a.chain -n 3..5', 'checked 2 sizes'],
])('"%s" reports "%s", and can be interrupted there', async (line, phase) => {
  const { reports, outcome, written } = await reportsOf(line, phase);
  expect(reports.at(-1)).toContain(phase);
  expect(reports.filter((report) => report.startsWith(phase))).toHaveLength(1);
  expect(outcome).toBeInstanceOf(Interrupted);
  expect(written).toEqual([]);
});

test('grade reports progress before its first answer is marked', async () => {
  const { reports } = await reportsOf('grade task.json class');
  expect(reports).toContain('graded 0 students, 1 s so far');
});

test('work that cannot tell how far it is shows its time instead of an estimate', () => {
  expect(progressText({ doing: 'explaining' }, 0, 3)).toBe('explaining, 3 s so far');
});

test('a note replaces the progress line', async () => {
  const io = testIo({ stderrIsTerminal: true });
  const line = new ProgressLine(io, { doing: 'checking' });
  await line.at('halfway');
  await erasingProgress(io.stderr).write('note\n');
  await line.end();
  expect(io.written.stderr).toBe('\r\u001b[Khalfway\r\u001b[Knote\n');
});
