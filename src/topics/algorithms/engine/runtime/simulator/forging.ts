import type { Execution } from '../../../../../kernel/model/execution.js';
import { forgeriesIn } from '../../../../../model/failures/adversary.js';
import { faultyIn } from '../../../../../model/failures/omissions.js';
import type { Algorithm } from '../../../algorithm/algorithm.js';
import { Misbehaviour } from '../../../algorithm/misbehaviour.js';
import { readMessage } from '../message-text.js';
import type { Recorder } from '../recorder.js';

/**
 * The algorithm as it behaves in one Byzantine execution. A Byzantine process follows the algorithm
 * except for its forged messages, so an execution only has to list those. It never decides, and if
 * its code throws, it stops sending messages of its own.
 */
export function withForgedMessages(
  algorithm: Algorithm,
  execution: Execution,
  recorder: Recorder,
): Algorithm {
  const n = execution.inputs.length;
  const byzantine = faultyIn(execution);
  const stopped = new Set<number>();
  const messages = new Map<string, unknown>();
  const forgeries = new Map(
    forgeriesIn(execution).map(({ process, round, peers, forged }) => [
      round * n + process,
      new Map(peers.map((to) => [to, forged?.[to]])),
    ]),
  );
  const read = (text: string): unknown => {
    if (!messages.has(text)) messages.set(text, readMessage(algorithm, text));
    return messages.get(text);
  };
  const attempt = (call: () => unknown, otherwise?: unknown): unknown => {
    const { process } = recorder;
    if (!byzantine.has(process)) return call();
    try {
      return stopped.has(process) ? otherwise : call();
    } catch (error) {
      if (!(error instanceof Misbehaviour)) throw error;
      stopped.add(process);
      return otherwise;
    }
  };
  return {
    ...algorithm,
    send(state, round, to) {
      const own = attempt(() => algorithm.send(state, round, to));
      const texts = forgeries.get(round * n + recorder.process);
      if (!texts?.has(to)) return own;
      const text = texts.get(to);
      return text === undefined ? undefined : read(text);
    },
    receive: (state, round, inbox) => attempt(() => algorithm.receive(state, round, inbox), state),
    decide: (state) => (byzantine.has(recorder.process) ? undefined : algorithm.decide(state)),
  };
}
