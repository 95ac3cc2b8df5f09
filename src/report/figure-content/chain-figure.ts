import { decisionPhrases } from '../../draw/model/decision.js';
import { MAX_MESSAGES } from '../../draw/model/diagram.js';
import { type Picture, type PictureCell, stagesOf } from '../../draw/model/picture.js';
import { sentBy } from '../../draw/model/silenced.js';
import type { ChainRow, ChainTable, TableCell } from '../../draw/table/chain-table.js';
import { isFailureFree } from '../../model/failures/omissions.js';
import type { Excerpt } from '../../similarity/chain/excerpt.js';
import type { ForcedDecision } from '../../similarity/chain/forced-decision.js';
import { DEFAULT_NAMES, type Names, processName } from '../../support/text/names.js';
import type { Work } from '../../support/work.js';
import { type ChainDecisions, chainDecisions, supposition } from './chain-decisions.js';
import {
  type Arrangement,
  brokenLink,
  type ChainPictureOptions,
  chainPicture,
} from './chain-picture.js';
import { rowNames } from './step-titles.js';
import { type LinkPhase, type RowShape, rowShapes, sharedPhases } from './table-rows.js';

/** The figure of an excerpt: a table if it has that shape, and otherwise a row of diagrams. */
export function* chainFigure(
  excerpt: Excerpt,
  arrangement: Arrangement,
  options: ChainPictureOptions,
): Work<ChainTable | Picture> {
  const strip = yield* chainPicture(excerpt, arrangement, options);
  const { model, steps, isSketch } = excerpt;
  const mayBeTable = model.rounds === 1 && steps.length > 2 && !isSketch && !options.blank;
  // A table marks a witness's whole line, but one that decides at once may have different views.
  const shapes = mayBeTable && model.problem?.deadline?.[0] !== 0 && rowShapes(excerpt);
  if (!shapes || brokenLink(excerpt) !== undefined) return strip;
  const isPartial = options.messages === 'silenced' || model.n * (model.n - 1) > MAX_MESSAGES;
  const complete =
    isPartial && messagesOf(options) === 'silenced'
      ? yield* chainPicture(excerpt, arrangement, { ...options, messages: 'all', isComplete: true })
      : strip;
  return { ...tableOf(complete, shapes, excerpt, options), strip };
}

/** A highlighted view consists of the messages from all senders. */
function messagesOf({ messages, highlight }: ChainPictureOptions): 'all' | 'silenced' {
  return messages ?? (highlight === undefined ? 'silenced' : 'all');
}

const HEADINGS: Readonly<Record<LinkPhase, string>> = {
  lose: 'messages lost',
  input: 'new input',
  restore: 'messages restored',
};

const OTHER_MESSAGES = 'a row shows the messages of one sender, and no others are lost';

/** An execution that two rows share has other arrows in each, so it could be taken for two. */
const SAME = 'repeated from above';
const REPEATED = { solution: SAME, shown: SAME, isContradiction: false };

function tableOf(
  { title, description, cells, notes }: Picture,
  shapes: readonly RowShape[],
  excerpt: Excerpt,
  options: ChainPictureOptions,
): Omit<ChainTable, 'strip'> {
  const { names = DEFAULT_NAMES, blankIndices } = options;
  const messages = messagesOf(options);
  const decided = chainDecisions(excerpt, options);
  const titles = rowNames(excerpt);
  const isBlank = (at: number): boolean => blankIndices?.has(excerpt.steps[at]!.index) ?? false;
  const rows = stagesOf(cells).map((stage, row): ChainRow => {
    const shape = shapes[row]!;
    const { start, column, sender, change } = shape;
    const visible = stage.flatMap((_, i) =>
      isBlank(start + i) ? [] : excerpt.steps[start + i]!.execution,
    );
    // If every failure is blank, then one sender's arrows would say who fails.
    const isSenderKnown = !visible.every(isFailureFree);
    const own = stage.map((cell, i): TableCell => {
      const at = start + i;
      const { index } = excerpt.steps[at]!;
      // The headings and the marks say what has changed, so a number is enough as a title.
      const reduced = (it: PictureCell, senders: readonly number[]): PictureCell => ({
        ...it,
        name: titles[at] === undefined ? String(index) : it.name,
        diagram:
          messages === 'all' ? it.diagram : { ...sentBy(it.diagram, senders), hasOneSender: true },
      });
      const isNeeded = i === stage.length - 1 || isTurningPoint(decided, at);
      const subject = { title: titles[at], index, isBlank: isBlank(at) };
      const outcome = isNeeded ? outcomeOf(decided.decisions[at], subject) : undefined;
      return {
        ...reduced(cell, isSenderKnown ? [sender] : []),
        solution: cell.solution && reduced(cell.solution, [sender]),
        outcome: i === 0 && row > 0 ? REPEATED : outcome,
      };
    });
    const solution = rowLabel(shape, messages, names);
    const neutral =
      isSenderKnown || messages === 'all'
        ? rowLabel({ sender, change: undefined }, messages, names)
        : 'No messages are drawn';
    const shown = visible.length === stage.length ? solution : neutral;
    return { label: { solution, shown }, column, cells: own, newInput: change?.at };
  });
  const headings = sharedPhases(shapes).map(({ phase, from, to }) => ({
    from,
    to,
    solution: HEADINGS[phase],
    shown: blankIndices ? '' : HEADINGS[phase],
  }));
  return {
    kind: 'chain-table',
    title,
    description,
    lead: decided.caption && supposition(excerpt.model),
    headings,
    rows,
    caption: decided.caption && decided.argument,
    notes: [...notes, ...(messages === 'all' ? [] : [OTHER_MESSAGES])],
  };
}

/** Whether validity first forces a decision at this position, or first contradicts one. */
function isTurningPoint({ decisions, contradiction }: ChainDecisions, at: number): boolean {
  return decisions[at - 1] === undefined || at === contradiction?.[1];
}

function outcomeOf(
  decision: ForcedDecision<string> | undefined,
  {
    title,
    index,
    isBlank,
  }: { readonly title: string | undefined; readonly index: bigint; readonly isBlank: boolean },
): TableCell['outcome'] {
  if (decision === undefined) return undefined;
  // A label that has several words may be a sentence, and not a name.
  const subject = title === undefined ? [`execution ${index}`] : title.includes(' ') ? [] : [title];
  const solution = [...subject, ...decisionPhrases(decision)].join(' ');
  return {
    solution,
    shown: isBlank ? '' : solution,
    isContradiction: decision.required !== undefined,
  };
}

function rowLabel(
  { sender, change }: Pick<RowShape, 'sender' | 'change'>,
  messages: 'all' | 'silenced',
  names: Names,
): string {
  const whose = `${processName(names, sender)}’s`;
  if (change === undefined) return messages === 'all' ? '' : `Only ${whose} messages are drawn`;
  const task = `Change ${processName(names, change.process)}’s input`;
  if (messages === 'all') return task;
  return `${task} (only ${change.process === sender ? 'its' : whose} messages are drawn)`;
}
