import type { Scenario } from '../../src/scenario/format/scenario.js';
import type { ScenarioPaths } from '../../src/scenario/plan/found.js';
import type { PlannedScenario } from '../../src/scenario/plan/plan.js';
import type { CommandReport, PipelineResult } from '../../src/scenario/replay/pipeline.js';

/** What a worker returns for a pipeline whose commands report this, and print nothing. */
export function resultOf(...reports: CommandReport[]): PipelineResult {
  return { exit: reports.at(-1)?.exit ?? 0, stdout: '', stderr: '', reports };
}

export const PROOF = { verdict: 'accepted', claim: 'bound' };
export const UNFINISHED = { verdict: 'accepted', claim: 'similar' };
export const SKETCH = { verdict: 'sketch' };
export const REJECTED = { verdict: 'rejected' };

/** A planned JSON scenario in the folder `a`, which by default mentions no files. */
export function plannedOf(
  fields: Partial<Scenario> = {},
  paths: Partial<ScenarioPaths> = {},
): PlannedScenario {
  return {
    name: 'a',
    manifest: 'a/scenario.json',
    scenario: { title: 'T', run: 'check a', expect: { exit: 0 }, ...fields },
    paths: { directory: '/a', operands: [], fixtures: [], figures: [], ...paths },
    isTrusted: false,
  };
}
