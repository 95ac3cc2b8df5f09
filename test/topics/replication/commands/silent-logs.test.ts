import { describe, expect, test } from 'vitest';
import { sameview } from '../../../../src/app/cli/index.js';
import { EventSources } from '../../../../src/topics/replication/trace/event-sources.js';

const HEADER = {
  format: 'sameview/replication-trace',
  version: 1,
  protocol: 'raft',
  servers: ['n1', 'n2', 'n3'],
};
const LEAD = '{"event":"lead","term":1}';
const VOTE = '{"event":"vote","term":1,"candidate":"n1"}';

describe.each([undefined, { event: 'event' }])('with the mapping %j', (mapping) => {
  const trace = (logs: Record<string, string>) =>
    sameview(['replicate', 'trace', ...Object.keys(logs), '--header', 'h.json'], {
      files: { ...logs, 'h.json': JSON.stringify({ ...HEADER, mapping }) },
    });

  test('a log without events is a warning, and its server is not counted', async () => {
    expect(await trace({ 'n1.log': LEAD, 'raft-n2.log': VOTE, 'n3.log': '' })).toMatchObject({
      exit: 0,
      stdout: expect.stringContaining('from 2 of 3 servers'),
      data: { servers: 3, warnings: [{ code: 'trace.silent-log', source: 'n3.log' }] },
    });
  });

  test('a missing quorum names the servers that have no events', async () => {
    const { stdout, warnings } = await trace({ 'n1.log': LEAD, 'n3.log': '' });
    expect(stdout).toContain('no event from n2 and n3');
    expect(warnings).toBeUndefined();
  });

  test.each(['n22.log', 'n2-n3.log'])('the file name %s gives no server', async (name) => {
    expect((await trace({ 'n1.log': LEAD, [name]: VOTE })).exit).toBe(2);
  });
});

test.each([
  ['logs/2.log', '2'],
  ['raft.2.log', undefined],
  ['node1-part-2.log', undefined],
])('the file name %s gives the numbered server %s', (name, server) => {
  expect(new EventSources([name]).serverAt(1, ['1', '2', '3'])).toBe(server);
});
