/*
 * A search calls the algorithm on copies of states, and a copy may differ from the real object in
 * some way that nobody has thought of. So each distinct step of the search is repeated by a real
 * process, which starts with `init`, is never copied, and goes on to its decision.
 */

import type { Work } from '../../../../support/work.js';
import type { Received } from '../../algorithm/algorithm.js';
import { decidedValue, isUndecided } from '../../algorithm/decided-value.js';
import { describe } from '../../algorithm/describe.js';
import { copyMessage } from '../../algorithm/message.js';
import { catchMisbehaviour, Misbehaviour } from '../../algorithm/misbehaviour.js';
import { describeDecision } from '../../algorithm/outcome.js';
import type { HistoryToPlay, PlayedHistory } from '../runtime/batch.js';
import { languageOf } from '../runtime/language.js';
import type { Simulator } from '../runtime/simulator/simulator.js';
import { SECOND_OF_WORK } from '../runtime/work-meter.js';
import { packDecision, unpackDecision } from '../search/tables/packed-decision.js';
import type { RecordingTables } from '../search/tables/step-tables.js';
import type { TabledHistory } from './covering-histories.js';
import { CoveringHistories } from './covering-histories.js';
import { costOfHistory } from './sample.js';
import { discardErrorFor, isSameMessage, messageText } from './transcript.js';

/** How many of a search's distinct calls of `receive` were repeated by a real process. */
export interface CheckedSteps {
  readonly checked: number;
  readonly total: number;
}

/** This many histories are played if they take no more than this work. */
const DEFAULT_BUDGET = { histories: 2000, work: 0.5 * SECOND_OF_WORK };

/** A long search gets more, up to this share of its own work. */
const BUDGET_SHARE = 0.02;

/** The number of histories per round trip, for code in another process. */
const BATCH_SIZE = 32;

/**
 * Repeats the steps in the tables, as far as a counted budget allows.
 * @throws AlgorithmFaultError if a real process sends or decides anything else
 */
export function* checkSteps(simulator: Simulator, tables: RecordingTables): Work<CheckedSteps> {
  const plain = simulator.plainRuns();
  const cost = costOfHistory(simulator);
  const usual = Math.min(DEFAULT_BUDGET.histories * cost, DEFAULT_BUDGET.work);
  let workLeft = Math.max(usual, BUDGET_SHARE * tables.meter.spent);
  const covering = new CoveringHistories(tables);
  const batch: TabledHistory[] = [];
  const size = languageOf(plain.algorithm).playHistories ? BATCH_SIZE : 1;
  const checkBatch = (): void => {
    const histories = batch.splice(0);
    for (const [i, played] of playAll(plain, tables, histories).entries()) {
      const reason = differenceIn(simulator, tables, histories[i]!, played);
      if (reason !== undefined) throw discardErrorFor(simulator, reason);
      workLeft -= (played as PlayedHistory).copyingWork ?? 0;
    }
  };
  for (const history of covering) {
    if (batch.push(history) === size) checkBatch();
    yield 0;
    workLeft -= cost;
    if (workLeft <= 0) break;
  }
  if (batch.length > 0) checkBatch();
  return { checked: covering.covered, total: covering.total };
}

/** Plays the histories in one batch if possible. Any that this leaves out are played singly. */
function playAll(
  plain: Simulator,
  tables: RecordingTables,
  histories: readonly TabledHistory[],
): readonly (PlayedHistory | Misbehaviour)[] {
  const { algorithm, model, recorder } = plain;
  const begin = (process: number): void => {
    recorder.update(undefined);
    recorder.enter('init', process, 0);
    recorder.noteStep();
  };
  const start = ({ process, input, rows }: TabledHistory): HistoryToPlay => {
    begin(process);
    const inboxes = rows.map((row) => inboxOf(tables, row, process));
    return { state: algorithm.init(process, model.n, model.f, input), process, inboxes };
  };
  const { playHistories } = languageOf(algorithm);
  const batched = playHistories?.(histories.map(start), model.rounds, (i) =>
    begin(histories[i]!.process),
  );
  return histories.map((history, i) => {
    let played = batched?.[i];
    const misbehaviour = catchMisbehaviour(() => {
      played ??= play(plain, start(history));
    });
    return misbehaviour ?? played!;
  });
}

