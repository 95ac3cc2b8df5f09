import type { Finding } from '../../../report/answer.js';
import { type Diagnostic, diagnosticOf } from '../../../support/input/diagnostic.js';
import { grouped } from '../../../support/text/count.js';
import { DEFAULT_NAMES } from '../../../support/text/names.js';
import { replicationCode } from '../codes.js';
import type { Exploration } from '../search/explore.js';
import type { ScheduleTotals } from '../search/schedule.js';
import type { Liveness } from '../search/stable-leader.js';
import type { StoryOutcome } from '../story/story.js';
import { SAFETY_WORDS, violationText } from './text.js';

/** Findings refer to the built-in Multi-Paxos, possibly with one rule broken. */
const SOURCE = 'Multi-Paxos';

const LIMIT = diagnosticOf(
  replicationCode('replication.incomplete'),
  undefined,
  'reached the state limit',
);

export function explorationFinding({ states, outcome }: Exploration): Finding {
  if (outcome.kind === 'holds') return safe(`all ${grouped(states)} states are safe`);
  return failureFinding(
    outcome.kind === 'limit' ? LIMIT : unsafe(violationText(outcome.violation, DEFAULT_NAMES)),
  );
}

export function schedulesFinding({ schedules, found }: ScheduleTotals): Finding {
  return found === undefined
    ? safe(`${grouped(schedules)} random schedules are safe`)
    : failureFinding(
        unsafe(`${violationText(found.violation, DEFAULT_NAMES)}, with seed ${found.seed}`),
      );
}

export function livenessFinding({ outcome }: Liveness): Finding {
  switch (outcome.kind) {
    case 'decides':
      return { ...safe('a stable leader decides under every fair schedule'), verdict: 'live' };
    case 'violated':
      return failureFinding(unsafe('a reachable state violates safety'));
    case 'limit':
      return failureFinding(LIMIT);
    case 'stuck':
      return notLive('no messages remain but some slots are undecided');
    case 'cycle':
      return notLive('deliveries can repeat forever while some slots are undecided');
  }
}

/** Whether safety holds throughout a story in the file `source`. */
export function storyFinding(source: string, { violation }: StoryOutcome): Finding {
  return violation === undefined
    ? { ...safe(SAFETY_WORDS), source }
    : { source, diagnostic: unsafe(violationText(violation, DEFAULT_NAMES)) };
}

function safe(conclusion: string) {
  return { source: SOURCE, verdict: 'safe', conclusion };
}

function unsafe(message: string): Diagnostic {
  return diagnosticOf(replicationCode('replication.unsafe'), undefined, message);
}

function notLive(message: string): Finding {
  return failureFinding(diagnosticOf(replicationCode('replication.not-live'), undefined, message));
}

function failureFinding(diagnostic: Diagnostic): Finding {
  return { source: SOURCE, diagnostic };
}
