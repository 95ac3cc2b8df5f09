import type { Random } from '../../../support/random.js';
import { shortValue } from '../../replication/protocol/command.js';
import type { Vote } from '../../replication/protocol/message.js';
import { newServer } from '../../replication/protocol/server.js';
import { react } from '../../replication/protocol/step.js';
import { answersOf, type Exercise, type MakeExercise, sizeFor } from '../exercise.js';
import type { SheetTexts } from '../texts/en.js';

/*
 * Exercises on Multi-Paxos with five servers. Each shows a table of what a quorum has accepted: the
 * new leader λ, and the servers q and r. The `legacy` generators reproduce edition 1 of the
 * worksheets, which may already have been handed out.
 */

/** For each slot, the ballots in which λ, q and r accepted a value, or 0 if they accepted none. */
type Ballots = readonly (readonly number[])[];

/** Asks what λ proposes in each slot. The replies include a gap and a slot with two values. */
export const proposals: MakeExercise = ({ random, difficulty, texts }) => {
  const others = randomBallots(random, sizeFor(difficulty, [1, 3, 6]));
  const slots = random.shuffled([contestedSlot(random), ...others]);
  const last = slots.findLastIndex((it) => it.some(Boolean));
  return proposalsFor(slots.toSpliced(random.below(last + 1), 0, [0, 0, 0]), texts);
};

/** The edition 1 version, in which a gap was rare. */
export const legacyProposals: MakeExercise = ({ random, difficulty, texts }) =>
  proposalsFor(randomBallots(random, sizeFor(difficulty, [3, 5, 8])), texts);

function proposalsFor(ballots: Ballots, texts: SheetTexts): Exercise {
  const slots = ballots.length;
  const reports = [0, 1, 2].map((server) =>
    ballots.flatMap((row, i) => votesIn(i + 1, [row[server]!])),
  );
  const cluster = { servers: 5, leaders: 5, slots, fill: 'no-op', broken: undefined } as const;
  const [own, ...others] = reports;
  const start = { ...newServer(0), votes: own!, used: 9, promised: 9 };
  let leader = react(cluster, start, { kind: 'campaign', server: 0 });
  const { promised: ballot } = leader.server;
  const proposed = others.flatMap((votes, i) => {
    const message = { from: i + 1, to: 0, kind: 'promise', ballot, votes } as const;
    leader = react(cluster, leader.server, { kind: 'deliver', message });
    return leader.events.flatMap((event) => (event.kind === 'propose' ? [event] : []));
  });
  const { title, task, question } = texts.proposals;
  const questions = ballots.map((_, i) => {
    const value = proposed.find(({ slot }) => slot === i + 1)?.value;
    return {
      text: question(i + 1),
      choices: [...[1, 2, 3].map((it) => valueName(i + 1, it)), 'no-op', 'nothing'],
      answers: [value === undefined ? 'nothing' : shortValue(value)],
    };
  });
  return { given: ballots.join(';'), title, task, table: tableOf(ballots, texts), questions };
}

/** A slot's ballots, and the ballot whose value the question is about (undefined for any value). */
interface AskedSlot {
  readonly row: readonly number[];
  readonly ballot: number | undefined;
}

/** Asks whether values may already have been chosen. At least one may, and one cannot. */
export const mayBeChosen: MakeExercise = ({ random, difficulty, texts }) => {
  const both = [Math.min, Math.max].map((extreme) => {
    const row = contestedSlot(random);
    return { row, ballot: extreme(...row.filter(Boolean)) };
  });
  const others = randomSlots(random, sizeFor(difficulty, [0, 2, 4]));
  return chosenIn(random.shuffled([...both, ...others]), texts);
};

/** The edition 1 version, in which every answer could be yes. */
export const legacyChosen: MakeExercise = ({ random, difficulty, texts }) =>
  chosenIn(randomSlots(random, sizeFor(difficulty, [2, 4, 6])), texts);

function randomSlots(random: Random, slots: number): readonly AskedSlot[] {
  return randomBallots(random, slots).map((row) => ({
    row,
    ballot: random.pick(row.filter(Boolean)),
  }));
}

/** A leader with a higher ballot proposes another value only if nothing was chosen before. */
function chosenIn(slots: readonly AskedSlot[], texts: SheetTexts): Exercise {
  const { title, task, question, reason } = texts.chosen;
  const questions = slots.map(({ row, ballot }, i) => ({
    text: question(i + 1, ballot === undefined ? undefined : valueName(i + 1, ballot)),
    choices: ['yes', 'no'],
    answers: [ballot === Math.max(...row) ? 'yes' : 'no'],
  }));
  const rows = slots.map((it) => it.row);
  return {
    given: slots.map(({ row, ballot = 0 }) => [...row, ballot]).join(';'),
    title,
    task,
    table: tableOf(rows, texts),
    questions,
    answer: `${answersOf(questions, texts)} ${reason}`,
  };
}

function randomBallots(random: Random, slots: number): Ballots {
  const servers = [0, 1, 2].map(() => Array.from({ length: slots }, () => random.below(4)));
  return Array.from({ length: slots }, (_, i) => servers.map((it) => it[i]!));
}

/** A slot for which two different values are reported. */
function contestedSlot(random: Random): readonly number[] {
  return random.shuffled([...random.shuffled([1, 2, 3]).slice(1), random.below(4)]);
}

function votesIn(slot: number, ballots: readonly number[]): readonly Vote[] {
  return ballots
    .filter(Boolean)
    .map((ballot) => ({ slot, ballot, value: commandFor(slot, ballot) }));
}

/** A slot and a ballot determine a single value. */
function commandFor(slot: number, ballot: number) {
  const client = 'abc'[ballot - 1]!;
  return { client, request: slot, operation: { kind: 'get', key: 'x' } } as const;
}

function valueName(slot: number, ballot: number): string {
  return shortValue(commandFor(slot, ballot));
}

function tableOf(ballots: Ballots, { votes, words }: SheetTexts): Exercise['table'] {
  const rows = ballots.map((row, i) => [
    String(i + 1),
    ...row.map((it) => (it === 0 ? words.nothing[0]! : votes.vote(valueName(i + 1, it), it))),
  ]);
  return [[votes.slot, 'λ', 'q', 'r'], ...rows];
}
