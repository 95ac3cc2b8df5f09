import { expect, test } from 'vitest';
import {
  refuteIsolated,
  replayIsolated,
} from '../../../../src/topics/algorithms/isolation/isolate.js';
import { sharedFolder, writerIn } from '../../../folder.js';
import { x } from '../../../notation.js';
import { tool } from '../../../tool.js';

const folder = sharedFolder();
const write = writerIn(folder);
const LIMITS = { timeout: 2000, memory: 1024 };

/** Stops some processes for twice the time limit, as Ctrl-Z would. The delay is the input. */
const suspend = (pids: string) => `kill -STOP ${pids}; sleep 4; kill -CONT ${pids}; sleep 0.2`;

test('the time limit excludes time during which a JavaScript algorithm is suspended', async () => {
  const file = write(
    'paused.mjs',
    `import { execSync } from 'node:child_process';
execSync(\`${suspend('$PPID')}\`, { stdio: 'ignore' });
export default { name: 'own', rounds: () => 1, init: (p, n, f, v) => v,
  send() {}, receive: (v) => v, decide: (v) => v };`,
  );
  const result = await replayIsolated(file, folder, { execution: x('00'), f: 0 }, LIMITS);
  expect(result.kind).toBe('replayed');
});

test('the time limit excludes time during which Python is suspended', async (context) => {
  tool('Python', context);
  const file = write(
    'paused.py',
    `import os
if not os.environ.get("WAS_SUSPENDED"):
    os.environ["WAS_SUSPENDED"] = "yes"
    os.system(f"${suspend('{os.getpid()} {os.getppid()}')}")
def rounds(n, f): return 1
class Process:
    def __init__(self, p, n, f, value): self.value = value
    def send(self, round, to): return self.value
    def receive(self, round, inbox): self.value = min(self.value, *inbox.values())
    def decide(self): return self.value
`,
  );
  expect((await refuteIsolated(file, folder, { n: 2, f: 0 }, LIMITS)).kind).toBe('proven');
});
