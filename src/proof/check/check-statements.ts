import { Connector } from '../../similarity/connect/connector.js';
import { once } from '../../support/collections/lazy.js';
import type { Reading } from '../../support/input/reading.js';
import type { Work } from '../../support/work.js';
import { codeOf } from '../faults/faults.js';
import { claimOf } from '../requirements/requirements.js';
import { wantedEnds } from '../statements/chain-ends.js';
import { type FileInstances, instancesOf } from '../statements/file-instances.js';
import {
  findPath,
  linksSuffice,
  type PathChain,
  type PathRequest,
} from '../statements/find-path.js';
import { FileGuesses, recordCausesOf } from '../statements/guesses/guesses.js';
import { findBreakOff } from '../statements/missing-link.js';
import type { StatementText } from '../statements/read-statements.js';
import { chainInOrder, passChain, type StatedChain } from '../statements/stated-chain.js';
import type { StatedLinks } from '../statements/stated-links.js';
import { checkInstances } from '../statements/stated-links.js';
import { StatementTrials } from '../statements/trials.js';
import { valuesOf } from '../statements/values.js';
import type { StatementsSummary } from './checked-chain.js';
import type { StepCheck, StepFindings } from './step-check.js';

/*
 * Turns definitions and statements into a plain chain (docs/statements.md). If their
 * instances continue one another, they are that chain, unless a path does better. Otherwise the
 * stated links form a graph, and the chain is a path in it. Either way its steps are checked like
 * those of any other chain, so nothing in `statements/` is trusted for an accepted verdict.
 */

interface Attempt {
  readonly check: StepCheck;
  readonly findings: StepFindings;
  /** Undefined if the statements give no chain. */
  readonly chain?: StatedChain;
}

export interface CheckedStatements extends Attempt {
  readonly statements: StatementsSummary;
  /** It keeps the graph of executions, if deciding a gap has needed that. */
  readonly connector: Connector;
}

/** @param trial starts a check like `check`, but one that keeps no steps */
export function* checkStatements(
  text: StatementText,
  reading: Reading,
  check: StepCheck,
  trial: () => StepCheck,
): Work<CheckedStatements> {
  const { model, requirements } = check;
  const connector = new Connector(model);
  const trials = new StatementTrials(text.definitions, reading, connector);
  const written = yield* instancesOf(text, trials);
  if ('kind' in written) {
    yield* recordCausesOf(written, text, trials);
    return { check, findings: check.finish(written), statements: NONE, connector };
  }
  const guesses = new FileGuesses(written, trials);
  yield* guesses.recordHiddenClaims();
  const { allowsGaps } = check.gapList;
  const request = { connector, reading, requirements, all: check.all, allowsGaps };
  const inOrder = chainInOrder(written);
  // Only a file with a single candidate for its chain can go straight into the caller's check.
  const hasRivals = written.wider ?? written.longEllipsis;
  const first = inOrder
    ? yield* betterOf(yield* attempt(inOrder, trial()), written, request, trial)
    : yield* onlyPath(written, request, hasRivals ? trial() : check);
  const choice = written.wider ? yield* betterOf(first, written.wider, request, trial) : first;
  const file = choice.chain === first.chain ? written : written.wider!;
  if (file.longEllipsis && lacksLinks(choice))
    return { check, findings: check.finish(file.longEllipsis), statements: NONE, connector };
  if (rankOf(choice) !== PROOF) yield* guesses.recordObstacles(requirements);
  const { chain, stated, path } = choice;
  const isFinal = !chain || choice.check === check || check.kept === undefined;
  const final: Attempt = isFinal ? choice : yield* attempt(chain, check);
  const ends = wantedEnds(model, requirements);
  const breakOff = once(() => stated && ends && findBreakOff(file, stated.graph, ends, model));
  const statements: StatementsSummary = {
    file,
    values: once(() => file.lists.map((it) => valuesOf(it, text.definitions))),
    isOneChain: inOrder !== undefined && file.lists.length === 1 && text.definitions.size === 0,
    isPath: inOrder === undefined || choice.chain !== inOrder,
    hasArbitraryEnds: path?.hasArbitraryEnds ?? false,
    summary: path?.summary,
    breakOff: () => breakOff()?.text,
    missingStatement: () => breakOff()?.statement?.(),
  };
  return { ...final, statements, connector };
}

const NONE: StatementsSummary = {
  values: () => [],
  isOneChain: false,
  isPath: false,
  hasArbitraryEnds: false,
  breakOff: () => undefined,
  missingStatement: () => undefined,
};

interface Choice extends Attempt {
  /** Set if the graph was needed, and has all the stated links. */
  readonly stated?: StatedLinks | undefined;
  readonly path?: PathChain;
}

function* attempt(chain: StatedChain, check: StepCheck): Work<Attempt> {
  return { chain, check, findings: check.finish(yield* passChain(chain, check)) };
}

function* onlyPath(file: FileInstances, request: PathRequest, check: StepCheck): Work<Choice> {
  if (file.tooLarge) return { check, findings: check.finish(file.tooLarge) };
  const stated = yield* checkInstances([file], request.connector.model, request.all);
  const isComplete = stated.faults.isEmpty;
  const path = yield* findPath(file, stated, request);
  if (path === undefined)
    return { check, findings: stated, stated: isComplete ? stated : undefined };
  path.addNotes();
  return { ...(yield* attempt(path, check)), stated, path };
}

/** A path replaces an earlier choice if it alone meets the requirements or is a proof. */
function* betterOf(
  earlier: Choice,
  file: FileInstances,
  request: PathRequest,
  trial: () => StepCheck,
): Work<Choice> {
  const rank = rankOf(earlier);
  if (rank === PROOF || file.tooLarge || file.lists.length === 0) return earlier;
  const stated = yield* checkInstances([file], request.connector.model);
  if (!stated.faults.isEmpty) return earlier;
  const mayBeBetter = rank === REJECTED || linksSuffice(stated, request.requirements);
  const path = mayBeBetter ? yield* findPath(file, stated, request) : undefined;
  const other = path && (yield* attempt(path, trial()));
  if (!other || rankOf(other) <= rank) return { ...earlier, stated };
  path.addNotes();
  return { ...other, stated, path };
}

const REJECTED = 0;
const VALID = 1;
const PROOF = 2;

function rankOf({ check, findings: { faults, verdict } }: Attempt): number {
  if (!faults.isEmpty || verdict === undefined) return REJECTED;
  const isBound = claimOf(verdict.model, verdict.start, verdict.end) === 'bound';
  return isBound && !check.hasGaps ? PROOF : VALID;
}

/** Whether the chain has gaps, or is rejected for one. */
function lacksLinks({ check, findings }: Attempt): boolean {
  if (findings.faults.isEmpty) return check.hasGaps;
  const [first] = findings.faults.faults(false).faults;
  return codeOf(first) === 'claim.gap';
}
