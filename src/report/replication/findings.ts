import { type Diagnostic, diagnosticOf } from '../../input/diagnostic.js';
import type { Exploration } from '../../replication/search/explore.js';
import type { ScheduleTotals } from '../../replication/search/schedule.js';
import type { Liveness } from '../../replication/search/stable-leader.js';
import type { StoryOutcome } from '../../replication/story/story.js';
import { grouped } from '../../text/count.js';
import type { Finding } from '../answer.js';
import { SAFETY_WORDS, violationWords } from './words.js';

/** What is judged: our own Multi-Paxos, perhaps with a rule that its servers break. */
const SOURCE = 'Multi-Paxos';

const LIMIT = diagnosticOf(
  'replication.incomplete',
  undefined,
  'there are more states than the limit allows',
);

export function explorationFinding({ states, outcome }: Exploration): Finding {
  if (outcome.kind === 'holds') return safe(`all ${grouped(states)} states are safe`);
  return wrong(outcome.kind === 'limit' ? LIMIT : unsafe(violationWords(outcome.violation)));
}

export function schedulesFinding({ schedules, found }: ScheduleTotals): Finding {
  return found === undefined
    ? safe(`${grouped(schedules)} random schedules are safe`)
    : wrong(unsafe(`${violationWords(found.violation)}, with seed ${found.seed}`));
}

export function livenessFinding({ outcome }: Liveness): Finding {
  switch (outcome.kind) {
    case 'decides':
      return { ...safe('a stable leader decides under every fair schedule'), verdict: 'live' };
    case 'violated':
      return wrong(unsafe('a state can be reached in which safety is violated'));
    case 'limit':
      return wrong(LIMIT);
    case 'stuck':
      return notLive('nothing is left to deliver, and not everything is decided');
    case 'cycle':
      return notLive('deliveries can repeat for ever, and not everything is decided');
  }
}

/** Whether safety holds throughout a story in the file `source`. */
export function storyFinding(source: string, { violation }: StoryOutcome): Finding {
  return violation === undefined
    ? { ...safe(SAFETY_WORDS), source }
    : { source, diagnostic: unsafe(violationWords(violation)) };
}

function safe(conclusion: string) {
  return { source: SOURCE, verdict: 'safe', conclusion };
}

function unsafe(message: string): Diagnostic {
  return diagnosticOf('replication.unsafe', undefined, message);
}

function notLive(message: string): Finding {
  return wrong(diagnosticOf('replication.not-live', undefined, message));
}

function wrong(diagnostic: Diagnostic): Finding {
  return { source: SOURCE, diagnostic };
}
