import fc from 'fast-check';
import { afterAll, expect } from 'vitest';
import type { Algorithm } from '../../src/topics/algorithms/algorithm/algorithm.js';
import { CONSENSUS } from '../../src/topics/algorithms/algorithm/property.js';
import type { Refutation } from '../../src/topics/algorithms/analyses/plan/refutation.js';
import { Program } from '../../src/topics/algorithms/isolation/external/program.js';
import { timeLimit } from '../../src/topics/algorithms/isolation/stopwatch.js';
import { ROOT } from '../folder.js';
import { IS_THOROUGH } from '../law.js';
import { everyExecution } from './enumerate.js';
import { isBroken, run } from './run.js';

const MODEL = { n: 3, f: 1, rounds: 2 };

/** The number of generated algorithms for each language. */
const ALGORITHMS = IS_THOROUGH ? 500 : 6;

/** Checks generated algorithms, and goes on until some were proven and some refuted. */
export async function expectOfGenerated<Parts>(
  algorithms: fc.Arbitrary<Parts>,
  checkedVerdict: (parts: Parts) => Promise<string>,
): Promise<void> {
  const verdicts = new Set<string>();
  const agrees = async (parts: Parts) => void verdicts.add(await checkedVerdict(parts));
  const { seed = Date.now() } = fc.readConfigureGlobal();
  for (let batch = 0; !verdicts.has('proven') || !verdicts.has('refuted'); batch++) {
    expect(batch).toBeLessThan(20);
    const parameters = { numRuns: ALGORITHMS, seed: seed + batch };
    await fc.assert(fc.asyncProperty(algorithms, agrees), parameters);
  }
}

interface History {
  readonly p: number;
  readonly input: number;
  readonly inboxes: readonly (readonly (readonly [from: number, message: unknown])[])[];
}

/**
 * The meaning of a program with any kind of state. Each simulated process has its own server, which
 * plays each history from the start: in a forked process for Python, and in a new realm for
 * JavaScript. It replies with the next messages, or with the decision after the last round.
 */
export function ownProcesses(
  command: string,
  script: string,
): (code: string) => Algorithm<History> {
  const servers: Program[] = [];
  afterAll(() => {
    for (const server of servers) server.stop('process');
  });
  return (code) => {
    const replies = new Map<string, unknown[]>();
    const play = (history: History): unknown[] => {
      const request = JSON.stringify({ ...MODEL, ...history, code });
      if (!replies.has(request)) {
        servers[history.p] ??= new Program({ command, args: [script], cwd: `${ROOT}test/oracle` });
        const server = servers[history.p]!;
        server.onStderr = (text) => process.stderr.write(text);
        server.write(`${request}\n`);
        const read = server.read(timeLimit(60_000));
        if (typeof read === 'string') throw new Error(`no reply: ${read}`);
        replies.set(request, JSON.parse(read.line));
      }
      return replies.get(request)!;
    };
    return {
      name: 'in own processes',
      rounds: () => MODEL.rounds,
      init: (p, _n, _f, input) => ({ p, input, inboxes: [] }),
      send: (history, _round, to) => play(history)[to] ?? undefined,
      receive: (history, _round, inbox) => ({
        ...history,
        inboxes: [...history.inboxes, inbox.map(({ from, message }) => [from, message] as const)],
      }),
      decide: (history) => play(history)[0] as number,
    };
  };
}

/** Checks a verdict for n=3 and f=1 against every execution of the oracle. */
export function expectVerdictOf(oracle: Algorithm, result: Refutation): void {
  const executions = everyExecution(MODEL);
  const breaks = (it: (typeof executions)[0]) => isBroken(it, run(oracle, it, MODEL), CONSENSUS);
  if (result.kind === 'refuted') expect(breaks(result.shrunk.counterexample.execution)).toBe(true);
  else expect(executions.some(breaks) ? 'refuted' : 'proven').toBe(result.kind);
}

export function summaryOf(result: Refutation): string {
  if (result.kind === 'faulty') return result.fault.code;
  return result.kind === 'proven' && result.assumptions?.length ? 'conditional' : result.kind;
}
