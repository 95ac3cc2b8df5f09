import type { Finding } from '../../../report/answer.js';
import { diagnosticOf } from '../../../support/input/diagnostic.js';
import { grouped } from '../../../support/text/count.js';
import { DEFAULT_NAMES } from '../../../support/text/names.js';
import { type ReplicationCode, replicationCode } from '../codes.js';
import type { Exploration } from '../search/explore.js';
import type { ScheduleTotals } from '../search/schedule.js';
import type { Liveness } from '../search/stable-leader.js';
import type { StoryOutcome } from '../story/story.js';
import { SAFETY_WORDS, violationText } from './text.js';

/** Findings refer to the built-in Multi-Paxos, possibly with one rule broken. */
const SOURCE = 'Multi-Paxos';

const LIMIT = failure('replication.incomplete', 'reached the state limit');

export function explorationFinding({ states, outcome }: Exploration): Finding {
  if (outcome.kind === 'holds') return safe(`all ${grouped(states)} states are safe`);
  return outcome.kind === 'limit' ? LIMIT : unsafe(violationText(outcome.violation, DEFAULT_NAMES));
}

export function schedulesFinding({ schedules, found }: ScheduleTotals): Finding {
  return found === undefined
    ? safe(`${grouped(schedules)} random schedules are safe`)
    : unsafe(`${violationText(found.violation, DEFAULT_NAMES)}, with seed ${found.seed}`);
}

export function livenessFinding({ outcome }: Liveness): Finding {
  switch (outcome.kind) {
    case 'decides':
      return { ...safe('a stable leader decides under every fair schedule'), verdict: 'live' };
    case 'violated':
      return unsafe('a reachable state violates safety');
    case 'limit':
      return LIMIT;
    case 'stuck':
      return failure('replication.not-live', 'no messages remain but some slots are undecided');
    case 'cycle':
      return failure(
        'replication.not-live',
        'deliveries can repeat forever while some slots are undecided',
      );
  }
}

/** Whether safety holds throughout a story in the file `source`. */
export function storyFinding(source: string, { violation }: StoryOutcome): Finding {
  return violation === undefined
    ? { ...safe(SAFETY_WORDS), source }
    : { ...unsafe(violationText(violation, DEFAULT_NAMES)), source };
}

function safe(conclusion: string) {
  return { source: SOURCE, verdict: 'safe', conclusion };
}

function unsafe(message: string): Finding {
  return failure('replication.unsafe', message);
}

function failure(code: ReplicationCode, message: string): Finding {
  return { source: SOURCE, diagnostic: diagnosticOf(replicationCode(code), undefined, message) };
}
