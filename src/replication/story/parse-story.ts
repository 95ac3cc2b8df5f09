import type { Code } from '../../input/codes.js';
import { type Diagnostic, diagnosticOf, type Invalid, refused } from '../../input/diagnostic.js';
import { documentReader } from '../../input/document.js';
import type { Located } from '../../input/located.js';
import type { Path } from '../../kernel/model/model.js';
import { grouped } from '../../words/grouped.js';
import { quote } from '../../words/quote.js';
import { range } from '../../words/range.js';
import { type Ballot, type Cluster, ownerOf } from '../protocol/cluster.js';
import {
  type Command,
  EMPTY_MACHINE,
  execute,
  formatValue,
  type Machine,
  parseValue,
  type SlotValue,
  shortValue,
} from '../protocol/command.js';
import type { BreakableRule } from '../protocol/rule.js';
import { atSlot, newServer, type Server } from '../protocol/server.js';
import { MOST_EVENTS } from './play-story.js';
import { type ImpossibleStart, possibleStart } from './possible-start.js';
import type { ImpossibleStep, MessageFilter, Story, StoryStep } from './story.js';
import { replicationSchema } from './story-schema.js';

export type StoryResult =
  | {
      readonly kind: 'story';
      readonly story: Story;
      readonly impossible: (it: ImpossibleStep) => Diagnostic;
    }
  | Invalid;

interface StateData {
  readonly server: number;
  readonly knows?: readonly string[];
  readonly promised?: number;
  readonly accepted?: readonly {
    readonly slot: number;
    readonly ballot: number;
    readonly value: string;
  }[];
  readonly waiting?: readonly string[];
  readonly down?: boolean;
}

interface StoryData {
  readonly title?: string;
  readonly servers: number;
  readonly leaders?: number;
  readonly fill?: Cluster['fill'];
  readonly slots?: number;
  readonly break?: BreakableRule;
  readonly chosen?: Readonly<Record<string, string>>;
  readonly state?: readonly StateData[];
  readonly steps: readonly StepData[];
}

type StepData = { readonly [key: string]: number | string | MessageFilter };

const readDocument = documentReader('replication', replicationSchema);

/** Reads a story from all the bytes of a JSON document. */
export function parseStory(bytes: Uint8Array): StoryResult {
  const json = readDocument(bytes);
  if (json.kind === 'invalid') return json;
  try {
    return new StoryReader(json).read();
  } catch (error) {
    if (error instanceof Refused) return refused(error.diagnostic);
    throw error;
  }
}

/** Ends the reading. It never leaves this file. */
class Refused extends Error {
  constructor(readonly diagnostic: Diagnostic) {
    super(diagnostic.message);
  }
}

class StoryReader {
  readonly #data: StoryData;
  /** What each request does, by its short name. */
  readonly #requests = new Map<string, string>();

  constructor(readonly json: Located) {
    this.#data = json.value as StoryData;
  }

  read(): StoryResult {
    const {
      title,
      servers,
      leaders = servers,
      fill = 'no-op',
      slots,
      break: broken,
      steps,
    } = this.#data;
    if (leaders > servers)
      this.#fail('story.server-range', ['leaders'], `there are only ${servers} servers`);
    const cluster: Cluster = { servers, leaders, slots, fill, broken };
    const start = this.#start(cluster);
    const read = steps.map((it, i) => this.#event(it, i));
    const isRequested = (value: SlotValue): boolean =>
      value === 'no-op' || this.#requests.has(shortValue(value));
    const story: Story = {
      title,
      cluster,
      start,
      steps: read,
      get events() {
        return read;
      },
      isRequested,
    };
    return { kind: 'story', story, impossible: (it) => this.#impossible(it) };
  }

  #fail(code: Code, path: Path, message: string, hint?: string): never {
    throw new Refused(diagnosticOf(code, this.json.at(path), message, hint));
  }

  #start(cluster: Cluster): readonly Server[] {
    const chosen = this.#chosen();
    const states = this.#states();
    const servers = Array.from({ length: cluster.servers }, (_, id) =>
      this.#server(id, states.get(id), chosen),
    );
    const stated = new Set(
      this.#data.state?.flatMap((it) => (it.promised === undefined ? [] : [it.server])),
    );
    const start = possibleStart({ servers, chosen, stated, leaders: cluster.leaders });
    if (!('code' in start)) return start;
    return this.#fail(start.code, this.#placeOf(start.at), start.message, start.hint);
  }

