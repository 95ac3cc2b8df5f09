import type { Definitions } from '../../model/notation/definitions.js';
import { LinkTest } from '../../similarity/link/link-test.js';
import { once } from '../../support/collections/lazy.js';
import { type Invalid, invalid } from '../../support/input/diagnostic.js';
import type { Reading } from '../../support/input/reading.js';
import { grouped } from '../../support/text/count.js';
import type { Work } from '../../support/work.js';
import { LabelReader } from '../read/labels.js';
import type { StepConsumer } from '../read/step.js';
import { type EllipsisRule, StepBuilder } from '../read/step-builder.js';
import { positionIn } from '../read/step-text.js';
import type { ParsedTerm } from '../read/terms.js';
import {
  type InstanceList,
  type InstanceRoom,
  MAX_EXECUTIONS,
  stepsOf,
  USUAL_SIZE,
} from './instances.js';

/** Instances of statements, and the way to read their steps. */
export interface ReadableInstances {
  readonly lists: readonly InstanceList[];
  /** Starts a chain whose steps are those of some instances. */
  readonly builder: (consumer: Pick<StepConsumer, 'labels'>) => StepBuilder;
  /** Set if an ellipsis is read as a gap only because its members exceed the limit. */
  readonly longEllipsis: Invalid | undefined;
}

const TOO_MANY = 'it runs over too many executions';

/**
 * Decides for each ellipsis whether it states links. It does if it runs over linked members in all
 * its instances, as in the first of these lines but not the second:
 *
 *     α_0^i ~ … ~ α_{n-1}^i
 *     α^0 ~ … ~ α^i
 */
export function* withEllipses(
  lists: readonly InstanceList[],
  definitions: Definitions,
  reading: Reading,
  room: InstanceRoom,
): Work<ReadableInstances> {
  const test = once(() => new LinkTest(definitions.model));
  const verdicts = new Map<ParsedTerm, true | string>();
  const decide: EllipsisRule = (ellipsis, term) => {
    if (typeof verdicts.get(term) === 'string') return false;
    const size = ellipsis.length * Math.max(1, (2 * definitions.model.n) / USUAL_SIZE);
    const obstacle = size > room.executions ? TOO_MANY : ellipsis.obstacle(test());
    if (obstacle === undefined) room.executions -= size;
    verdicts.set(term, obstacle ?? true);
    return false;
  };
  const labels = new LabelReader({ labels: 'none' });
  // This pass reads every ellipsis as a gap, so its notes would be wrong.
  const unnoted = reading.withoutNotes();
  for (const instance of lists.filter(hasEllipsis).flatMap((it) => it.instances))
    for (const _ of stepsOf(instance, new StepBuilder(definitions, unnoted, labels, decide)))
      yield 0;
  const rule: EllipsisRule = (_, term) => verdicts.get(term) ?? false;
  const [long] = [...verdicts].find(([, verdict]) => verdict === TOO_MANY) ?? [];
  return {
    lists,
    builder: (consumer) => new StepBuilder(definitions, reading, new LabelReader(consumer), rule),
    longEllipsis: long && tooManyMembers(long),
  };
}

function hasEllipsis({ statement }: InstanceList): boolean {
  return statement.patterns.includes(undefined);
}

function tooManyMembers(end: ParsedTerm): Invalid {
  return invalid(
    'chain.too-large',
    positionIn(end, end.signAt, undefined),
    `with this ellipsis, the text exceeds the limit of ${grouped(MAX_EXECUTIONS)} executions, ` +
      'counting large ones as several',
    'use fewer processes, or write a proof with lemmas, which has no such limit',
  );
}
