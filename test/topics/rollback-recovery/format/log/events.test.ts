import fc from 'fast-check';
import { expect } from 'vitest';
import { linearExtension } from '../../../../../src/model/events/causal.js';
import type { NamedRun } from '../../../../../src/model/events/named-run.js';
import type { Run } from '../../../../../src/model/events/run.js';
import { withCrashes } from '../../../../../src/topics/rollback-recovery/pattern.js';
import { recover } from '../../../../../src/topics/rollback-recovery/recovery.js';
import { draws, law } from '../../../../law.js';
import { aCase } from '../../runs.js';
import { readIn } from '../run-in.js';

/** The checkpoint that each process goes back to, or −1 for one that does not go back. */
function lineOf({ run, names }: NamedRun, crashed: readonly string[]) {
  const numbers = crashed.map((name) => names.indexOf(name)).filter((p) => p >= 0);
  const { pattern, line } = recover(withCrashes(run, numbers));
  const states = line.map((state, p) => pattern.states[p]![state]!);
  return new Map(
    states.map(({ kind, checkpoint }, p) => [names[p]!, kind === 'present' ? -1 : checkpoint]),
  );
}

interface LoggedEvent {
  readonly host: string;
  readonly text: string;
  readonly clock: Readonly<Record<string, number>>;
}

/** The log that processes with vector clocks would write (Fidge, Mattern). */
function logOf(run: Run): readonly LoggedEvent[] {
  const clocks: Record<string, number>[] = run.events.map(() => ({}));
  const sent = new Map<number, Readonly<Record<string, number>>>();
  return linearExtension(run).flatMap(({ process, index }) => {
    const event = run.events[process]![index]!;
    if (event.kind === 'init') return [];
    const host = `p${process}`;
    const clock = { ...clocks[process], [host]: (clocks[process]![host] ?? 0) + 1 };
    if (event.kind === 'receive' && !run.messages[event.message]!.control)
      for (const [other, count] of Object.entries(sent.get(event.message)!))
        clock[other] = Math.max(clock[other] ?? 0, count);
    if (event.kind === 'send') sent.set(event.message, clock);
    clocks[process] = clock;
    return [{ host, text: event.kind, clock }];
  });
}

/** Events that may be missing without another answer: not a checkpoint, nor the last of a host. */
function thinned(log: readonly LoggedEvent[], keeps: readonly boolean[]): readonly LoggedEvent[] {
  const last = new Map(log.map((event) => [event.host, event]));
  return log.filter(
    (event, i) => keeps[i] || event.text === 'checkpoint' || last.get(event.host) === event,
  );
}

const written = (log: readonly LoggedEvent[]): string =>
  log.map(({ host, text, clock }) => `${host} ${JSON.stringify(clock)}\n${text}\n`).join('');

law([aCase, fc.array(fc.boolean(), { minLength: 22, maxLength: 22 })], { numRuns: draws(500) })(
  'the log of a run gives the same recovery line as the run, even if the log is incomplete',
  async ({ run, crashed }, keeps) => {
    const log = logOf(run);
    fc.pre(log.length > 0);
    const names = run.events.map((_, p) => `p${p}`);
    const down = crashed.map((p) => `p${p}`);
    const whole = lineOf({ run, names }, down);
    const options = { parser: /^(?<host>\S+) (?<clock>.*)\n(?<event>.*)$/ };
    for (const [text, isIncomplete] of [
      [written(log), false],
      [written(thinned(log, keeps)), true],
    ] as const) {
      const read = await readIn(text, { ...options, isIncomplete });
      const line = lineOf(read, down);
      for (const [host, state] of line) expect([host, state]).toEqual([host, whole.get(host)]);
    }
  },
);
