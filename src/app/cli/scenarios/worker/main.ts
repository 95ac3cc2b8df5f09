import { existsSync } from 'node:fs';
import { PassThrough } from 'node:stream';
import { locate } from '../../../../scenario/location.js';
import type {
  CommandReport,
  Pipeline,
  PipelineReply,
} from '../../../../scenario/replay/pipeline.js';
import { itemAt } from '../../../../support/collections/item-at.js';
import { createInterruptHolder, exitWithSignal } from '../../interrupts.js';
import { ClosedPipe, Interrupted, type Io, type Output } from '../../io.js';
import { run } from '../../run.js';
import { commandReport } from './command-report.js';
import { compareOutputs, digestOf } from './compare-output.js';

/* The process of a `ScenarioWorker`. It runs each pipeline that it is sent, and replies. */

/** Maximum output of one command, in bytes. */
const MAX_BYTES = 64 * 1024 * 1024;

process.on('message', async (pipeline: Pipeline) => reply(await runPipeline(pipeline)));
// If `scenarios` is killed, the running command still gets to clean up.
process.on('disconnect', () => process.kill(process.pid, 'SIGTERM'));

function reply(message: PipelineReply): void {
  if (process.connected) {
    process.send?.(message);
  }
}

/** The commands take turns, so that a long stream never has to fit in memory. */
async function runPipeline(pipeline: Pipeline): Promise<PipelineReply> {
  const { commands, directory, environment, figures, repeatableCommands = [] } = pipeline;
  if (!existsSync(directory)) {
    return `could not start: no folder ${directory}`;
  }
  process.chdir(directory);
  // The user's code inherits these variables, so that they also bind any command that it starts.
  for (const [name, value] of Object.entries(environment)) {
    if (value === undefined) {
      delete process.env[name];
    } else {
      process.env[name] = value;
    }
  }
  const abort = new AbortController();
  const shared = {
    env: process.env,
    signal: abort.signal,
    holdInterrupts: createInterruptHolder(abort),
    stdinIsTerminal: false,
  };
  const stdout = new CapturedOutput();
  const inputs = commands.map(() => new Pipe());
  itemAt(inputs, 0).stream.end();
  const stages = await Promise.all(
    commands.map(async (words, i) => {
      const input = itemAt(inputs, i);
      const output = inputs[i + 1];
      const closed = (output?.closed ?? new AbortController()).signal;
      const stage = await runCommand(words, figures, repeatableCommands.includes(i), {
        ...shared,
        ...(i > 0 && { peekStdin: () => 'pipe' as const }),
        stdin: input.read(),
        stdout: output ?? stdout,
        closed,
      });
      input.stream.destroy();
      output?.stream.end();
      const ignoresPipe = i > 0 && !input.isRead && stage.report.failure === undefined;
      return { ...stage, report: { ...stage.report, exit: stage.exit, ignoresPipe } };
    }),
  );
  if (abort.signal.reason instanceof Interrupted) {
    exitWithSignal(abort.signal.reason);
  }
  return {
    exit: itemAt(stages, stages.length - 1).exit,
    stdout: stdout.text,
    stderr: stages.map((it) => it.stderr).join(''),
    reports: stages.map((it) => it.report),
  };
}

async function runCommand(
  words: readonly string[],
  figures: readonly string[],
  isRepeatable: boolean,
  io: Omit<Io, 'stderr'>,
): Promise<{ readonly exit: number; readonly stderr: string; readonly report: CommandReport }> {
  const stderr = new CapturedOutput();
  const digests = new Map<string, string>();
  const writeDiscarded: Io['writeDiscarded'] = async (path, produce) => {
    digests.set(path, await digestOf(produce));
  };
  const pathsRead = new Set<string>();
  const onRead = (path: string): void => void pathsRead.add(path);

  let report: CommandReport = {};
  const exit = await run(words, { ...io, stderr, writeDiscarded, onRead }, async (answered) => {
    report = await commandReport(answered);
  });
  const filesRead = [...pathsRead].map((path) => locate(path));
  const { format = 'text' } = report;
  const outputs = await compareOutputs(digests, figures, { isRepeatable, format });
  return { exit, stderr: stderr.text, report: { ...report, ...outputs, filesRead } };
}

/** Connects two commands. A write waits until the reader has caught up, or has ended. */
class Pipe implements Output {
  readonly isTerminal = false;
  readonly columns = 80;
  readonly closed = new AbortController();
  readonly stream = new PassThrough()
    .on('error', () => undefined)
    .on('close', () => this.closed.abort(new ClosedPipe()));
  isRead = false;

  async *read(): AsyncGenerator<Uint8Array> {
    this.isRead = true;
    yield* this.stream;
  }

  async write(text: string | Uint8Array): Promise<void> {
    // The writer reuses its buffers, so the stream gets a copy.
    if (this.stream.destroyed || this.stream.write(Buffer.from(text))) {
      return;
    }
    await new Promise<void>((resolve) => {
      const resume = (): void => {
        this.stream.off('drain', resume).off('close', resume);
        resolve();
      };
      this.stream.on('drain', resume).on('close', resume);
    });
  }
}

class CapturedOutput implements Output {
  readonly isTerminal = false;
  readonly columns = 80;
  readonly #chunks: Buffer[] = [];
  #size = 0;

  get text(): string {
    return Buffer.concat(this.#chunks).toString();
  }

  async write(text: string | Uint8Array): Promise<void> {
    if (this.#size > MAX_BYTES) {
      return;
    }
    this.#chunks.push(Buffer.from(text));
    this.#size += Buffer.byteLength(text);
    // After such a reply, this process is stopped.
    if (this.#size > MAX_BYTES) {
      reply(`output exceeded ${MAX_BYTES / 2 ** 20} MiB`);
    }
  }
}
