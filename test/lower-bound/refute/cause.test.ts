import { expect, test } from 'vitest';
import { readRun } from '../../../src/explorer/algorithm/place.js';
import type { Execution } from '../../../src/kernel/model/execution.js';
import type { Failures } from '../../../src/kernel/model/model.js';
import { bundled } from '../../../src/lower-bound/refute/bundled.js';
import { replay } from '../../../src/lower-bound/refute/replay.js';

const UNHEARD = "p2 decides 1 because p1's 0 never reached it:";

test.each<[string, string, Failures, string]>([
  ['floodset', '101 p1@1-p2', 'crash', `${UNHEARD} p1 crashed in round 1 before sending to p2.`],
  ['floodset', '101 p1!1-p2', 'send-omission', `${UNHEARD} p1 omitted to send to p2 in round 1.`],
  ['floodset', '101 p1/1-p2', 'message-loss', `${UNHEARD} p1's message to p2 was lost in round 1.`],
  // p2 has heard of a 1, only not often enough.
  ['majority', '110 p1@1-p2', 'crash', 'before sending to p2; with that message it decides 1.'],
  ['two-phase-commit', '111 p0@1', 'crash', 'p1 decides nothing because p0 crashed in round 1 and'],
  ['own-value', '100', 'crash', 'No process fails'],
])('%s in %s has its cause', (name, text, failures, words) => {
  const model = { n: 3, f: 1, rounds: name === 'two-phase-commit' ? 2 : 1, failures };
  const result = replay(bundled.get(name)!, readRun(text, model) as Execution, {
    ...model,
    explain: true,
  });
  expect(result.kind === 'replayed' && result.causes?.[0]).toContain(words);
});
