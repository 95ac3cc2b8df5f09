/** A subject of the bundled scenarios. `sameview scenarios NAME` replays it. */
export interface ScenarioGroup {
  readonly name: string;
  readonly heading: string;
  /** Matches the names of its scenarios. The group without a pattern takes all others. */
  readonly members?: RegExp;
}

/** The groups, in the order in which they are replayed and listed. */
export const SCENARIO_GROUPS: readonly ScenarioGroup[] = [
  { name: 'slides', heading: 'The lecture, slide by slide', members: /^slides[/-]/ },
  { name: 'mistakes', heading: 'Mistakes in chains' },
  {
    name: 'generated',
    heading: 'Generated chains',
    members: /^(generated|stretch|enough|fewer|n-is)-/,
  },
  { name: 'similarity', heading: 'Similar executions', members: /^(not-)?similar/ },
  { name: 'lemmas', heading: 'Proofs with lemmas', members: /^proof-/ },
  {
    name: 'failures',
    heading: 'Other failures',
    members: /^(failures|omission|loss|generals|liars)-/,
  },
  { name: 'problems', heading: 'Other problems', members: /^(problem|simplices)-/ },
  { name: 'diagrams', heading: 'Diagrams and pages', members: /^(drawn|explore)-/ },
  { name: 'algorithms', heading: 'Testing algorithms', members: /^(refute|run)-/ },
  { name: 'graph', heading: 'The similarity graph', members: /^graph-/ },
  { name: 'shards', heading: 'Very long chains', members: /^(shard|merge)-/ },
  { name: 'grading', heading: 'Grading', members: /^(grade-|few-hints)/ },
  { name: 'recovery', heading: 'Rollback-recovery', members: /^(recover-|cut-(?!off))/ },
  { name: 'replication', heading: 'Replication', members: /^(replicate|trace)-/ },
];

export function groupOf(scenario: string): ScenarioGroup {
  return (
    SCENARIO_GROUPS.find(({ members }) => members?.test(scenario)) ??
    SCENARIO_GROUPS.find(({ members }) => members === undefined)!
  );
}
