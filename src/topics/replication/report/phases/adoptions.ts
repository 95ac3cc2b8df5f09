import { addToGroup } from '../../../../support/collections/groups.js';
import type { ReportedProposal } from '../../trace/event.js';
import { shortName } from '../../trace/trace-of.js';
import type { MergedPhases, MergedStep } from './merge-phases.js';

/** A leader proposes a value for `slot` in the step `to`, because the step `from` reported it. */
export interface Adoption {
  readonly slot: number;
  readonly from: MergedStep;
  readonly to: MergedStep;
}

/**
 * Finds where leaders learn accepted values. If several promises report the proposed value, the
 * source is the first one with the highest ballot. A leader's own report comes first.
 */
export function adoptionsIn({ steps, senders }: MergedPhases): readonly Adoption[] {
  return steps.flatMap((to) => {
    if (to.kind !== 'accept') return [];
    const own = steps.filter(
      (it) => it.kind === 'prepare' && it.server === to.server && it.ballot === to.ballot,
    );
    const reports = new Map<string, { from: MergedStep; ballot: string }[]>();
    for (const from of new Set([...own, ...to.received.map((it) => senders.get(it)!)]))
      for (const vote of reportsOf(from))
        addToGroup(reports, keyOf(vote), { from, ballot: `${vote.ballot}` });
    return to.events.flatMap((it) => {
      if (it.event !== 'propose') return [];
      const [highest] = (reports.get(keyOf(it)) ?? []).toSorted((a, b) =>
        b.ballot.localeCompare(a.ballot, 'en', { numeric: true }),
      );
      return highest ? { slot: it.slot, from: highest.from, to } : [];
    });
  });
}

/** The accepted values that a step's promises report, one for each slot. */
export function reportsOf({ events }: MergedStep): readonly ReportedProposal[] {
  const all = events.flatMap((it) => (it.event === 'promise' ? (it.accepted ?? []) : []));
  return [...new Map(all.map((it) => [it.slot, it])).values()];
}

function keyOf({ slot, value }: ReportedProposal): string {
  return `${slot} ${shortName(value)}`;
}
