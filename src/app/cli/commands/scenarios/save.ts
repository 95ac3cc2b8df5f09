import { formatScenario } from '../../../../scenario/record.js';
import type { Scenario } from '../../../../scenario/scenario.js';
import { DiskFiles } from '../../files/disk-files.js';
import type { Io } from '../../io.js';

/** Writes a scenario as JSON, and replaces any file at that path. */
export function saveScenario(io: Io, manifest: string, scenario: Scenario): Promise<void> {
  return new DiskFiles(io, true).write(manifest, (sink) => sink.write(formatScenario(scenario)));
}
