import type { Algorithm, Received } from '../../../algorithm/algorithm.js';
import { copyMessage, isObject } from '../../../algorithm/message.js';
import type { Recorder } from '../recorder.js';
import { type CellAccess, collectionAccess, comparedCell, type StateCell } from './cells.js';

/*
 * Two ways to give each process its own module state, which starts afresh in every execution. Both
 * need a simulator that runs one execution at a time, on real states.
 *
 * The first way swaps the content of cells, which are the variables and objects outside the
 * processes' states (`cells.ts`). The second loads the module once per process.
 */

/** Loads each process's content into the cells before its call, and saves it afterwards. */
export function withOwnCells(
  algorithm: Algorithm,
  cells: readonly CellAccess[],
  recorder: Recorder,
): Algorithm {
  const initial = cells.map((cell) => cell.initial);
  const saved: (typeof initial)[] = [];
  const load = (contents: typeof initial): void => {
    for (let i = 0; i < cells.length; i++) cells[i]!.write(contents[i]!);
  };
  return perProcess(algorithm, recorder, (process, isStart, call) => {
    load(isStart ? initial : saved[process]!);
    try {
      return call(algorithm);
    } finally {
      saved[process] = cells.map((cell) => cell.read());
      load(initial);
    }
  });
}

/**
 * A state that holds a swapped object looks right only during its own process's calls, so checks
 * and traces would be misled. Returns the algorithm, and a cell that changes when that happens.
 */
export function detectHeldCells(
  algorithm: Algorithm,
  swapped: readonly StateCell[],
): { readonly algorithm: Algorithm; readonly cell: StateCell } {
  const owners = new Set<unknown>(swapped.map(({ owner }) => owner));
  let isHeld = false;
  const noticed = (state: unknown): unknown => {
    const parts = new Set([state]);
    // The loop also visits the parts that it adds.
    for (const part of parts) {
      isHeld ||= owners.has(part);
      if (isObject(part)) for (const it of partsOf(part)) parts.add(it);
    }
    return state;
  };
  return {
    algorithm: {
      ...algorithm,
      init: (...given) => noticed(algorithm.init(...given)),
      receive: (...given) => noticed(algorithm.receive(...given)),
    },
    cell: comparedCell({}, swapped[0]!.name, { read: () => [isHeld] }),
  };
}

function partsOf(object: object): readonly unknown[] {
  if (ArrayBuffer.isView(object)) return [object.buffer];
  const fields = Object.values(Object.getOwnPropertyDescriptors(object));
  return collectionAccess(object)?.read() ?? fields.map(({ value }) => value);
}

/** Runs each process in a new instance of the module. */
export function withOwnInstances(
  algorithm: Algorithm,
  instantiate: () => Algorithm,
  recorder: Recorder,
): Algorithm {
  const instances: Algorithm[] = [];
  return perProcess(algorithm, recorder, (process, isStart, call) => {
    if (isStart) instances[process] = instantiate();
    return call(instances[process]!);
  });
}

type AsProcess = <T>(process: number, isStart: boolean, call: (own: Algorithm) => T) => T;

function perProcess(algorithm: Algorithm, recorder: Recorder, as: AsProcess): Algorithm {
  const caller = (process = recorder.process): number => recorder.double ?? process;
  return {
    ...algorithm,
    init: (p, n, f, input, coin) => as(caller(p), true, (own) => own.init(p, n, f, input, coin)),
    // The message may be module state, so copy it while the sender's content is still loaded.
    send: (state, round, to) =>
      as(caller(), false, (own) => copyMessage(own.send(state, round, to))),
    receive: (state, round, inbox) =>
      as(caller(), false, (own) => own.receive(state, round, copyInbox(inbox))),
    decide: (state) => as(caller(), false, (own) => own.decide(state)),
    ...(algorithm.showState && {
      showState: (state: unknown) =>
        as(caller(), false, (own) => Reflect.apply(own.showState!, own, [state])),
    }),
  };
}

/**
 * Receivers normally share one frozen copy of a message, which a WeakMap could use to pass data
 * between them. Entries that are not frozen are the receiver's own already.
 */
function copyInbox(inbox: readonly Received<unknown>[]): readonly Received<unknown>[] {
  return inbox.map((entry) =>
    Object.isFrozen(entry) ? (copyMessage(entry) as Received<unknown>) : entry,
  );
}