/** Anonymous tables do not know the senders, so any other processes will do. */
function inboxOf(tables: RecordingTables, row: number, to: number): readonly Received<unknown>[] {
  const inbox: Received<unknown>[] = [];
  for (let i = 0; i < tables.model.n; i++) {
    const number = tables.messageInRow(row, i);
    const from = tables.isAnonymous && i >= to ? i + 1 : i;
    if (number !== 0)
      inbox.push(Object.freeze({ from, message: copyMessage(tables.copyOfMessage(number)) }));
  }
  return inbox;
}

/** Makes the same calls as an execution does. @throws Misbehaviour */
function play(
  { algorithm, model, recorder }: Simulator,
  { state: initial, process, inboxes }: HistoryToPlay,
): PlayedHistory {
  const { n, rounds } = model;
  const sent: unknown[][] = [];
  let state = initial;
  let decision: PlayedHistory['decision'];
  for (let round = 0; ; round++) {
    if (!decision && (algorithm.early || round === rounds)) {
      recorder.enter('decide', process, round);
      const answer: unknown = algorithm.decide(state);
      if (!isUndecided(answer, model)) decision = { answer, round };
    }
    if (round === inboxes.length) return { sent, decision };
    recorder.enter('send', process, round + 1);
    const messages: unknown[] = [];
    for (let to = 0; to < n; to++)
      messages.push(to === process ? undefined : copyMessage(algorithm.send(state, round + 1, to)));
    sent.push(messages);
    recorder.enter('receive', process, round + 1);
    state = algorithm.receive(state, round + 1, inboxes[round]!);
  }
}

/** What a real process does, and what the search expects, as in "sends 1" and "sends 0". */
type Difference = readonly [plain: string, searched: string];

function differenceIn(
  simulator: Simulator,
  tables: RecordingTables,
  history: TabledHistory,
  played: PlayedHistory | Misbehaviour,
): string | undefined {
  const [plain, searched] =
    played instanceof Misbehaviour
      ? [`fails (${describe(played)})`, 'does not']
      : (differentMessage(simulator, tables, history, played) ??
        differentDecision(tables, history, played) ??
        []);
  const { process, input } = history;
  return (
    plain &&
    `p${process} ${plain} in a plain run with input ${input}, but ${searched} in the search`
  );
}

function differentMessage(
  simulator: Simulator,
  tables: RecordingTables,
  { process, outboxes }: TabledHistory,
  { sent }: PlayedHistory,
): Difference | undefined {
  for (const [i, outbox] of outboxes.entries())
    for (const [to, actual] of sent[i]!.entries()) {
      const expected = tables.copyOfMessage(tables.messageIn(outbox, to));
      if (to === process || isSameMessage(simulator, actual, expected)) continue;
      const [plain, searched] = [actual, expected].map(
        (it) => `sends ${messageText(simulator, it)}`,
      );
      return [`${plain} to p${to} in round ${i + 1}`, searched!];
    }
  return undefined;
}

function differentDecision(
  tables: RecordingTables,
  { rows }: TabledHistory,
  { decision }: PlayedHistory,
): Difference | undefined {
  const { answer, round = 0 } = decision ?? {};
  const value = answer === undefined ? undefined : decidedValue(answer, tables.model);
  const packed = tables.decisionOf(tables.stepIn(rows.at(-1)!)!.result);
  const isValid = answer === undefined || value !== undefined;
  if (isValid && packDecision(answer, round, tables.model) === packed) return undefined;
  const valid = value === undefined ? undefined : { value, round };
  const plain = isValid ? describeDecision(valid) : describe(answer);
  return [`decides ${plain}`, `decides ${describeDecision(unpackDecision(packed))}`];
}
