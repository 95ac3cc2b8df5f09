import { expect, test } from 'vitest';
import { DEFAULT_NAMES } from '../../../src/support/text/names.js';
import { newServers } from '../../../src/topics/replication/protocol/instance.js';
import { type Action, step } from '../../../src/topics/replication/protocol/step.js';
import { transitionText } from '../../../src/topics/replication/report/text.js';

test('a response has "no effect" only once the leader has its quorum', () => {
  const cluster = { servers: 5, leaders: 1, slots: 1, fill: 'no-op', broken: undefined } as const;
  let servers = newServers(cluster, 1);
  const actions: Action[] = [{ kind: 'campaign', server: 0 }];
  const lines: string[] = [];
  for (const action of actions) {
    const transition = step(cluster, servers, action);
    servers = transition.servers;
    lines.push(transitionText(action, transition, DEFAULT_NAMES));
    actions.push(...transition.sent.map((message) => ({ kind: 'deliver', message }) as const));
  }

  const effectsOf = (kind: string) =>
    lines
      .filter((line) => line.includes(`receives "${kind}`))
      .map((line) => line.split(': ').at(-1));
  const [firstPromise, , ...latePromises] = effectsOf('promise');
  expect(firstPromise).toBe('has 2 promises so far, including its own');
  expect(latePromises).toEqual(['no effect', 'no effect']);
  expect(effectsOf('accepted')[0]).toBe('has 2 acceptances so far, including its own');
});
