import type { SkippedFile } from '../report/skipped-files.js';
import type { Notice, Warning } from '../report/warning.js';
import type { Diagnostic } from '../support/input/diagnostic.js';
import type { ScenarioGroup } from './groups.js';
import type { Scenario } from './scenario.js';

/** Everything that `scenarios` has found at its paths, before it replays anything. */
export interface ScenarioSearch {
  readonly found: readonly FoundScenario[];
  readonly broken: readonly BrokenScenario[];
  /** The files and comments that look as if they were checked, but are not. */
  readonly unchecked: readonly Notice[];
  /** The documents, backups, empty folders and the like that may hide a proof. They never fail. */
  readonly skipped: readonly SkippedFile[];
  readonly warnings: readonly Warning[];
}

/** A valid scenario, and where it was found. */
export interface FoundScenario {
  /** What the output calls it: its bundled name, its folder or its file. */
  readonly name: string;
  /** Set for a bundled scenario. */
  readonly group?: ScenarioGroup | undefined;
  readonly folder: string;
  /** Whether it may run code and write files. */
  readonly isTrusted: boolean;
  /** The path of the file that describes it, which is either JSON or a proof. */
  readonly manifest: string;
  readonly scenario: Scenario;
  /** For a proof that the user may not have meant, says how to keep it out of the search. */
  readonly exclusionAdvice?: () => string;
}

/** A file that should describe a scenario, but does not. It counts as a failed scenario. */
export interface BrokenScenario {
  readonly manifest: string;
  readonly diagnostic: Diagnostic;
}

/** Whether the scenario comes with sameview, and so says nothing about the user's own files. */
export function isBundled({ group }: FoundScenario): boolean {
  return group !== undefined;
}
