import type { Execution } from '../../kernel/model/execution.js';
import type { Call } from '../../refute/algorithm/fault.js';
import type { SearchProgress } from '../../refute/algorithm/limits.js';
import { type CurrentCall, Recorder } from '../../refute/algorithm/recorder.js';
import { judge, watchBuiltIns } from '../job/judge.js';
import { largestModel, type Task, type TaskResult } from '../job/task.js';
import { loadAlgorithm } from '../load/load.js';
import { place } from './place.js';

/** The worker's input, including every file that the module may import. */
export interface AlgorithmInput {
  readonly task: Task;
  readonly files: Map<string, Uint8Array>;
}

/**
 * A message from the worker. `started` means that sameview has loaded, and `begun` reports
 * progress.
 */
export type AlgorithmMessage =
  | { readonly kind: 'started' }
  | {
      readonly kind: 'begun';
      readonly begun: SearchProgress;
      readonly current: CurrentCall | undefined;
    }
  | { readonly kind: 'printed'; readonly text: string }
  | { readonly kind: 'answer'; readonly answer: TaskResult };

/** Checks one algorithm in this worker and reports the result. */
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

/** Number of initial calls to report individually, since most infinite loops occur early. */
const FIRST = 2000;

/** Milliseconds between later progress reports. */
const INTERVAL = 50;

type Tell = (begun: SearchProgress, current: CurrentCall | undefined) => void;

/**
 * Reports the simulator's progress to another thread. A page has no shared memory and messages are
 * expensive, so later calls are not reported individually.
 */
class TellingRecorder extends Recorder {
  #told = 0;
  #last = 0;

  constructor(
    cells: Int32Array,
    readonly tell: Tell,
  ) {
    super(cells);
  }

  override begin(execution: Execution): void {
    super.begin(execution);
    this.#tellNowAndThen();
  }

  override beginState(): void {
    super.beginState();
    this.#tellNowAndThen();
  }

  override enter(called: Call['function'], process: number, round: number): void {
    super.enter(called, process, round);
    if (this.#told >= FIRST) return;
    this.#told++;
    this.tell(this.begun, this.current);
  }

  #tellNowAndThen(): void {
    const now = performance.now();
    if (this.#told < FIRST || now - this.#last < INTERVAL) return;
    this.#last = now;
    this.tell(this.begun, undefined);
  }
}
