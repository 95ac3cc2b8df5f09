import { codeOf } from '../faults/faults.js';
import { type FaultyDraft, replacing } from '../fix/draft.js';
import type { FaultCause } from './cause.js';
import { collidingCrashesCause } from './colliding-crashes.js';
import { removingCrash, type WrittenCrash, writtenCrashes } from './written-crashes.js';

/** An execution has two crashes of one process. The later one can go, or both can be merged. */
export function secondCrashCause(draft: FaultyDraft): FaultCause | undefined {
  const { fault, terms, failing, at } = draft;
  const isCrashedTwice = codeOf(fault) === 'execution.crashed-twice';
  const lacksInstance = fault.kind === 'unreadable' && fault.lacksInstance;
  if (!isCrashedTwice && !lacksInstance) return undefined;

  // A statement without an instance is reported at its start.
  const suspects = isCrashedTwice
    ? [terms[failing]!]
    : terms.filter(({ body }) => body.line === at.line);
  const [pair] = suspects.flatMap((term) => repeatedCrashes(writtenCrashes(term)));
  if (pair === undefined) {
    return isCrashedTwice ? collidingCrashesCause(draft) : undefined;
  }

  const [one, other] = pair;
  if (one.round.text === other.round.text) return mergedCrashes(one, other);
  const difference = Number(one.round.text) - Number(other.round.text);
  if (Number.isNaN(difference)) return undefined;
  const earlier = difference < 0 ? one : other;
  const later = difference < 0 ? other : one;
  const hint =
    `a process crashes only once, and ${earlier.span.typed} already loses all its later ` +
    `messages, so remove "${later.span.typed}"`;
  return { hint, edits: [removingCrash(later)] };
}

function repeatedCrashes(
  crashes: readonly WrittenCrash[],
): readonly (readonly [WrittenCrash, WrittenCrash])[] {
  return crashes.flatMap((crash) => {
    const first = crashes.find(({ process }) => process.text === crash.process.text)!;
    return first === crash ? [] : [[first, crash] as const];
  });
}

/** Two crashes in one round become one with both lists, if the lists mean the same. */
function mergedCrashes(one: WrittenCrash, other: WrittenCrash): FaultCause | undefined {
  if (one.sign?.text !== other.sign?.text) return undefined;
  const listed = [one, other].flatMap((crash) => crash.listed.split(/, */)).filter(Boolean);
  const head = one.span.typed.slice(0, one.span.typed.length - one.listed.length);
  const merged = head + [...new Set(listed)].join(',');
  return {
    hint: `a process crashes only once, so merge the two crashes into "${merged}"`,
    edits: [replacing(one.span, merged), removingCrash(other)],
  };
}
