import type { Execution } from '../../kernel/model/execution.js';
import type { Call } from '../../refute/algorithm/fault.js';
import type { SearchProgress } from '../../refute/algorithm/limits.js';
import { type CurrentCall, Recorder } from '../../refute/algorithm/recorder.js';
import { judge, watchBuiltIns } from '../job/judge.js';
import { largestModel, type Task, type TaskResult } from '../job/task.js';
import { loadAlgorithm } from '../load/load.js';
import { place } from './place.js';

/** What the worker of an algorithm is told, with all files that the module may import. */
export interface AlgorithmInput {
  readonly task: Task;
  readonly files: Map<string, Uint8Array>;
}

/** What it says. `started`: our own code is there; `begun`: it does something new. */
export type AlgorithmMessage =
  | { readonly kind: 'started' }
  | {
      readonly kind: 'begun';
      readonly begun: SearchProgress;
      readonly current: CurrentCall | undefined;
    }
  | { readonly kind: 'printed'; readonly text: string }
  | { readonly kind: 'answer'; readonly answer: TaskResult };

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

/** So many of the first calls are told one by one: most loops are in one of them. */
const FIRST = 2000;

/** Milliseconds between two words about what comes later. */
const INTERVAL = 50;

type Tell = (begun: SearchProgress, current: CurrentCall | undefined) => void;

/**
 * Tells another thread what the simulator does. A page has no memory that both could read, and a
 * message costs as much as many calls, so that later ones are not told one by one.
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
