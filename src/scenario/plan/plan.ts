import { basename, dirname } from 'node:path';
import type { SkippedFile } from '../../report/skipped-files.js';
import type { Notice, Warning } from '../../report/warning.js';
import type { Diagnostic } from '../../support/input/diagnostic.js';
import { MANIFEST } from '../format/file-names.js';
import type { Scenario } from '../format/scenario.js';
import { SCENARIO_GROUPS, type ScenarioGroup } from '../groups.js';
import type { ReplayOptions } from '../options.js';
import type {
  FoundFile,
  FoundJsonScenario,
  FoundProofFile,
  ScenarioPaths,
  SearchResult,
} from './found.js';
import { markingsFor, type ProofMarking } from './marking.js';
import { type Naming, type NamingsOf, namingsIn, withoutScenarioInputs } from './naming.js';
import {
  ignoredComment,
  lookalikeWarning,
  secondProof,
  uncheckedProof,
  unclearExpectation,
} from './notices.js';

/** What `scenarios` does with each file that it has found. `--list` prints it. */
export interface ReplayPlan {
  readonly scenarios: readonly PlannedScenario[];
  /** The files that should describe a scenario, but do not. Each counts as a failed scenario. */
  readonly broken: readonly { readonly manifest: string; readonly diagnostic: Diagnostic }[];
  /** The files and comments that look as if they were checked, but are not. */
  readonly unchecked: readonly Notice[];
  /** The documents, backups, empty folders and the like that may hide a proof. They never fail. */
  readonly skipped: readonly SkippedFile[];
  readonly warnings: readonly Warning[];
}

/** A scenario that is to be replayed. */
export interface PlannedScenario {
  /** What the output calls it: its bundled name, its folder or its file. */
  readonly name: string;
  /** Set for a bundled scenario. */
  readonly group?: ScenarioGroup | undefined;
  /** The path of the file that describes it, which is either JSON or a proof. */
  readonly manifest: string;
  readonly scenario: Scenario;
  readonly paths: ScenarioPaths;
  /** Whether it may run code and write files. */
  readonly isTrusted: boolean;
  /** Set for a proof without `# expect`: how its author could expect another result. */
  readonly marking?: ProofMarking | undefined;
}

/**
 * Decides what to replay, without looking at the disk. The rule is that every proof is replayed,
 * and must be accepted, unless its own comments expect something else or a scenario names it.
 */
export function planReplay(search: SearchResult, options: ReplayOptions): ReplayPlan {
  const files = withoutScenarioInputs(search.files);
  const planning = { namingsOf: namingsIn(files), markings: markingsFor(files), options };
  const parts = files.map((file) => planFile(file, planning));

  const scenarios = parts.flatMap((part) => part.scenarios ?? []);
  return {
    scenarios: scenarios.toSorted((a, b) => groupRank(a) - groupRank(b)),
    broken: parts.flatMap((part) => part.broken ?? []),
    unchecked: parts.flatMap((part) => part.unchecked ?? []),
    skipped: parts.flatMap((part) => part.skipped ?? []),
    warnings: [...search.warnings, ...parts.flatMap((part) => part.warnings ?? [])],
  };
}

interface Planning {
  readonly namingsOf: NamingsOf;
  readonly markings: ReadonlyMap<FoundFile, ProofMarking>;
  readonly options: ReplayOptions;
}

/** Returns what one file adds to the plan. */
function planFile(file: FoundFile, planning: Planning): Partial<ReplayPlan> {
  switch (file.kind) {
    case 'scenario':
      return { scenarios: [plannedJsonScenario(file, planning.options)] };
    case 'proof':
      return planProof(file, planning);
    case 'broken':
      return { broken: [{ manifest: file.path, diagnostic: file.diagnostic }] };
    case 'lookalike':
      return { warnings: [lookalikeWarning(file.path)] };
    case 'unusable':
      return { unchecked: [file.notice] };
    case 'skipped':
      return planning.namingsOf(file).length > 0 ? {} : { skipped: [file.skipped] };
  }
}

function planProof(proof: FoundProofFile, planning: Planning): Partial<ReplayPlan> {
  const { path, comments, check } = proof;
  const namings = planning.namingsOf(proof);
  const marking = planning.markings.get(proof);

  switch (fateOf(proof, namings, planning.options)) {
    case 'named':
      return { unchecked: namings.includes('fixtures') ? [] : secondProofIn(proof, namings) };
    case 'unclear':
      return { unchecked: [unclearExpectation(path, comments.unknownVerdict)] };
    case 'listed':
      return { unchecked: [uncheckedProof(path, marking)] };
    case 'replayed': {
      if (check.kind === 'invalid') {
        return { broken: [{ manifest: path, diagnostic: check.diagnostic }] };
      }
      const ignoredComments = comments.lookalikes.map((comment) => ignoredComment(path, comment));
      return {
        scenarios: [{ ...plannedProof(proof, check.scenario, planning.options), marking }],
        unchecked: [...secondProofIn(proof, namings), ...ignoredComments],
      };
    }
  }
}

/** Applies the rule to one proof. */
function fateOf(
  { comments, hasStrayExpectation, origin }: FoundProofFile,
  namings: readonly Naming[],
  { plainProofs }: ReplayOptions,
): 'replayed' | 'named' | 'unclear' | 'listed' {
  if (comments.expectation) {
    return 'replayed';
  }
  if (namings.length > 0) {
    return 'named';
  }
  // An author who has tried to state an expectation may not have meant "accepted".
  if (hasStrayExpectation || comments.unknownVerdict) {
    return 'unclear';
  }
  return plainProofs === 'list' && origin === 'search' ? 'listed' : 'replayed';
}

/** `check` skips a second proof in a file, whereas `verify` reports it as its result. */
function secondProofIn(
  { path, secondProofAt }: FoundProofFile,
  namings: readonly Naming[],
): readonly Notice[] {
  return secondProofAt && !namings.includes('verify') ? [secondProof(path, secondProofAt)] : [];
}

function plannedProof(
  proof: FoundProofFile,
  scenario: Scenario,
  options: ReplayOptions,
): PlannedScenario {
  const paths = { directory: dirname(proof.absolute), operands: [], fixtures: [], figures: [] };
  return plannedScenario({ ...proof, scenario, paths }, proof.path, options);
}

/** A file called `scenario.json`, or one on the command line, goes by the name of its folder. */
export function plannedJsonScenario(
  file: FoundJsonScenario,
  options: ReplayOptions,
): PlannedScenario {
  const standsForFolder = basename(file.path) === MANIFEST || file.origin === 'argument';
  return plannedScenario(file, standsForFolder ? dirname(file.path) : file.path, options);
}

function plannedScenario(
  { path, bundled, scenario, paths }: Omit<FoundJsonScenario, 'kind'>,
  ownName: string,
  { trust }: ReplayOptions,
): PlannedScenario {
  return {
    name: bundled?.name ?? ownName,
    group: bundled?.group,
    manifest: path,
    scenario,
    paths,
    isTrusted: trust === true || bundled !== undefined,
  };
}

/** The user's own scenarios come first, and the bundled ones follow group by group. */
function groupRank({ group }: PlannedScenario): number {
  return group ? SCENARIO_GROUPS.indexOf(group) : -1;
}
