import { beforeAll, vi } from 'vitest';
import { ScenarioWorker } from '../../src/app/cli/scenarios/worker/worker.js';

/**
 * Makes the commands in a file's tests record and replay in one child process, which takes longer
 * to start than most scenarios take to run. Use this only if the tests neither change the
 * environment, nor depend on how that process starts, ends or runs next to others.
 */
export function shareScenarioWorker(): void {
  beforeAll(() => {
    const shared = new ScenarioWorker();
    const run = shared.run.bind(shared);
    let previous: Promise<unknown> = Promise.resolve();
    const spy = vi.spyOn(ScenarioWorker.prototype, 'run').mockImplementation((...given) => {
      // A worker runs one pipeline at a time.
      const result = previous.then(() => run(...given));
      previous = result.catch(() => undefined);
      return result;
    });
    return () => {
      spy.mockRestore();
      return shared.stop();
    };
  });
}
