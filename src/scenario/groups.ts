/** A folder of the bundled scenarios. `sameview scenarios NAME` replays it. */
export interface ScenarioGroup {
  readonly name: string;
  readonly heading: string;
}

/** The groups, in the order in which they are replayed and listed. */
export const SCENARIO_GROUPS: readonly ScenarioGroup[] = [
  { name: 'slides', heading: 'The lower bound lecture, slide by slide' },
  { name: 'mistakes', heading: 'Mistakes in chains' },
  { name: 'generated', heading: 'Generated chains' },
  { name: 'similarity', heading: 'Similar executions' },
  { name: 'lemmas', heading: 'Proofs with lemmas' },
  { name: 'failures', heading: 'Other failures' },
  { name: 'problems', heading: 'Other problems' },
  { name: 'diagrams', heading: 'Diagrams and pages' },
  { name: 'algorithms', heading: 'Testing algorithms' },
  { name: 'graph', heading: 'The similarity graph' },
  { name: 'shards', heading: 'Very long chains' },
  { name: 'grading', heading: 'Grading' },
  { name: 'recovery', heading: 'Rollback-recovery' },
  { name: 'replication', heading: 'Replication' },
];
