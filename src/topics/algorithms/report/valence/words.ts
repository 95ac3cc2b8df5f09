import type { Execution } from '../../../../kernel/model/execution.js';
import { compareOmissions } from '../../../../model/notation/notation.js';
import { executionTitle } from '../../../../similarity/link/execution-summary.js';
import { count } from '../../../../support/text/count.js';
import { list, processNames } from '../../../../support/text/list.js';
import { type Names, processName, valueName } from '../../../../support/text/names.js';
import { nameOfProperty } from '../../algorithm/property.js';
import { isBivalent, type RoundConfiguration } from '../../analyses/valence/graph.js';
import type { Valences } from '../../analyses/valence/valence.js';

/*
 * Phrases for the report and figure of `valence`. A configuration's valence is the set of values
 * that correct processes can still decide. `adversary` is a longest path of bivalent
 * configurations, and `along` has the configurations of the execution that the user gave, if any.
 */

/** For example, "0-valent". With more than two possible values, "bivalent" lists its values. */
export function valenceText(
  { valence }: RoundConfiguration,
  { model }: Valences,
  names: Names,
): string {
  const values = valence.map((it) => valueName(names, it));
  if (valence.length < 2) return valence.length === 0 ? 'no decision' : `${values[0]}-valent`;
  return (model.values ?? 2) > 2 ? `bivalent (${values.join(', ')})` : 'bivalent';
}

export function roundName(round: number): string {
  return round === 0 ? 'inputs' : `round ${round}`;
}

/** What leads to a configuration: its inputs, or the failures in its last round. */
export function stepWords(
  { execution, round }: RoundConfiguration,
  names: Names,
): readonly string[] {
  const { inputs, crashes, omissions = [] } = execution;
  if (round === 0) return [inputs.join('')];
  const running = [...inputs.keys()].filter((p) => crashes.every((it) => it.process !== p));
  const crashing = crashes
    .filter((it) => it.round === round)
    .toSorted((a, b) => a.process - b.process)
    .map(({ process, reaches }) => {
      const name = processName(names, process);
      const reached = running.filter((p) => reaches.includes(p));
      if (reached.length === 0) return `${name} crashes before sending`;
      if (reached.length === running.length) return `${name} crashes after sending`;
      return `${name} crashes, reaching only ${processNames(reached, names)}`;
    });
  const omitting = omissions
    .filter((it) => it.round === round && (it.kind !== 'network' || it.peers.length > 0))
    .toSorted(compareOmissions)
    .map(({ process, kind, peers }) => {
      const name = processName(names, process);
      const others = processNames(peers, names);
      if (peers.length === 0) return `${name} becomes faulty`;
      if (kind === 'send') return `${name} fails to send to ${others}`;
      if (kind !== 'network') return `${name} fails to receive from ${others}`;
      return peers.length === 1
        ? `${name}'s message to ${others} is lost`
        : `${name}'s messages to ${others} are lost`;
    });
  return crashing.length + omitting.length === 0 ? ['no failure'] : [...crashing, ...omitting];
}

/** The violation that the valences reveal, if any. A bivalent final configuration is one. */
export function violationShown({
  model,
  proof,
  along,
  adversary,
}: Valences): { readonly property: string; readonly execution: Execution } | undefined {
  if (proof) {
    const { violation, execution } = proof.counterexample;
    return { property: nameOfProperty(violation), execution };
  }
  const last = (along ?? adversary)[model.rounds];
  return last && isBivalent(last)
    ? { property: 'agreement', execution: last.execution }
    : undefined;
}

/** The first word of the report, and the rest of its first line. */
export function summaryOf(
  valences: Valences,
  names: Names,
): {
  readonly verdict: 'refuted' | 'bivalent' | 'univalent';
  readonly words: string;
} {
  const { algorithm, model, along, adversary } = valences;
  const shown = violationShown(valences);
  if (shown) {
    const words =
      `${algorithm} violates ${shown.property} ` + `in ${executionTitle(shown.execution, names)}`;
    return { verdict: 'refuted', words };
  }
  const path = along?.filter(isBivalent) ?? adversary;
  const rounds =
    path.length === 1 ? 'only initially' : `through round ${path.length - 1} of ${model.rounds}`;
  if (along) {
    const subject = `${algorithm} in ${executionTitle(along.at(-1)!.execution, names)}`;
    return path.length === 0
      ? { verdict: 'univalent', words: `${subject} is never bivalent` }
      : { verdict: 'bivalent', words: `${subject} is bivalent ${rounds}` };
  }
  if (path.length === 0)
    return { verdict: 'univalent', words: `${algorithm} has no bivalent initial configuration` };
  const starts = count(valences.bivalentInputs.length, 'bivalent input');
  const then =
    path.length === 1
      ? 'but no bivalent configuration after round 1'
      : `and can stay bivalent ${rounds}`;
  return { verdict: 'bivalent', words: `${algorithm} has ${starts}, ${then}` };
}

/** Step 3 of the proof: why the witness's view forces a disagreement. */
export function witnessText({ proof }: Valences, names: Names): string | undefined {
  if (!proof?.similar) return undefined;
  const { similar, counterexample } = proof;
  const { witness, decisions } = similar;
  const value = valueName(names, decisions[witness]!.value);
  const changed = counterexample.decisions.flatMap((it, p) =>
    it && it.value !== decisions[p]?.value
      ? [`${processName(names, p)} decides ${valueName(names, it.value)}`]
      : [],
  );
  return (
    `${processName(names, witness)} cannot distinguish the last two executions, ` +
    `so it decides ${value} in both. In the second, ${list(changed)}.`
  );
}
