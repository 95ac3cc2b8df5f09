import { expect, test } from 'vitest';
import { WorkerSupervisor } from '../../../../../src/topics/algorithms/isolation/browser/supervisor.js';

/** Answers each request with its own number, unless its script has failed to load. */
class FakeWorker {
  isBroken = false;
  isTerminated = false;
  onerror?: (event: { message: string }) => void;
  onmessage?: (event: { data: unknown }) => void;

  constructor(readonly number: number) {}

  postMessage() {
    if (!this.isBroken) this.onmessage?.({ data: { kind: 'answer', answer: this.number } });
  }

  terminate() {
    this.isTerminated = true;
  }

  fail() {
    this.isBroken = true;
    this.onerror?.({ message: 'cannot load the script' });
  }
}

function supervised() {
  const workers: FakeWorker[] = [];
  const supervisor = new WorkerSupervisor(() => {
    workers.push(new FakeWorker(workers.length));
    return workers.at(-1) as unknown as Worker;
  });
  // The fake workers answer at once or never.
  const ask = () => Promise.race([supervisor.ask({}, { onReport() {} }), 'no answer']);
  return { supervisor, workers, ask };
}

test('a job takes the spare worker, and the next job ends that worker', async () => {
  const { supervisor, workers, ask } = supervised();
  supervisor.prepare();
  supervisor.begin();
  expect(await ask()).toEqual({ kind: 'answer', answer: 0 });
  supervisor.begin();
  expect(await ask()).toEqual({ kind: 'answer', answer: 1 });
  expect(workers.map((it) => it.isTerminated)).toEqual([true, false]);
});

test('a spare worker that has failed is replaced, or the job would wait for it', async () => {
  const { supervisor, workers, ask } = supervised();
  supervisor.prepare();
  workers[0]!.fail();
  supervisor.begin();
  expect(await ask()).toEqual({ kind: 'answer', answer: 1 });
  expect(workers[0]!.isTerminated).toBe(true);
});