  /** The chosen values. For a range of slots, the requests of the client count on. */
  #chosen(): Server['chosen'] {
    const places = new Map<number, string>();
    const all = Object.entries(this.#data.chosen ?? {}).flatMap(([key, text]) => {
      const path = ['chosen', key];
      const value = this.#value(text, path);
      return this.#slotsIn(key, path).map((slot, i) => {
        const other = places.get(slot);
        if (other !== undefined)
          this.#fail('story.slot-range', path, `slot ${slot} is listed under "${other}", too`);
        places.set(slot, key);
        return { slot, value: i === 0 ? value : this.#value(later(value, i), path) };
      });
    });
    return all.sort((a, b) => a.slot - b.slot);
  }

  #slotsIn(range: string, path: Path): readonly number[] {
    const [from = 0, to = from] = range.split('-').map(Number);
    if (to < from) this.#fail('story.slot-range', path, `there are no slots from ${from} to ${to}`);
    return Array.from({ length: to - from + 1 }, (_, i) => from + i);
  }

  #placeOf(at: ImpossibleStart['at']): Path {
    if (at.part === 'chosen') return ['chosen', this.#keyOf(at.slot)];
    return at.part === 'vote'
      ? this.#voteAt(at.server, at.slot)
      : ['state', this.#stateOf(at.server), 'promised'];
  }

  /** The slot or range of slots under which a chosen value is listed. */
  #keyOf(slot: number): string {
    const keys = Object.keys(this.#data.chosen ?? {});
    return keys.find((key) => this.#slotsIn(key, []).includes(slot)) ?? String(slot);
  }

  #stateOf(id: number): number {
    return this.#data.state?.findIndex(({ server }) => server === id) ?? 0;
  }

  /** The index of the state of each server in the file. */
  #states(): ReadonlyMap<number, number> {
    const places = new Map<number, number>();
    for (const [i, { server }] of (this.#data.state ?? []).entries()) {
      this.#judgeServer(server, ['state', i, 'server']);
      if (places.has(server))
        this.#fail(
          'story.server-twice',
          ['state', i, 'server'],
          `the state of p${server} is given twice`,
        );
      places.set(server, i);
    }
    return places;
  }

  #server(id: number, place: number | undefined, chosen: Server['chosen']): Server {
    const state = place === undefined ? undefined : this.#data.state?.[place];
    if (state === undefined || place === undefined)
      return { ...newServer(id), chosen, machine: executed(chosen) };
    const votes = this.#votes(state, place);
    const known = state.knows === undefined ? chosen : this.#known(state.knows, place, chosen);
    const last = Math.max(0, ...votes.map(({ ballot }) => ballot));
    const { promised = last, down = false } = state;
    if (promised < last) {
      const message = `p${id} has accepted with ballot ${last}, but has promised only ${promised}`;
      this.#fail(
        'story.vote-promise',
        ['state', place, 'promised'],
        message,
        'who accepts promises as much',
      );
    }
    const waiting = (state.waiting ?? []).map((text, i) =>
      this.#command(text, ['state', place, 'waiting', i]),
    );
    return {
      ...newServer(id, waiting),
      isUp: !down,
      promised,
      votes,
      chosen: known,
      machine: executed(known),
    };
  }

  #votes({ server, accepted = [] }: StateData, place: number): Server['votes'] {
    const votes = accepted.map(({ slot, ballot, value }, i) => {
      const path = ['state', place, 'accepted', i];
      if (accepted.findIndex((it) => it.slot === slot) < i) {
        const message = `p${server} has two values for slot ${slot}`;
        this.#fail(
          'story.vote-twice',
          [...path, 'slot'],
          message,
          'an acceptor keeps the last value that it has accepted',
        );
      }
      return { slot, ballot, value: this.#value(value, [...path, 'value']) };
    });
    return votes.sort((a, b) => a.slot - b.slot);
  }

  #known(knows: readonly string[], place: number, chosen: Server['chosen']): Server['chosen'] {
    const slots = knows.flatMap((range, i) => {
      const path = ['state', place, 'knows', i];
      const all = this.#slotsIn(range, path);
      const missing = all.find((slot) => atSlot(chosen, slot) === undefined);
      if (missing !== undefined)
        this.#fail(
          'story.slot-unknown',
          path,
          `nothing is chosen for slot ${missing}`,
          'list it under "chosen"',
        );
      return all;
    });
    return chosen.filter(({ slot }) => slots.includes(slot));
  }

  #voteAt(id: number, slot: number): Path {
    const place = this.#stateOf(id);
    const votes = this.#data.state?.[place]?.accepted;
    return ['state', place, 'accepted', votes?.findIndex((it) => it.slot === slot) ?? 0];
  }

  #event(data: StepData, i: number): StoryStep {
    const kinds = Object.keys(data).filter((key) => key !== 'to' && key !== 'ballot');
    const [kind = ''] = kinds;
    const path = ['steps', i];
    const isWhole = (kind === 'request') === 'to' in data;
    if (kinds.length !== 1 || !isWhole || (kind !== 'campaign' && 'ballot' in data))
      this.#fail(
        'story.step',
        path,
        'a step is one thing; a request has a server that it goes "to", and only "campaign" may ' +
          'have a "ballot"',
      );
    const what = data[kind] ?? 0;
    if (typeof what === 'object') this.#judgeMatch(what, [...path, kind]);
    if (kind === 'deliver' || kind === 'lose')
      return { kind, which: what as MessageFilter | 'all' };
    if (kind === 'duplicate') return { kind, which: what as MessageFilter };
    const server = Number(kind === 'request' ? data['to'] : what);
    this.#judgeServer(server, [...path, kind === 'request' ? 'to' : kind]);
    if (kind === 'request')
      return { kind, server, command: this.#command(String(what), [...path, kind]) };
    if (kind === 'campaign' && 'ballot' in data)
      return { kind, server, ballot: this.#ownBallot(server, Number(data['ballot']), path) };
    return { kind: kind as 'campaign', server };
  }

  #ownBallot(server: number, ballot: Ballot, path: Path): Ballot {
    const { servers, leaders = servers } = this.#data;
    const owner = ownerOf(ballot, leaders);
    if (owner === server) return ballot;
    const own = [1, 1 + leaders, 1 + 2 * leaders].map((it) => it + server).join(', ');
    return this.#fail(
      'story.ballot-choice',
      [...path, 'ballot'],
      `ballot ${ballot} belongs to p${owner}; those of p${server} are ${own} …`,
    );
  }

  #judgeMatch({ from = 0, to = 0 }: MessageFilter, path: Path): void {
    this.#judgeServer(from, [...path, 'from']);
    this.#judgeServer(to, [...path, 'to']);
  }

  #judgeServer(server: number, path: Path): void {
    const { servers } = this.#data;
    if (server >= servers)
      this.#fail(
        'story.server-range',
        path,
        `there is no p${server}: ${range('server', 0, servers - 1)}`,
      );
  }

  #command(text: string, path: Path): Command {
    const value = this.#value(text, path);
    if (value === 'no-op') this.#fail('story.value', path, 'no client asks for a no-op');
    return value;
  }

  #value(text: string, path: Path): SlotValue {
    const value = parseValue(text);
    if (value === undefined) {
      const hint = '"a1 x=5" is request 1 of client a: put 5 to x; "a2 x+=1" adds, "a3 x?" gets';
      this.#fail('story.value', path, `${quote(text)} is neither a command nor "no-op"`, hint);
    }
    if (value === 'no-op') return value;
    const known = this.#requests.get(shortValue(value));
    if (known !== undefined && known !== formatValue(value))
      this.#fail(
        'story.request-twice',
        path,
        `request ${shortValue(value)} asks for something else here than elsewhere: ${quote(known)}`,
      );
    this.#requests.set(shortValue(value), formatValue(value));
    return value;
  }

  #impossible({ step: event, reason }: ImpossibleStep): Diagnostic {
    return { at: this.json.at(['steps', event]), ...IMPOSSIBLE[reason] };
  }
}

