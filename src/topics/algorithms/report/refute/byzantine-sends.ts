import type { Execution } from '../../../../kernel/model/execution.js';
import { byzantineIn, type Forgery, forgeriesIn } from '../../../../model/failures/adversary.js';
import type { SentMessage } from '../../../../model/failures/delivery.js';
import { groupBy } from '../../../../support/collections/groups.js';
import { count } from '../../../../support/text/count.js';
import { list, processRanges } from '../../../../support/text/list.js';
import { type Names, processName } from '../../../../support/text/names.js';
import { safeSnippet } from '../../algorithm/describe.js';

/** Limits on the sentences, the different messages and receiver ranges in one, and message text. */
const LIMITS = { sentences: 12, messages: 4, ranges: 4, characters: 60 };

/**
 * Says what the Byzantine processes tell whom, in one sentence per process and round in which it
 * deviates. If `sent` is known, this includes the messages that follow the algorithm, because an
 * equivocation may need only one forged message.
 */
export function describeByzantineSends(
  execution: Execution,
  sent: readonly SentMessage[] | undefined,
  names: Names,
): readonly string[] {
  const forgeries = forgeriesIn(execution)
    .filter(({ forged, peers }) => forged && peers.length > 0)
    .toSorted((a, b) => a.round - b.round || a.process - b.process);
  const byzantine = byzantineIn(execution);
  const listed = forgeries
    .slice(0, LIMITS.sentences)
    .map((forgery) => ({ forgery, texts: textsIn(forgery, sent, byzantine) }));
  const codes = [...new Set(listed.flatMap(({ forgery, texts }) => codesIn(forgery, texts)))];
  const sentences = [
    ...listed.map(({ forgery, texts }) => sentence(forgery, texts, names)),
    ...(codes.length > 0 ? [`In the execution, ${list(codes.slice(0, LIMITS.messages))}.`] : []),
  ];
  const rest = forgeries.slice(LIMITS.sentences).reduce((sum, it) => sum + it.peers.length, 0);
  if (rest === 0) return sentences;
  return [
    ...sentences,
    `${count(rest, 'more message is', 'more messages are')} forged or withheld.`,
  ];
}

/** The text of the message to each receiver, or undefined for none. */
type Texts = ReadonlyMap<number, string | undefined>;

/** Leaves out the ordinary messages between Byzantine processes. */
function textsIn(
  { process, round, peers, forged }: Forgery,
  sent: readonly SentMessage[] | undefined,
  byzantine: ReadonlySet<number>,
): Texts {
  const texts = new Map(peers.map((to) => [to, sent ? undefined : forged?.[to]]));
  for (const { to, text } of sent?.filter((it) => it.from === process && it.round === round) ?? [])
    if (texts.has(to) || !byzantine.has(to)) texts.set(to, text);
  return texts;
}

/** Explains the numbers that an algorithm shows as something else, such as a set of bits. */
function codesIn({ peers, forged }: Forgery, texts: Texts): readonly string[] {
  return peers.flatMap((to) => {
    const [code = '', text] = [forged?.[to], texts.get(to)];
    const isCode = /^\d+$/.test(code) && text !== undefined && text !== code;
    return isCode ? `${code} stands for ${content(text)}` : [];
  });
}

function sentence({ process, round }: Forgery, texts: Texts, names: Names): string {
  const receivers = [...texts.keys()].sort((a, b) => a - b);
  const groups = [...groupBy(receivers, (to) => texts.get(to))];
  const clauses = groups
    .slice(0, LIMITS.messages)
    .map(([text, group]) => `tells ${receiversText(group, names)} ${content(text)}`);
  const rest = groups.slice(LIMITS.messages).flatMap(([, group]) => group).length;
  if (rest > 0)
    clauses.push(`tells ${count(rest, 'other process', 'other processes')} something else`);
  const all = clauses.length === 2 ? clauses.join(' but ') : list(clauses);
  return `In round ${round}, ${processName(names, process)} ${all}.`;
}

function receiversText(processes: readonly number[], names: Names): string {
  const ranges = processRanges(processes, names);
  return ranges.length > LIMITS.ranges ? `${processes.length} processes` : list(ranges);
}

function content(text: string | undefined): string {
  if (text === undefined) return 'nothing';
  const shown = safeSnippet(() => text, LIMITS.characters);
  return shown.includes("'") ? `"${shown}"` : `'${shown}'`;
}
