import type { Message, Run } from '../../../model/events/run.js';
import { invalid, type Position } from '../../../support/input/diagnostic.js';
import { documentReader } from '../../../support/input/json/document.js';
import type { Located } from '../../../support/input/json/located.js';
import { MAX_VALUES_IN_RUN } from '../../../support/input/json/size.js';
import { count } from '../../../support/text/count.js';
import { recoveryCode } from '../codes.js';
import type { RunFault } from '../run-fault.js';
import { MAX_EVENTS, MAX_PROCESSES, runTooLarge, tooManyProcesses } from './limits.js';
import { complete, type RunResult, rejectRun } from './result.js';
import { runSchema } from './schema.js';

interface RunData {
  readonly names?: readonly string[];
  readonly messages: readonly (Omit<Message, 'lost'> & { readonly lost?: boolean })[];
  readonly events: Run['events'];
}

const readDocument = documentReader('run', runSchema, MAX_VALUES_IN_RUN);

/** Reads a run in JSON. */
export function readJson(bytes: Uint8Array): RunResult {
  const json = readDocument(bytes);
  if (json.kind === 'invalid') return json;
  const { names, messages, events } = json.value as RunData;
  if (events.length > MAX_PROCESSES) return tooManyProcesses(json.at(['events', MAX_PROCESSES]));
  const eventCount = events.reduce((sum, log) => sum + log.length, 0);
  if (eventCount > MAX_EVENTS) return runTooLarge(json.at(['events']), MAX_EVENTS, 'events');
  if (names !== undefined && names.length !== events.length)
    return invalid(
      recoveryCode('run.names'),
      json.at(['names']),
      `there are ${count(events.length, 'process')}, but ${count(names.length, 'name')}`,
    );
  const run = {
    events,
    messages: messages.map((message) => ({ ...message, lost: message.lost ?? false })),
  };
  return rejectRun(run, (fault) => positionOf(fault, run, json)) ?? complete(run, names);
}

function positionOf(fault: RunFault, run: Run, json: Located): Position {
  if (fault.code === 'run.empty') return json.at(['events']);
  if (fault.at !== 'message') {
    const event = ['events', fault.at.process, fault.at.index];
    return json.at('message' in fault ? [...event, 'message'] : event);
  }
  const { from } = run.messages[fault.message]!;
  const end = fault.code === 'run.process-range' ? [from >= run.events.length ? 'from' : 'to'] : [];
  return json.at(['messages', fault.message, ...end]);
}
