import { expect, test } from 'vitest';
import { breaksRule } from '../../../../src/topics/replication/protocol/breaks-rule.js';
import { commandsOf } from '../../../../src/topics/replication/protocol/command.js';
import { usualInstance } from '../../../../src/topics/replication/protocol/instance.js';
import { newServer } from '../../../../src/topics/replication/protocol/server.js';

test('a server breaks the rule if it only sends a message that a correct one would not', () => {
  const { cluster } = usualInstance('accept-any-ballot');
  const vote = { slot: 1, ballot: 1, value: commandsOf(0, 1)[0]! };
  const message = { kind: 'accept', from: 0, to: 1, ...vote } as const;
  const action = { kind: 'deliver', message } as const;
  // The server already has this vote, so accepting it again does not change its state.
  const voter = { ...newServer(1), votes: [vote] };

  expect(breaksRule(cluster, { ...voter, promised: 2 }, action)).toBe(true);
  expect(breaksRule(cluster, { ...voter, promised: 1 }, action)).toBe(false);
});
