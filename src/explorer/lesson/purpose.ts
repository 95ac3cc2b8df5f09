import type { ProofLevel } from '../../proof/levels/level.js';
import { type Names, processName } from '../../support/text/names.js';
import { positionText } from '../position.js';

/**
 * Derives a link's purpose from the levels above it: either a process is silenced to hide a later
 * link that it will notice, or it resumes sending afterwards. Undefined for other links.
 */
export function purposeOf(link: ProofLevel, names: Names): string | undefined {
  const { action } = link;
  if (!('to' in action)) return undefined;
  const eventOf = ({ action: it, last }: ProofLevel): string | undefined => {
    if (it.kind === 'input' && it.process === action.process)
      return `gets input ${last.inputs[it.process]}`;
    if (!('to' in it) || it.to !== action.process || it.round >= action.round) return undefined;
    return (
      `${it.kind === 'drop' ? 'misses' : 'regains'} ` +
      `${processName(names, it.process)}’s message`
    );
  };
  for (const level of link.path.toReversed()) {
    const noticed = level.ownLinks.filter(eventOf);
    if (noticed.length === 0) continue;
    const goal =
      action.kind === 'drop'
        ? noticed.find(({ to }) => to > link.to)
        : noticed.findLast(({ to }) => to < link.to);
    if (goal === undefined) return undefined;
    const [p, where] = [processName(names, action.process), `link ${positionText(goal.to)}`];
    return action.kind === 'drop'
      ? `${p} is being silenced to hide that it ${eventOf(goal)} in ${where}.`
      : `${p} can send again, because it was silenced only to hide ${where}.`;
  }
  return undefined;
}