const IMPOSSIBLE = {
  'no-message': { code: 'story.no-message', message: 'no message that is underway is meant' },
  'is-down': { code: 'story.is-down', message: 'the server is down: it can only recover' },
  'is-up': { code: 'story.is-up', message: 'the server is up: it has nothing to recover from' },
  'no-leader': { code: 'story.no-leader', message: 'the server may not lead' },
  'low-ballot': {
    code: 'story.ballot-choice',
    message: 'the server has already promised this ballot or a higher one',
  },
  'too-many-events': {
    code: 'story.too-large',
    message: `with this step the story has more than ${grouped(MOST_EVENTS)} events`,
    hint: 'take fewer servers, or fewer slots without a chosen value',
  },
} as const satisfies Record<
  ImpossibleStep['reason'],
  { readonly code: Code; readonly message: string; readonly hint?: string }
>;

/** The value with a later request of the same client. */
function later(value: SlotValue, by: number): string {
  return formatValue(value === 'no-op' ? value : { ...value, request: value.request + by });
}

/** The state machine after all slots that can be executed. */
function executed(chosen: Server['chosen']): Machine {
  const next = (machine: Machine): Machine => {
    const found = atSlot(chosen, machine.executed + 1);
    return found === undefined ? machine : next(execute(machine, found.slot, found.value));
  };
  return next(EMPTY_MACHINE);
}
