import { execFileSync, spawn } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';

/**
 * What a program took: processor time of all its threads, and the most memory that it had at once
 * (Linux; undefined where it was too quick).
 */
export interface Measured {
  readonly seconds: number;
  readonly wallSeconds?: number;
  /** The processor time of generating and compiling the program, which `seconds` excludes. */
  readonly compileSeconds?: number;
  readonly mebibytes: number | undefined;
  readonly output: string;
  readonly isTimedOut: boolean;
}

const LOOK_EVERY_MS = 5;
const TICKS_PER_SECOND = 100;

/**
 * Runs a program for at most so many seconds of processor time, or ten times that on the clock; its
 * exit code is not looked at.
 */
export function measure(
  command: string,
  args: readonly string[],
  cwd: string,
  limit: number,
): Promise<Measured> {
  return new Promise((resolve, reject) => {
    const start = performance.now();
    const child = spawn(command, args, { cwd, stdio: ['ignore', 'pipe', 'pipe'] });
    const reading: { seconds: number; mebibytes: number | undefined } = {
      seconds: 0,
      mebibytes: undefined,
    };
    let [output, isTimedOut] = ['', false];
    const stop = (): void => {
      isTimedOut = true;
      child.kill('SIGKILL');
    };
    const looking = setInterval(() => {
      // A child that has just exited is briefly missing from the sums.
      const { seconds = 0, mebibytes } = read(child.pid);
      reading.seconds = Math.max(reading.seconds, seconds);
      if (mebibytes !== undefined) reading.mebibytes = Math.max(reading.mebibytes ?? 0, mebibytes);
      if (reading.seconds > limit) stop();
    }, LOOK_EVERY_MS);
    const timer = setTimeout(stop, 10 * limit * 1000);
    for (const stream of [child.stdout, child.stderr]) {
      stream.on('data', (text: Buffer) => {
        output += text;
      });
    }
    child.once('error', reject).once('close', () => {
      clearInterval(looking);
      clearTimeout(timer);
      resolve({ ...reading, wallSeconds: (performance.now() - start) / 1000, output, isTimedOut });
    });
  });
}

/** For a program that ends too soon to be watched: the mean processor time of 20 runs. */
export function measureBrief(command: string, args: readonly string[], cwd: string): Measured {
  const start = secondsOfChildren();
  const outputs = Array.from({ length: 20 }, () => String(execFileSync(command, args, { cwd })));
  const seconds = (secondsOfChildren() - start) / outputs.length;
  return { seconds, mebibytes: undefined, output: outputs[0]!, isTimedOut: false };
}

/** The processor time of all child processes that have exited. */
export function secondsOfChildren(): number {
  const fields = readFileSync('/proc/self/stat', 'utf8').split(') ')[1]!.split(' ');
  return (Number(fields[13]) + Number(fields[14])) / TICKS_PER_SECOND;
}

/** What a process and its children have taken so far; nothing where it is gone. */
function read(pid: number | undefined): Partial<Measured> {
  try {
    const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1]!.split(' ');
    const peak = /VmHWM:\s+(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1];
    if (peak === undefined) return {};
    // Each thread lists only the children that it started.
    const children = readdirSync(`/proc/${pid}/task`).flatMap((thread) =>
      readFileSync(`/proc/${pid}/task/${thread}/children`, 'utf8').split(' '),
    );
    const all = children.filter((child) => child !== '').map((child) => read(Number(child)));
    // These are the user and system times of the process, and of its children that have exited.
    const own = fields.slice(11, 15).reduce((sum, it) => sum + Number(it), 0) / TICKS_PER_SECOND;
    return {
      seconds: all.reduce((sum, { seconds = 0 }) => sum + seconds, own),
      mebibytes: all.reduce((sum, { mebibytes = 0 }) => sum + mebibytes, Number(peak) / 1024),
    };
  } catch {
    return {};
  }
}
