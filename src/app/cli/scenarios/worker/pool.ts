import { availableParallelism } from 'node:os';
import type {
  Pipeline,
  PipelineReply,
  PipelineRunner,
} from '../../../../scenario/replay/pipeline.js';
import type { Io } from '../../io.js';
import { ScenarioWorker } from './worker.js';

/**
 * Gives `work` a runner with up to one worker process for each core, and stops them all afterwards.
 * @param seconds the time limit of each pipeline
 */
export async function withWorkers<Result>(
  io: Pick<Io, 'signal' | 'holdInterrupts'>,
  seconds: number,
  work: (runner: PipelineRunner) => Promise<Result>,
): Promise<Result> {
  const cleanup = new AbortController();
  const idleWorkers: ScenarioWorker[] = [];
  const replies: Promise<PipelineReply>[] = [];

  async function runOnIdleWorker(pipeline: Pipeline): Promise<PipelineReply> {
    const worker = idleWorkers.pop() ?? new ScenarioWorker();
    const signal = AbortSignal.any([io.signal, cleanup.signal]);
    const reply = await worker.run(pipeline, seconds, signal);
    idleWorkers.push(worker);
    signal.throwIfAborted();
    return reply;
  }

  // Each worker leads its own process group, which Ctrl-C at a terminal does not reach.
  const releaseInterrupts = io.holdInterrupts();
  try {
    return await work({
      parallelism: availableParallelism(),
      run: (pipeline) => {
        const reply = runOnIdleWorker(pipeline);
        replies.push(reply);
        return reply;
      },
    });
  } finally {
    cleanup.abort();
    await Promise.allSettled(replies);
    await Promise.all(idleWorkers.map((worker) => worker.stop()));
    await releaseInterrupts();
  }
}
