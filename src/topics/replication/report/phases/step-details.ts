import { sortedDistinct } from '../../../../support/collections/numbers.js';
import { count, plural } from '../../../../support/text/count.js';
import type { PrepareEvent, TraceValue } from '../../trace/event.js';
import { shortName } from '../../trace/trace-of.js';
import type { StepDetail } from '../figures/phase-diagram.js';
import { slotRanges } from '../text.js';
import { reportsOf } from './adoptions.js';
import type { MergedStep } from './merge-phases.js';

/*
 * The text in the boxes of a Multi-Paxos phase diagram. A box shows one step: all that a server
 * does in one phase of one ballot, for any number of slots.
 */

/** Which slots of a step matter. */
export interface SlotFocus {
  /** The slots in which a leader adopts the value that the step reports or proposes. */
  readonly adopted: ReadonlySet<number>;
  /** The slot in which safety is violated. */
  readonly violated: number | undefined;
  /** Whether the whole diagram is about slot 1, so that no line needs to name it. */
  readonly isSingle: boolean;
}

/** The lines in a step's box. Slots that matter are listed, and the others are summarised. */
export function stepDetails(step: MergedStep, focus: SlotFocus): readonly StepDetail[] {
  const { kind, events } = step;
  if (kind === 'promise' || kind === 'prepare') {
    const reports = reportsOf(step).map((it) => ({ ...it, suffix: ` @${it.ballot}` }));
    const own = entryLines(reports, focus, MAX_LINES);
    if (kind === 'promise') return own;
    const asked = askedLines(events.filter((it) => it.event === 'prepare'));
    return [...asked, ...(own.length > 0 ? [{ text: 'has accepted:' }] : []), ...own];
  }
  const executed = events.flatMap((it) => (it.event === 'execute' ? it.slot : []));
  const shown = { accept: 'propose', accepted: 'accept' }[kind as string] ?? 'chosen';
  const entries = events.flatMap((it) => ('value' in it && it.event === shown ? it : []));
  return [
    ...entryLines(entries, focus, kind === 'accept' ? MAX_LINES : 1),
    ...(executed.length === 0 || focus.isSingle
      ? []
      : [{ text: `executes ${slotsText(executed)}` }]),
  ];
}

/** Maximum number of slots that a box lists one by one, and of ranges in a line. */
const [MAX_LINES, MAX_RANGES] = [3, 2];

/** Maximum number of characters in a value. */
const LONGEST_VALUE = 16;

interface Entry {
  readonly slot: number;
  readonly value: TraceValue;
  readonly suffix?: string;
}

/** Lists the entries that matter, and the others too if there are at most `most` in all. */
function entryLines(all: readonly Entry[], focus: SlotFocus, most: number): readonly StepDetail[] {
  const entries = [...new Map(all.map((it) => [it.slot, it])).values()];
  const listed = [
    ...entries.filter(({ slot }) => slot === focus.violated),
    ...entries.filter(({ slot }) => slot !== focus.violated && focus.adopted.has(slot)),
  ].slice(0, MAX_LINES);
  const rest = entries.filter((it) => !listed.includes(it));
  const isGap = (it: Entry): boolean => most > 1 && it.value === null && it.suffix === undefined;
  const [gaps, others] = [rest.filter(isGap), rest.filter((it) => !isGap(it))];
  const lineOf = ({ slot, value, suffix = '' }: Entry): StepDetail => ({
    text: `${focus.isSingle ? '' : `slot ${slot}: `}${valueText(value)}${suffix}`,
    isMarked: focus.adopted.has(slot),
  });
  const fits = others.length <= Math.max(1, most - listed.length);
  const summary = listed.length > 0 ? count(others.length, 'more slot') : slotsOf(others);
  const shown = [...listed, ...(fits ? others : [])].sort((a, b) => a.slot - b.slot);
  return [
    ...shown.map(lineOf),
    ...(gaps.length > 0 ? [{ text: `${slotsOf(gaps)}: no-op` }] : []),
    ...(fits ? [] : [{ text: summary }]),
  ];
}

/** The slots that a phase 1 covers, unless it covers all. */
function askedLines(prepares: readonly PrepareEvent[]): readonly StepDetail[] {
  const slots = sortedDistinct(prepares.flatMap((it) => it.slots ?? []));
  const listed = slotRanges(slots);
  const from = prepares.find((it) => it.from !== undefined)?.from;
  if (listed.length === 0 && (from ?? 1) <= 1) return [];
  const some = listed.length > MAX_RANGES + 1 ? [...listed.slice(0, MAX_RANGES), '…'] : listed;
  const all = [...some, ...(from === undefined ? [] : [`${from}+`])];
  const noun = from === undefined && slots.length === 1 ? 'slot' : 'slots';
  if (all.length <= MAX_RANGES) return [{ text: `${noun} ${all.join(', ')}` }];
  return [{ text: `${noun} ${all[0]},` }, { text: all.slice(1).join(', ') }];
}

function slotsOf(entries: readonly Entry[]): string {
  return slotsText(
    entries.map(({ slot }) => slot),
    `${plural(entries.length, 'slot')} `,
  );
}

/** A few ranges after `prefix`, or else the number of slots. */
function slotsText(slots: readonly number[], prefix = ''): string {
  const distinct = sortedDistinct(slots);
  const found = slotRanges(distinct);
  return found.length > MAX_RANGES ? count(distinct.length, 'slot') : prefix + found.join(', ');
}

function valueText(value: TraceValue): string {
  const characters = [...shortName(value)];
  const isLong = characters.length > LONGEST_VALUE;
  return isLong ? `${characters.slice(0, LONGEST_VALUE - 1).join('')}…` : characters.join('');
}
