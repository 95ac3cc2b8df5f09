import { type Viewport, viewportOf } from '../../../draw/model/viewport.js';
import { describeTable } from '../../../draw/table/describe-table.js';
import { asDetour, type Detour } from '../../../draw/table/detour.js';
import {
  type ChainTable,
  type DetourCaptions,
  type TableRow,
  tableWords,
  withoutStep,
} from '../../../draw/table/table.js';
import type { Excerpt } from '../../../similarity/chain/excerpt.js';
import type { DetourMessage } from '../../../similarity/generate/detour.js';
import { compare } from '../../../similarity/link/comparison.js';
import { itemAt } from '../../../support/collections/item-at.js';
import { DEFAULT_NAMES, processName } from '../../../support/text/names.js';
import type { Work } from '../../../support/work.js';
import { brokenLink, relationTo } from '../chain-links.js';
import { hasBlanks, hides } from '../hidden-parts.js';
import { isWordless } from '../wordless.js';
import { columnsOf, excerptTable } from './excerpt-table.js';
import type { PlannedStep, TableOptions } from './planned-row.js';
import { questionTable } from './question-table.js';
import { tableRow } from './table-row.js';

/** A longer row keeps only its ends. */
const MAX_ROW_FRAMES = 4;

/** A larger model is shown only in part, unless students draw in it. */
const MAX_SHOWN = { processes: 6, rounds: 4 };
const PARTLY_SHOWN = { processes: 4, rounds: 2 };

/**
 * Checks the links of a detour, and returns the executions that its figure shows, named by letters.
 * @param whole all its executions, of which the first half leads to the receiver's silence
 * @throws Error if it is no detour, which would be a bug in its generator
 */
export function detourFrames(whole: Excerpt): Excerpt {
  const { steps } = whole;
  const last = itemAt(steps, -1);
  const ends = { ...whole, steps: [itemAt(steps, 0), { ...last, witness: undefined }] };
  if (brokenLink(whole) !== undefined || brokenLink(ends) === undefined) {
    throw new Error('a detour must have valid links, and ends without a witness');
  }

  const half = steps.length / 2;
  const afterGap = (index: number) =>
    ({ ...itemAt(steps, index), witness: undefined, gap: 'connected' }) as const;
  const shown =
    half <= MAX_ROW_FRAMES
      ? steps
      : [itemAt(steps, 0), afterGap(half - 1), itemAt(steps, half), afterGap(-1)];

  const lettered = shown.map((step, i) => ({
    ...step,
    name: String.fromCharCode('A'.charCodeAt(0) + i),
    isLabel: true,
  }));
  return { model: whole.model, steps: lettered };
}

/** Builds the figure of a detour from its frames, a question about it, or that question's key. */
export function* detourTable(
  frames: Excerpt,
  message: DetourMessage,
  options: TableOptions,
): Work<Detour> {
  const words = detourWords(frames, message, options);
  const ends = endsOf(frames);
  const table = hasBlanks(options)
    ? yield* questionTable(frames, options, { isOneRow: true })
    : plainTable(frames, message, options);

  const captions = shownCaptions(words, options);
  const showsClaim = captions.noLink !== undefined && options.caption === undefined;
  const notes = [...(isWordless(options) ? [] : signNotes(frames, options)), ...table.notes];
  // The formats that cannot put the ends next to each other say this in a remark.
  const reason = captions.noLink === undefined ? '' : ` (${captions.noLink})`;
  const remark = tableWords(`${ends.first} ≁ ${ends.last}${reason}`);
  const row = { ...itemAt(table.rows, 0), remark };
  const framed = {
    ...table,
    rows: [row],
    title: captions.noLink === undefined ? `${ends.first} ≈ ${ends.last}` : words.claim,
    claim: showsClaim ? words.claim : undefined,
    notes,
  };

  const inRows = { ...framed, rows: rowsForText(row, captions) };
  const description = describeTable(inRows);
  return { ...asDetour(framed, captions), description, inText: () => inRows };
}

