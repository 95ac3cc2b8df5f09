import { watchBuiltIns } from '../lower-bound/refute/built-ins.js';
import { judge } from '../lower-bound/refute/judge.js';
import { loadAlgorithm } from '../lower-bound/refute/load.js';
import { Recorder } from '../lower-bound/refute/recorder.js';
import { largestModel } from '../lower-bound/refute/task.js';
import type { AlgorithmInput, AlgorithmMessage } from './algorithm-message.js';
import { place } from './node/place.js';
import { TellingRecorder } from './telling-recorder.js';

/** Judges one algorithm in this worker, and says what came of it. */
export async function serveAlgorithm({ task, files }: AlgorithmInput): Promise<void> {
  const say: (message: AlgorithmMessage) => void = self.postMessage.bind(self);
  say({ kind: 'started' });
  place.files = files;
  for (const name of ['log', 'info', 'warn', 'error', 'debug'] as const)
    console[name] = (...words) =>
      say({ kind: 'printed', text: `${words.map(String).join(' ')}\n` });
  const changedBuiltIn = watchBuiltIns();
  const loaded = await loadAlgorithm(task.reference, task.directory);
  const { cells } = Recorder.sized(largestModel(task.job));
  const recorder = new TellingRecorder(cells, (begun, current) =>
    say({ kind: 'begun', begun, current }),
  );
  say({ kind: 'answer', answer: judge(loaded, task.job, recorder, changedBuiltIn) });
}
