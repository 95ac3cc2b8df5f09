import { hasRounds } from '../../model/axis-kind.js';
import type { Arrow, Diagram, Emphasis, Mark } from '../../model/diagram.js';
import type { Role } from '../figure.js';

/*
 * Decides what a diagram shows and what stands out in it, before anything has a position. The
 * legend asks the same questions, so that it explains exactly the symbols that are drawn.
 */

/** Omits what goes without saying. If something stands out, the other messages fade. */
export function drawnPart(diagram: Diagram): Diagram {
  const drawn = {
    ...diagram,
    arrows: drawnArrows(diagram),
    marks: diagram.marks.filter((mark) => !isImplicit(mark)),
  };

  // A sparse diagram has already left out the messages that would distract.
  if (diagram.isSparse || !hasFocus(drawn)) {
    return drawn;
  }
  return { ...drawn, arrows: drawn.arrows.map((arrow) => fadedIfOrdinary(arrow, diagram)) };
}

/** Omits the messages of a round whose receivers have crashed. */
function drawnArrows({ arrows, violation }: Diagram): readonly Arrow[] {
  const isToCrashed = ({ fate, to }: Arrow): boolean => fate === 'unseen' && to.side === 'end';
  // A counterexample without arrows would suggest that the algorithm sends nothing.
  if (violation && arrows.every(isToCrashed)) {
    return arrows;
  }
  return arrows.filter((arrow) => !isToCrashed(arrow));
}

/** Whether a mark needs no symbol, because every running process computes at the end of a round. */
export function isImplicit({ kind, at }: Mark): boolean {
  return kind === 'compute' && at.side === 'end';
}

/** Whether a diagram has a change or a forgery that the reader should see first. */
function hasFocus(diagram: Diagram): boolean {
  const { arrows, violation, isCell } = diagram;
  const hasForgery = violation !== undefined && arrows.some(({ tampered }) => tampered);
  return hasForgery || arrows.some(showsChange) || (!isCell && hasHalo(diagram));
}

/** Fades a message, unless it is highlighted or shows what a Byzantine process says. */
function fadedIfOrdinary(arrow: Arrow, { rows, violation }: Diagram): Arrow {
  const quotesByzantine = violation && arrow.label && rows[arrow.from.row]?.isByzantine;
  const isOrdinary = arrow.emphasis === 'plain' && !arrow.tampered && !quotesByzantine;
  return isOrdinary ? { ...arrow, emphasis: 'muted' } : arrow;
}

/** Whether a message differs from the other execution's, or is the first to tell of a change. */
export function showsChange({ changed, tells = false }: Arrow): boolean {
  return changed || tells;
}

/** Whether a crash, an input or a process's omissions are marked as changed. */
export function hasHalo({ rows, marks, labels }: Diagram): boolean {
  const hasChangedCrash = marks.some((mark) => mark.changed);
  const hasChangedInput = rows.some((row) => row.changed && row.value !== undefined);
  const hasChangedOmissions = labels && rows.some((row) => row.omits?.changed);
  return hasChangedCrash || hasChangedInput || hasChangedOmissions;
}

/** Whether a mark shares its column with a wrong decision, which is drawn in a frame. */
export function isInFramedColumn({ violation, marks }: Diagram, { at }: Mark): boolean {
  const isFramedHere = (other: Mark) => other.isWrong && other.at.column === at.column;
  return violation !== undefined && marks.some(isFramedHere);
}

/** Whether the rounds have so many messages that they would hide the lost ones. */
export function isCrowded(diagram: Diagram): boolean {
  const { rows, arrows, isSparse, hasRanges = false } = diagram;
  if (isSparse || !hasRounds(diagram)) {
    return false;
  }
  return hasRanges || (rows.length > 7 && arrows.length > 3 * rows.length);
}

/** Returns the role of a message's line, which selects its colour and its dashes. */
export function roleOf({ fate, control, tampered }: Arrow): Role {
  if (fate !== 'received') {
    return fate;
  }
  if (tampered) {
    return 'forged';
  }
  return control ? 'control' : 'message';
}

/** Returns the emphasis of a message's line. A message that nobody sees is never highlighted. */
export function shownEmphasis(arrow: Arrow): Emphasis {
  if (showsChange(arrow) || arrow.tampered === 'withheld') {
    return 'changed';
  }
  return arrow.fate === 'unseen' ? 'plain' : arrow.emphasis;
}