function plainTable(frames: Excerpt, message: DetourMessage, options: TableOptions): ChainTable {
  const steps = frames.steps.map(
    ({ execution, index, name }, i): PlannedStep => ({
      execution,
      index,
      name,
      relation: i > 0 ? relationTo(frames, i) : undefined,
    }),
  );
  const viewport = options.blank ? undefined : detourViewport(frames, message, options);
  const columns = viewport ? undefined : columnsOf(frames);
  const row = tableRow({ role: 'step', steps, viewport, columns }, frames.model, options);
  return excerptTable(frames, { title: '', steps, rows: [row] }, options);
}

/** Keeps the sender, the receiver, the witnesses and the last two rounds of a large model. */
function detourViewport(
  { model, steps }: Excerpt,
  { sender, receiver }: DetourMessage,
  { highlight }: TableOptions,
): Viewport {
  const { n, rounds } = model;
  const zoom = {
    processes: n > MAX_SHOWN.processes ? PARTLY_SHOWN.processes : n,
    rounds: rounds > MAX_SHOWN.rounds ? PARTLY_SHOWN.rounds : rounds,
    centre: rounds,
    pinned: [],
  };
  const ends = compare(model, itemAt(steps, 0).execution, itemAt(steps, -1).execution);
  const witnesses = steps.flatMap(({ witness }) => witness ?? []);
  return viewportOf(ends, zoom, { highlight, processes: [sender, receiver, ...witnesses] });
}

/** The names of a detour's first and last execution. */
interface DetourEnds {
  readonly first: string;
  readonly last: string;
}

function endsOf({ steps }: Excerpt): DetourEnds {
  return { first: itemAt(steps, 0).name ?? '', last: itemAt(steps, -1).name ?? '' };
}

type DetourWords = Required<DetourCaptions> & { readonly claim: string };

function detourWords(
  frames: Excerpt,
  { sender, receiver, round }: DetourMessage,
  { names = DEFAULT_NAMES }: TableOptions,
): DetourWords {
  const { model } = frames;
  const { first, last } = endsOf(frames);
  const from = processName(names, sender);
  const to = processName(names, receiver);
  return {
    claim: `Losing a message in round ${round} takes a second crash`,
    goal: `Goal: ${first} ≈ ${last} (n=${model.n}, f=${model.f})`,
    out: `1. silence ${to} in round ${model.rounds}`,
    turn: `2. lose ${from}→${to}`,
    turnReason: `${to} cannot tell anyone`,
    back: `3. restore ${to}`,
    noLink: `no link: ${to} notices, and tells everyone in round ${model.rounds}`,
    onSlides: { noLink: `no link: with full information, ${to} tells everyone` },
  };
}

/** Leaves out what the steps do if that gives a blank away, and why they work in any question. */
function shownCaptions(words: DetourWords, options: TableOptions): DetourCaptions {
  if (isWordless(options) || hides(options, 'steps') || hides(options, 'descriptions')) {
    return {};
  }
  const { out, turn, back } = words;
  return hides(options, 'reasons') ? { out, turn, back } : words;
}

/** Explains the signs between the frames. A question defines its witnesses itself. */
function signNotes(frames: Excerpt, options: TableOptions): readonly string[] {
  const { first, last } = endsOf(frames);
  const decision = options.decisions === false ? '' : ', so both decide the same value';
  const hasGaps = frames.steps.some(({ gap }) => gap !== undefined);
  return [
    hasBlanks(options)
      ? `the sign ≁ says that ${first} and ${last} have no witness`
      : `the process at a ∼ is correct and has the same view on both sides${decision}`,
    ...(hasGaps ? ['each ≈ is a chain of links'] : []),
  ];
}

/** Splits a detour into a row for each of its three steps. The last one keeps the remark. */
function rowsForText(
  row: TableRow,
  { out, turn, turnReason, back }: DetourCaptions,
): readonly TableRow[] {
  const { cells, remark } = row;
  const half = cells.length / 2;
  const part = (from: number, to: number, label: string | undefined): TableRow => ({
    ...row,
    role: 'segment',
    label: label === undefined ? undefined : tableWords(label),
    remark: undefined,
    cells: [withoutStep(itemAt(cells, from)), ...cells.slice(from + 1, to + 1)],
  });

  return [
    part(0, half - 1, out),
    part(half - 1, half, turnReason ? `${turn} (${turnReason})` : turn),
    { ...part(half, cells.length - 1, back), remark },
  ];
}
