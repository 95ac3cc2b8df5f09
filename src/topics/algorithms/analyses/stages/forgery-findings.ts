/*
 * What an exhaustive search with Byzantine failures reports besides its result. Its menus list the
 * messages that could be forged in each round. `engine/search/forgeries/repertoire.ts` defines own,
 * whole and damaged messages, and mixtures.
 */

import { briefExecution } from '../../../../model/notation/notation.js';
import { diagnose } from '../../algorithm/diagnose.js';
import type { ThrownFault } from '../../algorithm/fault.js';
import { termText } from '../../algorithm/messages/texts.js';
import { nameOfProperty } from '../../algorithm/property.js';
import { shrink } from '../../engine/counterexample/shrink.js';
import { simplestFault } from '../../engine/counterexample/simplest-fault.js';
import type { Menus } from '../../engine/search/forgeries/menus.js';
import { scopeOfSearch } from '../../engine/search/forgeries/scope.js';
import type { MergedStage, StageFindings, StageResult } from './stage.js';
import type { StageSubject } from './subject.js';

/** Maximum number of executions for shrinking an example. */
const SHRINK_LIMIT = 200;

/** @param menus those of each round of a search that has passed */
export function forgeryFindings(
  { simulator }: StageSubject,
  menus: readonly Menus[],
  { leftOut, forgeries }: MergedStage,
): StageFindings {
  const scope = scopeOfSearch(simulator, menus);
  const example = leftOut && (simplestFault(simulator, leftOut, SHRINK_LIMIT) as ThrownFault);
  // A damaged message that its language cannot have is no message at all.
  const isDamaged = forgeries?.isDamaged || forgeries?.batch?.kind === 'damaged';
  const unbuildable = isDamaged ? undefined : menus.find((it) => it.unbuildable)?.unbuildable;
  const sampledEdits = menus.reduce((sum, it) => sum + (it.sample?.tried.size ?? 0), 0);
  return {
    forgeries: { ...scope, ...(example && { leftOut: example }) },
    menus: costsOf(menus, forgeries?.maxGrowth === 1 ? menus : []),
    ...(unbuildable && { unbuildable: termText(unbuildable) }),
    sampledEdits,
  };
}

/**
 * Tells the policy whether a search with other messages is worthwhile. `exceedOwn` is true if, in
 * some round, every process has fewer own messages than there are whole ones. `leastGrowth` is the
 * least factor above 1 by which mixtures would multiply the inboxes of a round in `mixable`.
 */
export function costsOf(
  rounds: readonly Menus[],
  mixable: readonly Menus[],
): NonNullable<StageFindings['menus']> {
  const exceedsOwn = (menus: Menus) => menus.own().every((it) => it.length < menus.whole().length);
  const growths = mixable.map((it) => it.growth());
  return {
    exceedOwn: rounds.some(exceedsOwn),
    leastGrowth: Math.min(...growths.filter((it) => it > 1)),
  };
}

/**
 * Describes a violation or fault in a clause, which a conditional proof quotes to show why it needs
 * its assumption.
 */
export function exampleOf(
  { simulator, problem }: StageSubject,
  result: StageResult,
): StageFindings {
  if (result.kind === 'faulty')
    return { example: diagnose(simplestFault(simulator, result.fault, SHRINK_LIMIT)).message };
  if (result.kind !== 'violated') return {};
  const { counterexample } = shrink(simulator, problem, result.counterexample, SHRINK_LIMIT);
  const { violation, execution } = counterexample;
  return { example: `it violates ${nameOfProperty(violation)} in ${briefExecution(execution)}` };
}
