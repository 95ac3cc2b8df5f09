import * as inspector from 'node:inspector';
import { usageError } from '../../../commands/framework/command-error.js';
import type { Execution } from '../../../kernel/model/execution.js';
import { COINS, withCoin } from '../algorithm/coin.js';
import { prepareReplay, type ReplaySetting } from '../analyses/replay.js';
import { moduleCodeOf } from '../engine/runtime/language.js';
import { Simulator } from '../engine/runtime/simulator/simulator.js';
import { loadForDebugger } from '../isolation/load/load.js';

/** A client that connects can run any code, so the host is not configurable. */
const LOOPBACK = '127.0.0.1';

/** Runs an execution once in this process, without limits and on the algorithm's own states. */
export async function inspect(
  print: (text: string) => Promise<void>,
  reference: string,
  execution: Execution,
  setting: ReplaySetting,
  port: number,
): Promise<void> {
  const loaded = await loadForDebugger(reference, process.cwd());
  if (loaded.kind === 'faulty') return;
  const { its, model } = prepareReplay(loaded.algorithm, execution, setting);
  const algorithm = withCoin(its, () => setting.coin ?? COINS[0]);
  if ('kind' in model) return;
  const simulator = new Simulator(algorithm, model);
  if (!simulator.allows(execution)) return;
  // In an editor's debug terminal, a debugger is already attached.
  if (inspector.url() === undefined) await awaitDebugger(print, port);
  const session = breakOnceAt(moduleCodeOf(its)?.replaced?.init ?? loaded.algorithm.init);
  simulator.observe(execution);
  session.disconnect();
}

async function awaitDebugger(print: (text: string) => Promise<void>, port: number): Promise<void> {
  inspector.open(port, LOOPBACK);
  const url = inspector.url();
  if (url === undefined)
    throw usageError(
      `the debugger cannot listen on port ${port}`,
      'use --inspect-port 0 to pick a free port',
    );
  await print(
    `Waiting for a debugger. Use "node inspect ${new URL(url).host}", chrome://inspect, or ` +
      '"Attach" in your editor.\n',
  );
  inspector.waitForDebugger();
}

/** A `debugger` statement would stop in our code. A session in this thread answers at once. */
function breakOnceAt(called: unknown): inspector.Session {
  const session = new inspector.Session();
  session.connect();
  session.post('Debugger.enable');
  Reflect.set(globalThis, 'sameviewInit', called);
  session.post(
    'Runtime.evaluate',
    { expression: 'sameviewInit' },
    (_, { result: { objectId } }) => {
      const condition = "'sameviewInit' in globalThis && delete globalThis.sameviewInit";
      session.post('Debugger.setBreakpointOnFunctionCall', { objectId, condition });
    },
  );
  return session;
}
