import { type NamedRun, nameOf } from '../../../model/events/named-run.js';
import type { Answer, Finding } from '../../../report/answer.js';
import { PLAIN, type Style } from '../../../report/style.js';
import { diagnosticOf } from '../../../support/input/diagnostic.js';
import { count } from '../../../support/text/count.js';
import { recoveryCode } from '../codes.js';
import { consistencyOf, crossing, presentCut } from '../cut.js';
import { type Checkpoint, type CheckpointPattern, checkpointEvent, patternOf } from '../pattern.js';
import type { ZigzagPaths } from '../zigzag.js';
import { messageText, routeText } from './message-names.js';
import { checkpointText, messageList, shortList, stateText } from './text.js';

/** Maximum number of orphans to list in text. */
const MAX_LISTED = 10;

/**
 * Reports whether a cut is consistent, where it lies, and which messages cross it. Orphans are
 * reported as errors.
 */
export function cutAnswer(source: string, named: NamedRun, through: readonly Checkpoint[]): Answer {
  const { run, names, hasUnknownMessages = false } = named;
  const { pattern, cut, crossed, verdict } = cutThrough(named, through);
  const holds = verdict !== 'inconsistent';
  const inTransit = crossed.inTransit.map((m) => nameOf(run, m));
  const faults = crossed.orphans.map((m) => orphanFault(named, pattern, m));
  const more = faults.length - MAX_LISTED;
  return {
    outcome: holds ? 'holds' : 'fails',
    text: ({ style }) => {
      const states = cut.map((state, p) => `${names[p]} at ${stateText(named, pattern, p, state)}`);
      return [
        `${(holds ? style.good : style.bad)(verdict)}: ${shortList(states)}\n`,
        ...faults.slice(0, MAX_LISTED).map((it) => `  ${it.message}\n`),
        more > 0 ? `  … and ${count(more, 'more orphan')}, which --json lists\n` : '',
        inTransit.length === 0
          ? ''
          : `  in transit: ${messageList(named, pattern, crossed.inTransit)}\n`,
        hasUnknownMessages && holds ? `  ${unknownTransitText(inTransit)}\n` : '',
      ].join('');
    },
    data: {
      consistency: verdict,
      orphans: crossed.orphans.map((m) => nameOf(run, m)),
      inTransit,
      ...(hasUnknownMessages && { hasUnknownMessages }),
    },
    findings: holds
      ? [{ source, verdict, conclusion: `the cut is ${verdict}` }]
      : faults.map((diagnostic) => ({ source: diagnostic.at?.source ?? source, diagnostic })),
  };
}

/** The cut through these checkpoints and the current state of every other process. */
export function cutThrough({ run, hasUnknownMessages }: NamedRun, through: readonly Checkpoint[]) {
  const pattern = patternOf(run);
  // Without logged messages, state number x of a process is its checkpoint x.
  const cut = [...presentCut(pattern)];
  for (const it of through) cut[it.process] = it.checkpoint;
  const crossed = crossing(pattern, cut);
  const shown = consistencyOf(crossed);
  const verdict = hasUnknownMessages && shown === 'strongly consistent' ? 'consistent' : shown;
  return { pattern, cut, crossed, verdict };
}

function unknownTransitText(known: readonly string[]): string {
  const messages = known.length === 0 ? 'messages' : 'other messages';
  return `${messages} in transit are unknown, because the log may not show every message`;
}

function orphanFault(named: NamedRun, pattern: CheckpointPattern, m: number) {
  const { run, names, placeOf } = named;
  const { from, to } = run.messages[m]!;
  const why = `${names[to]} has received it, but ${names[from]} has not sent it`;
  const at = placeOf?.({ process: to, index: pattern.receivedAt[m]! });
  return diagnosticOf(
    recoveryCode('recovery.orphan'),
    at,
    `${messageText(named, pattern, m)} is an orphan: ${why}`,
  );
}

/** Reports the zigzag paths found, and what they imply for the checkpoints at their ends. */
export function zigzagAnswer(source: string, named: NamedRun, found: ZigzagPaths): Answer {
  const paths = found.paths.map((path) => path.map((m) => nameOf(named.run, m)));
  const lines = (): string => {
    const pattern = patternOf(named.run);
    return found.paths.map((path) => `  ${pathText(named, pattern, path)}\n`).join('');
  };
  const rest = found.complete ? '' : '  …\n';
  return {
    outcome: paths.length === 0 ? 'holds' : 'fails',
    text: ({ style }) => `${zigzagText(named, found, style)}\n${lines()}${rest}`,
    data: { paths, complete: found.complete },
    findings: [zigzagFinding(source, named, found)],
  };
}

function pathText(named: NamedRun, pattern: CheckpointPattern, path: readonly number[]): string {
  return named.loggedAs
    ? path.map((m) => routeText(named, pattern, m)).join(', then ')
    : path.map((m) => nameOf(named.run, m)).join(' ');
}

/** Describes how many paths there are, and what that implies. */
function zigzagText(named: NamedRun, found: ZigzagPaths, style: Style): string {
  const { from, to, paths, complete } = found;
  const isCycle = from.process === to.process && from.checkpoint === to.checkpoint;
  const [start, end] = [from, to].map((it) => checkpointText(named, it));
  const noun = isCycle ? 'zigzag cycle' : 'zigzag path';
  const between = isCycle ? `through ${start}` : `from ${start} to ${end}`;
  if (paths.length === 0)
    return (
      `${style.good(`no ${noun}`)} ${between}` +
      `${isCycle ? ', so it is useful: some consistent cut contains it' : ''}`
    );
  const number = `${complete ? '' : 'more than '}${count(paths.length, noun)}`;
  const meaning = isCycle
    ? 'it is useless: no consistent cut contains it'
    : 'no consistent cut contains both';
  return `${style.bad(number)} ${between}, so ${meaning}`;
}

/** A zigzag path is reported as an error, because no consistent cut contains both its endpoints. */
function zigzagFinding(source: string, named: NamedRun, found: ZigzagPaths): Finding {
  const words = zigzagText(named, found, PLAIN);
  if (found.paths.length === 0) return { source, verdict: 'no zigzag path', conclusion: words };
  const event = checkpointEvent(named.run, found.from);
  const at = event && named.placeOf?.(event);
  return {
    source: at?.source ?? source,
    diagnostic: diagnosticOf(recoveryCode('recovery.zigzag'), at, words),
  };
}
