import { Assignments, type Constraints } from '../../model/notation/assignments.js';
import type { Definitions } from '../../model/notation/definitions.js';
import type { IndexValues } from '../../model/notation/index-expression.js';
import type { Connector } from '../../similarity/connect/connector.js';
import type { Reading } from '../../support/input/reading.js';
import { LimitReached, type Work, withinLimit } from '../../support/work.js';
import { positionOf } from '../faults/faults.js';
import { type ReadableInstances, withEllipses } from './instance-steps.js';
import { type InstanceRoom, instancesWithin, wholeRoom } from './instances.js';
import { decideStatedGaps } from './stated-gaps.js';
import { checkInstances } from './stated-links.js';
import { type ChainStatement, withPatterns } from './statement.js';

/** What a statement amounts to on its own. It is `unknown` beyond the limits. */
export type StatementTrial =
  | HoldingStatement
  | { readonly verdict: 'false'; readonly values: IndexValues }
  | { readonly verdict: 'no instance' | 'unknown' };

export interface HoldingStatement extends ReadableInstances {
  readonly verdict: 'holds';
  /** The number of its signs that state no links. */
  readonly gaps: number;
}

/** Checks readings of single statements. The trials do not count towards the file's limits. */
export class StatementTrials {
  readonly #room: InstanceRoom;
  readonly #known = new Map<ChainStatement, StatementTrial>();

  constructor(
    readonly definitions: Definitions,
    readonly reading: Reading,
    readonly connector: Connector,
  ) {
    this.#room = { ...wholeRoom(new Assignments(definitions)), needsExecutions: true };
  }

  *of(statement: ChainStatement): Work<StatementTrial> {
    // What a sign states is decided for each term, so each reading needs its own copies of them.
    const trial =
      this.#known.get(statement) ?? (yield* this.#check(withPatterns(statement, (it) => it)));
    this.#known.set(statement, trial);
    return trial;
  }

  /** The first values that satisfy some constraints. This is much quicker than a trial. */
  *firstValues(constraints: Constraints): Work<IndexValues | 'unknown' | undefined> {
    const found = yield* withinLimit(this.#room.assignments.first(constraints));
    return found instanceof LimitReached ? 'unknown' : found?.values;
  }

  *#check(statement: ChainStatement): Work<StatementTrial> {
    const { definitions, reading, connector } = this;
    const room = this.#room;
    const list = yield* instancesWithin(room, statement, definitions);
    if ('kind' in list)
      return { verdict: list.diagnostic.code === 'chain.too-large' ? 'unknown' : 'no instance' };
    const instances = yield* withEllipses([list], definitions, reading.withoutNotes(), room);
    const stated = yield* checkInstances([instances], connector.model);
    const { faults, gaps, graph } = stated;
    yield* decideStatedGaps(gaps, graph, { connector, faults, all: false });
    if (faults.isEmpty)
      return {
        ...instances,
        verdict: 'holds',
        gaps: new Set(gaps.map((it) => it.target.term)).size,
      };
    const [fault] = faults.faults(false).faults;
    return { verdict: 'false', values: positionOf(fault)?.variables ?? {} };
  }
}

/** Such as ` for j=0, i=1`. It is empty if there are no variables. */
export function forValues(values: IndexValues): string {
  const each = Object.entries(values).map(([variable, value]) => `${variable}=${value}`);
  return each.length > 0 ? ` for ${each.join(', ')}` : '';
}
