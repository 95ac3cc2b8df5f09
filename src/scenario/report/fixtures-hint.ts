import { quote } from '../../support/text/json.js';
import { portablePath, realPathOf } from '../location.js';
import { filesReadBy } from '../replay/pipeline.js';
import { isFailure, type ReplayedScenario } from '../replay/replay.js';

/** Gives the entry for the first failed proof without an expectation that a scenario has read. */
export function fixturesHint(replayed: readonly ReplayedScenario[]): string | undefined {
  const failed = replayed.filter((scenario) => scenario.planned.marking && isFailure(scenario));
  const failedPaths = new Set(failed.map(({ planned }) => realPathOf(planned.manifest)));

  for (const { planned, result } of replayed.filter(({ planned }) => !planned.scenario.proof)) {
    const proof = result && filesReadBy(result).find(({ real }) => failedPaths.has(real));
    if (proof) {
      const entry = quote(portablePath(planned.paths.directory, proof.absolute));
      const file = portablePath('.', proof.absolute);
      return `if ${file} is test data, add ${entry} to the list "fixtures" in ${planned.manifest}`;
    }
  }
  return undefined;
}
