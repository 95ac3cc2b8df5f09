import type { OmissionKind } from '../../kernel/model/model.js';
import { fates } from '../../model/events/fates.js';
import type { Event, Message, Run } from '../../model/events/run.js';
import { isFault, OMISSION_KINDS, OMISSION_SIGNS } from '../../model/failures/omissions.js';
import { FORGERY_SIGN } from '../../model/notation/forgery-notation.js';
import { groupBy } from '../../support/collections/groups.js';
import { count } from '../../support/text/count.js';
import { list } from '../../support/text/list.js';
import { DEFAULT_NAMES, type Names, processName, valueName } from '../../support/text/names.js';
import type { Diagram } from './diagram.js';

/** More processes than this are counted, not listed. */
const MAX_LISTED = 6;

interface DescriptionOptions {
  readonly isSigned?: boolean | undefined;
  readonly names?: Names | undefined;
  /** The number of messages, if the run was built without some of them. */
  readonly messageCount?: number | undefined;
}

/** Describes a run in words, for readers who cannot see the diagram. */
export function describe(
  run: Run,
  {
    isSigned = false,
    names = DEFAULT_NAMES,
    messageCount = run.messages.length,
  }: DescriptionOptions = {},
): string {
  const lost = lostByCrash(run);
  const events = run.events.flatMap((log, process) =>
    log.flatMap((event) => eventSentence(process, event, lost.get(process) ?? [], names)),
  );
  const isQuiet = run.events.flat().every((event) => event.kind !== 'crash');
  return [
    `${count(run.events.length, 'process')}, ${count(messageCount, 'message')}.`,
    ...valueSentence(run, names),
    ...(isQuiet && !run.byzantine ? ['No process crashes.'] : []),
    ...events,
    ...omissionSentences(run, names),
    ...byzantineSentences(run, isSigned, names),
  ].join(' ');
}

function processText(all: readonly number[], names: Names = DEFAULT_NAMES): string {
  return all.length > MAX_LISTED
    ? `${all.length} others`
    : list(all.map((p) => processName(names, p)));
}

/** Events hold their values as text, in which a single digit is one of the model's values. */
export function eventValueName(names: Names, value: string): string {
  return valueName(names, /^\d$/.test(value) ? Number(value) : value);
}

function valueSentence(run: Run, names: Names): readonly string[] {
  const values = run.events
    .map((log) => log.find((event) => event.kind === 'init'))
    .flatMap((event) => (event === undefined ? [] : [eventValueName(names, event.value)]));
  return values.length === 0
    ? []
    : [`Inputs, starting with ${processName(names, 0)}: ${values.join(', ')}.`];
}

/** `lost` lists the receivers of the messages that are lost because the process crashes. */
function eventSentence(
  process: number,
  event: Event,
  lost: readonly number[],
  names: Names,
): readonly string[] {
  if (event.kind === 'decide')
    return [`${processName(names, process)} decides ${eventValueName(names, event.value)}.`];
  if (event.kind !== 'crash') return [];
  const round = event.round === undefined ? '' : ` in round ${event.round}`;
  return [`${processName(names, process)} crashes${round}${lossText(lost, names)}.`];
}

function lossText(lost: readonly number[], names: Names): string {
  if (lost.length === 0) return '';
  return lost.length > MAX_LISTED
    ? `, and ${lost.length} of its messages are lost`
    : `, and its message to ${processText(lost, names)} is lost`;
}

/** For each sender, the receivers that miss a message due to its crash and have not crashed. */
function lostByCrash(run: Run): ReadonlyMap<number, readonly number[]> {
  const lost = new Map<number, number[]>();
  for (const [message, fate] of fates(run).entries()) {
    const { from, to, omitted, tampered } = run.messages[message]!;
    if (fate === 'lost' && !omitted && !tampered) lost.set(from, [...(lost.get(from) ?? []), to]);
  }
  return lost;
}

/** One sentence per omission, and one per faulty process that omits no messages. */
function omissionSentences({ messages, omitters = [] }: Run, names: Names): readonly string[] {
  const omissions = groupBy(
    messages.flatMap(omissionOf),
    (it) => `${it.round} ${it.kind} ${it.process}`,
  );
  const faulty = new Set(omitters.map(({ process }) => process));
  for (const [first] of omissions.values()) faulty.delete(first!.process);
  return [
    ...[...omissions.values()].map((it) => omissionSentence(it, names)),
    ...[...faulty].map((p) => `${processName(names, p)} is faulty, but omits no messages.`),
  ];
}

function byzantineSentences(
  { messages, byzantine = [] }: Run,
  isSigned: boolean,
  names: Names,
): readonly string[] {
  const groups = groupBy(
    messages.filter((it) => it.tampered),
    (it) => `${it.round} ${it.from} ${it.tampered}`,
  );
  return [
    ...byzantine.map((p) => `${processName(names, p)} is Byzantine.`),
    ...[...groups.values()].map((group) => {
      const { from, round, tampered } = group[0]!;
      const verb = tampered === 'withheld' ? 'withholds' : isSigned ? 'deviates in' : 'forges';
      const peers = processText(
        group.map(({ to }) => to),
        names,
      );
      return `${processName(names, from)} ${verb} its round-${round} message to ${peers}.`;
    }),
  ];
}

/** A lost message, from the perspective of the process that omits it. */
interface Omission {
  readonly process: number;
  readonly peer: number;
  readonly kind: NonNullable<Message['omitted']>;
  readonly round: number | undefined;
}

function omissionOf({ from, to, omitted: kind, round }: Message): readonly Omission[] {
  if (kind === undefined) return [];
  const [process, peer] = kind === 'receive' ? [to, from] : [from, to];
  return [{ process, peer, kind, round }];
}

/** Describes the messages that one process omits in one round. */
function omissionSentence(omissions: readonly Omission[], names: Names): string {
  const { process, kind, round } = omissions[0]!;
  const peers = processText(
    omissions.map(({ peer }) => peer),
    names,
  );
  const name = processName(names, process);
  if (!isFault(kind)) return `${name}’s round-${round} message to ${peers} is lost.`;
  const direction = kind === 'send' ? 'to' : 'from';
  return `${name} ${omissionText([kind])} ${direction} ${peers} in round ${round}.`;
}

/** `omits to send and to receive`, or `correct` if there are no omissions. */
export function omissionText(kinds: readonly OmissionKind[]): string {
  return kinds.length === 0
    ? 'correct'
    : `omits ${kinds.map((kind) => `to ${kind}`).join(' and ')}`;
}

/** Legend entries for the symbols that follow process names in the diagrams. */
export function omissionLegend(diagrams: readonly Diagram[]): readonly string[] {
  const kinds = new Set(
    diagrams.flatMap(({ rows }) => rows.flatMap((row) => row.omits?.kinds ?? [])),
  );
  const omitting = OMISSION_KINDS.filter((kind) => kinds.has(kind)).map(
    (kind) => `${OMISSION_SIGNS[kind]} ${omissionText([kind])}`,
  );
  const hasByzantine = diagrams.some(({ rows }) => rows.some((row) => row.isByzantine));
  return hasByzantine ? [...omitting, `${FORGERY_SIGN} Byzantine`] : omitting;
}
