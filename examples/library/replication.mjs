// Plays a Multi-Paxos story, and checks a Raft log.
import { checkTrace, playStory, readStory } from 'sameview/replication';

const story = {
  format: 'sameview/replication',
  version: 1,
  servers: 3,
  steps: [{ request: 'a1 x=5', to: 0 }, { campaign: 0 }, { deliver: 'all' }],
};
const read = await readStory(JSON.stringify(story));
if (read.kind === 'invalid') throw new Error(read.diagnostic.message);
console.log('story:', playStory(read.story).violation ?? 'safe');

// Server a becomes leader with only its own vote.
const log = [
  { format: 'sameview/replication-trace', version: 1, protocol: 'raft', servers: ['a', 'b', 'c'] },
  { event: 'lead', server: 'a', term: 1 },
];
const verdict = await checkTrace(log.map((line) => `${JSON.stringify(line)}\n`).join(''));
console.log('log:', verdict.kind);
