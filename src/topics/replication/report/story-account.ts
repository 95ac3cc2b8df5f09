import { plural } from '../../../support/text/count.js';
import { list } from '../../../support/text/list.js';
import { type Names, processName } from '../../../support/text/names.js';
import { shortValue } from '../protocol/command.js';
import type { PaxosEvent } from '../protocol/reaction.js';
import type { Story, StoryOutcome } from '../story/story.js';
import type { Account } from './phases/phase-picture.js';
import { brokenRuleText, ranges, violationText } from './text.js';

/**
 * The title and caption of a story's figure, which say what happens. A story is a scripted
 * Multi-Paxos scenario. If its servers break a rule, the caption names the rule, and gives none of
 * the reasons that hold only for correct servers.
 */
export function storyAccount(story: Story, found: StoryOutcome, names: Names): Account {
  const events = found.events.flatMap((it) => (it.kind === 'action' ? it.transition.events : []));
  const violationNotInTitle = story.title === undefined ? undefined : found.violation;
  const ending = violationNotInTitle
    ? [`This violates ${violationText(violationNotInTitle, names)}.`]
    : [];
  const rule = brokenRuleText(story.cluster);
  const isBroken = rule !== undefined;
  const opening = [...(isBroken ? [rule] : []), ...downWords(story, names), ...knownWords(story)];
  const sentences = sentencesOf(events, { names, isBroken });
  return {
    title: story.title ?? titleOf(events, found, { names, isBroken }),
    caption: [...opening, ...sentences, ...ending].join(' ') || undefined,
    names,
    violation: found.violation,
    isBroken,
  };
}

function downWords({ start }: Story, names: Names): readonly string[] {
  const down = start.filter(({ isUp }) => !isUp).map(({ id }) => processName(names, id));
  if (down.length === 0) return [];
  return [`${list(down)} ${plural(down.length, 'is', 'are')} down at the start.`];
}

/** The slots that every server knows from the start, which no message mentions. */
function knownWords({ start }: Story): readonly string[] {
  const known = start.map(({ chosen }) => new Set(chosen.map(({ slot }) => slot)));
  const slots = [...known[0]!].filter((slot) => known.every((it) => it.has(slot)));
  if (slots.length === 0) return [];
  return [`All servers already know ${slotsWords(slots)}.`];
}

type Proposal = Extract<PaxosEvent, { readonly kind: 'propose' }>;

interface Wording {
  readonly names: Names;
  readonly isBroken: boolean;
}

function titleOf(
  events: readonly PaxosEvent[],
  { violation }: StoryOutcome,
  { names, isBroken }: Wording,
): string {
  if (violation) return `Multi-Paxos violates ${violationText(violation, names)}`;
  if (isBroken) return 'Multi-Paxos with a broken rule: no violation so far';
  if (events.some((it) => it.kind === 'propose' && it.why.kind === 'reported'))
    return 'Multi-Paxos: a new leader keeps a value that may have been chosen';
  const slots = new Set(events.flatMap((it) => (it.kind === 'chosen' ? it.slot : [])));
  if (slots.size === 0) return 'Multi-Paxos: no value is chosen';
  const values = plural(slots.size, 'a value is', 'values are');
  return `Multi-Paxos: ${values} chosen for ${slotsWords([...slots])}`;
}

/** Maximum number of sentences about the events, and of proposals in a sentence. */
const [MAX_SENTENCES, MAX_PROPOSALS] = [5, 3];

/** One sentence for each crash, and for each series of proposals that have the same reason. */
function sentencesOf(events: readonly PaxosEvent[], wording: Wording): readonly string[] {
  const { names } = wording;
  const parts: (string | Proposal[])[] = [];
  for (const event of events) {
    const last = parts.at(-1);
    if (event.kind === 'crash') parts.push(`${processName(names, event.server)} crashes.`);
    if (event.kind === 'recover') parts.push(`${processName(names, event.server)} recovers.`);
    if (event.kind !== 'propose') continue;
    if (Array.isArray(last) && isSameSeries(last[0]!, event)) last.push(event);
    else parts.push([event]);
  }
  const all = parts
    .slice(-MAX_SENTENCES)
    .map((part, i, shown) =>
      Array.isArray(part) ? proposalSentence(part, shown[i - 1], wording) : part,
    );
  return parts.length > all.length ? ['…', ...all] : all;
}

function isSameSeries(a: Proposal, b: Proposal): boolean {
  return a.server === b.server && a.ballot === b.ballot && a.why.kind === b.why.kind;
}

function proposalSentence(
  proposals: readonly Proposal[],
  before: string | Proposal[] | undefined,
  { names, isBroken }: Wording,
): string {
  const { server, ballot, why } = proposals[0]!;
  const { length } = proposals;
  const slots = slotsWords(proposals.map(({ slot }) => slot));
  if (why.kind === 'gap')
    return (
      `${processName(names, server)} fills ${slots} ` +
      `with ${plural(length, 'a no-op', 'no-ops')}.`
    );
  const each = proposals.map(({ slot, value }) => `${shortValue(value)} for slot ${slot}`);
  const values = length > MAX_PROPOSALS ? `for ${slots}` : list(each);
  const goesOn =
    Array.isArray(before) && before[0]!.server === server && before[0]!.ballot === ballot;
  const start = goesOn
    ? 'It then proposes'
    : `In ballot ${ballot}, ${processName(names, server)} proposes`;
  if (why.kind === 'command') return `${start} the client ${plural(length, 'command')} ${values}.`;
  const proposal = `${start} the reported ${plural(length, 'value')} ${values}`;
  if (isBroken) return `${proposal}.`;
  const reason = `${plural(length, 'it was', 'they were')} accepted and may already be chosen`;
  return `${proposal}, because ${reason}.`;
}

function slotsWords(slots: readonly number[]): string {
  return `${plural(slots.length, 'slot')} ${ranges(slots.toSorted((a, b) => a - b))}`;
}
