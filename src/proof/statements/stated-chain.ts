import { isSame } from '../../model/notation/same-execution.js';
import type { Work } from '../../support/work.js';
import {
  pass,
  type ReadResult,
  type ReadStep,
  type StepConsumer,
  type Unreadable,
} from '../read/step.js';
import type { FileInstances } from './file-instances.js';
import { executionAt, PAUSE_INTERVAL, stepsOf } from './instances.js';

/** A chain that statements give. It can be read several times. */
export interface StatedChain {
  /** About how many steps it has. */
  readonly size: number;
  steps(consumer: Pick<StepConsumer, 'labels'>): Generator<ReadStep | Unreadable, ReadResult>;
}

/** The chain of all instances, if each starts at the execution at which the one before it ends. */
export function chainInOrder({ text, lists, builder }: FileInstances): StatedChain | undefined {
  const { definitions } = text;
  const instances = lists.flatMap((it) => it.instances);
  const isChain = instances.every((instance, i) => {
    if (i === 0) return true;
    const last = executionAt(instances[i - 1]!, -1, definitions);
    const start = executionAt(instance, 0, definitions);
    return last && start && isSame(last, start, definitions.model.rounds);
  });
  if (!isChain) return undefined;
  return {
    size: instances.reduce((sum, it) => sum + it.statement.terms.length, 0),
    *steps(consumer) {
      const chain = builder(consumer);
      for (const instance of instances) yield* stepsOf(instance, chain);
      return chain.end(text.end);
    },
  };
}

/** Passes the steps of a chain to a consumer, like a reader. */
export function* passChain(chain: StatedChain, consumer: StepConsumer): Work<ReadResult> {
  const steps = chain.steps(consumer);
  for (let count = 0; ; count++) {
    const next = steps.next();
    const end = next.done ? next.value : pass(next.value, consumer);
    if (end) return end;
    if (count % PAUSE_INTERVAL === 0) yield Math.min(1, count / chain.size);
  }
}
