import { PLAIN, type Style } from '../../../report/style.js';
import { addToGroup } from '../../../support/collections/groups.js';
import { count, plural } from '../../../support/text/count.js';
import { visible } from '../../../support/text/escape.js';
import { list } from '../../../support/text/list.js';
import { DEFAULT_NAMES } from '../../../support/text/names.js';
import { executedSlotsOf, type Machine, shortValue } from '../protocol/command.js';
import type { Server } from '../protocol/server.js';
import { outcomesOf } from '../story/outcomes.js';
import { recordStory } from '../story/record-story.js';
import type { Story, StoryOutcome } from '../story/story.js';
import { type SlotTextOptions, tableText } from './figures/slot-text.js';
import { narrative } from './narrative.js';
import { type MessagesChoice, smallPicture } from './picture.js';
import { slotTables } from './slot-grid.js';
import { storyHistory, storyName } from './story-slots.js';
import { stepTexts } from './story-steps.js';
import { brokenRuleText, ranges, SAFETY_WORDS, violationText } from './text.js';

/*
 * The report of `replicate story`. A story is a scripted Multi-Paxos scenario. `found` is what
 * happened when it was played.
 */

/**
 * Narrates a story between its initial and final slot tables, with a diagram if it is small.
 * `steps` shows every step, and `outcomes` lists the values that can still be chosen initially.
 */
export function storyText(
  story: Story,
  found: StoryOutcome,
  { steps, outcomes, style, messages }: StoryStyle,
): string {
  const words = steps ? stepByStep(story, found, style) : narrative(story, found);
  const title = story.title === undefined ? '' : `${visible(story.title)}\n\n`;
  const rule = brokenRuleText(story.cluster);
  const isBroken = rule !== undefined;
  const account = { title: storyName(story), violation: found.violation, isBroken };
  const picture = smallPicture(recordStory(story, found).recording(), account, { messages });
  return (
    `${title}${rule ? `${rule}\n\n` : ''}Before:\n${slotTable(story.start, style)}` +
    `${outcomes ? outcomeText(story.start) : ''}\n${words}\n` +
    `After:\n${slotTable(found.servers, style)}${machineText(found)}\n` +
    `${verdict(found, style)}${picture}`
  );
}

interface StoryStyle extends MessagesChoice {
  readonly steps: boolean;
  readonly outcomes: boolean;
  readonly style: Style;
}

function outcomeText(servers: readonly Server[]): string {
  const lines = outcomesOf(servers).map(({ slot, values }) => {
    const words = values === 'any' ? 'any value' : list(values.map(shortValue), 'or');
    return `    slot ${slot}: ${values.length === 1 ? 'only ' : ''}${words}\n`;
  });
  return `  Values that can still be chosen:\n${lines.join('')}    later slots: any value\n`;
}

function stepByStep(story: Story, { events }: StoryOutcome, style: Style): string {
  const texts = stepTexts(story, events, DEFAULT_NAMES);
  let servers = story.start;
  let table = slotTable(servers, style);
  const lines = events.map((event, i) => {
    const before = table;
    if (event.kind === 'action' && event.transition.servers !== servers) {
      servers = event.transition.servers;
      table = slotTable(servers, style);
    }
    return `${i + 1}. ${texts[i]}\n${table === before ? '' : table}`;
  });
  return lines.join('');
}

function verdict({ violation, underway }: StoryOutcome, style: Style): string {
  if (violation !== undefined)
    return `${style.bad('violated')}: ${violationText(violation, DEFAULT_NAMES)}.\n`;
  const messages = `${count(underway.length, 'message')} ${plural(underway.length, 'is', 'are')}`;
  const rest = underway.length === 0 ? '' : ` ${messages} still in transit.`;
  return `${style.good('safe')} so far: ${SAFETY_WORDS}.${rest}\n`;
}

/** The state machine of each server. */
function machineText({ servers }: StoryOutcome): string {
  const groups = new Map<string, number[]>();
  for (const { id, machine } of servers) {
    const state = Object.entries(machine.store).map(([key, value]) => `${key}=${value}`);
    const words =
      `${executedText(machine)}; ` +
      `${state.length === 0 ? 'state is empty' : `state: ${state.join(' ')}`}`;
    addToGroup(groups, words, id);
  }
  return [...groups]
    .map(([words, ids]) => `  ${list(ids.map((id) => `p${id}`))}: ${words}\n`)
    .join('');
}

/** Counts the executed slots, and lists them if they were not executed in order. */
function executedText(machine: Machine): string {
  const slots = executedSlotsOf(machine);
  const total = `${count(slots.length, 'slot')} executed`;
  if (machine.executedSlots === undefined) return total;
  return `${total} (${plural(slots.length, 'slot')} ${ranges(slots)})`;
}

/** A story and its outcome as JSON data. */
export function storyData({ title, cluster, start: before }: Story, found: StoryOutcome): object {
  const { events, servers, underway, violation } = found;
  const happened = events.map((event) =>
    event.kind === 'loss'
      ? { step: event.step, lost: event.message }
      : {
          step: event.step,
          action: event.action,
          happened: event.transition.events,
          sent: event.transition.sent,
        },
  );
  const after = servers.map(({ id, machine, chosen }) => ({
    server: id,
    executed: machine.executed,
    ...(machine.executedSlots && { executedSlots: machine.executedSlots }),
    store: machine.store,
    answers: machine.answers,
    log: chosen.map(({ slot, value }) => ({ slot, value: shortValue(value) })),
  }));
  const verdict = violation === undefined ? 'safe' : 'violated';
  return { title, broken: cluster.broken, verdict, violation, before, happened, after, underway };
}

/** Maximum number of slots shown, counting back from the last. */
const MAX_SLOTS = 40;

/** A table of what each server knows about each slot. Slots executed by all share a column. */
export function slotTable(servers: readonly Server[], style: Style = PLAIN): string {
  const all = slotTables(
    storyHistory({ title: undefined, start: servers }, [], undefined, DEFAULT_NAMES),
    [0],
    MAX_SLOTS,
  );
  return tableText(all, all.tables[0]!, { paint: slotColours(style) });
}

/** The terminal colours for cells. */
export function slotColours(style: Style): SlotTextOptions['paint'] {
  const { faint, warning, hint, good, bad } = style;
  const styles = {
    unknown: faint,
    omitted: faint,
    accepted: warning,
    chosen: hint,
    executed: good,
  };
  return (text, { kind, mark }) => (mark === 'broken' ? bad : styles[kind])(text);
}
