import { describe, expect, test } from 'vitest';
import { playStory } from '../../../../src/topics/replication/story/play-story.js';
import { readStory } from '../../../../src/topics/replication/story/read-story.js';
import { byCode, codesWithoutRow, found, testRejections } from '../../../refusals.js';

/** Three servers, and what else a story has; what is wrong stands in the second line. */
const story = (fields: string): string =>
  `{"format":"sameview/replication","version":1,"servers":3,\n${fields}}`;
const state = (fields: string): string => `"steps":[],"state":[{"server":0,${fields}}]`;
const steps = (...list: readonly string[]): string => `"steps":[${list.join(',')}]`;

const REJECTS = byCode({
  'format.schema': [
    ['no steps', '"title":"x"', '1:1 #'],
    ['a field that does not exist', '"steps":[],"colour":"red"', '2:21 #/colour'],
    ['a rule that does not exist', '"steps":[],"break":"all"', '2:20 #/break'],
    ['a slot that is not a number', '"steps":[],"chosen":{"one":"a1 x=1"}', '2:21 #/chosen'],
    ['slot 0', '"steps":[],"chosen":{"0":"a1 x=1"}', '2:21 #/chosen'],
    ['a malformed range', state('"knows":["1..3"]'), '2:42 #/state/0/knows/0'],
    ['a match of nothing', steps('{"deliver":{}}'), '2:21 #/steps/0/deliver'],
  ],
  'format.duplicate-key': [['the same field twice', '"steps":[],"steps":[]', '2:12']],
  'format.syntax': [['no JSON', '"steps":[}', '2:10']],
  'story.server-range': [
    ['more leaders than servers', '"steps":[],"leaders":4', '2:22 #/leaders'],
    [
      'the state of a server that does not exist',
      '"steps":[],"state":[{"server":3}]',
      '2:31 #/state/0/server',
    ],
    ['a step of a server that does not exist', steps('{"crash":3}'), '2:19 #/steps/0/crash'],
    [
      'a request to a server that does not exist',
      steps('{"request":"a1 x=1","to":7}'),
      '2:35 #/steps/0/to',
    ],
    [
      'messages to a server that does not exist',
      steps('{"lose":{"to":3}}'),
      '2:24 #/steps/0/lose/to',
    ],
  ],
  'story.server-twice': [
    ['a state twice', '"steps":[],"state":[{"server":1},{"server":1}]', '2:44 #/state/1/server'],
  ],
  'story.value': [
    ['a command that does nothing', '"steps":[],"chosen":{"1":"a1"}', '2:26 #/chosen/1'],
    [
      'a client that asks for a no-op',
      steps('{"request":"no-op","to":0}'),
      '2:21 #/steps/0/request',
    ],
    ['a no-op that waits', state('"waiting":["a1 x=1","no-op"]'), '2:53 #/state/0/waiting/1'],
  ],
  'story.request-twice': [
    [
      'a request for two things',
      `"chosen":{"1":"a1 x=1"},${steps('{"request":"a1 x=2","to":0}')}`,
      '2:45 #/steps/0/request',
    ],
  ],
  'story.slot-unknown': [
    [
      'knowing what is not chosen',
      `"chosen":{"1":"a1 x=1"},${state('"knows":["1-2"]')}`,
      '2:66 #/state/0/knows/0',
    ],
  ],
  'story.slot-range': [
    ['chosen slots backwards', '"steps":[],"chosen":{"3-1":"a1 x=1"}', '2:28 #/chosen/3-1'],
    [
      'a slot that is chosen twice',
      '"steps":[],"chosen":{"1-3":"a1 x=1","2":"b1 x=1"}',
      '2:28 #/chosen/1-3',
    ],
    ['knowing slots backwards', state('"knows":["3-1"]'), '2:42 #/state/0/knows/0'],
  ],
  'story.ballot-choice': [
    [
      "a server that begins another's ballot",
      steps('{"campaign":0,"ballot":2}'),
      '2:33 #/steps/0/ballot',
    ],
    [
      'a server that begins a ballot below its promise',
      `${steps('{"campaign":0,"ballot":1}')},"state":[{"server":0,"promised":1}]`,
      '2:10 #/steps/0',
    ],
  ],
  'story.vote-twice': [
    [
      'two votes for a slot',
      state(
        '"accepted":[{"slot":1,"ballot":1,"value":"no-op"},{"slot":1,"ballot":2,"value":"no-op"}]',
      ),
      '2:91 #/state/0/accepted/1/slot',
    ],
  ],
  'story.vote-promise': [
    [
      'a promise lower than a vote',
      state('"promised":1,"accepted":[{"slot":1,"ballot":2,"value":"no-op"}]'),
      '2:44 #/state/0/promised',
    ],
  ],
  'story.vote-ballot': [
    [
      'two values with one ballot',
      '"steps":[],"state":[{"server":0,"accepted":[{"slot":1,"ballot":1,"value":"no-op"}]},' +
        '{"server":1,"accepted":[{"slot":1,"ballot":1,"value":"a1 x=1"}]}]',
      '2:109 #/state/1/accepted/0',
    ],
  ],
  'story.not-chosen': [
    [
      'chosen without a quorum',
      `"chosen":{"1":"a1 x=1"},${state('"knows":[]')}`,
      '2:15 #/chosen/1',
    ],
  ],
  'story.vote-against': [
    [
      'something else accepted after the choice',
      '"chosen":{"1":"no-op"},"steps":[],"state":[' +
        '{"server":0,"knows":[],"accepted":[{"slot":1,"ballot":1,"value":"no-op"}]},' +
        '{"server":1,"knows":[],"accepted":[{"slot":1,"ballot":1,"value":"no-op"}]},' +
        '{"server":2,"accepted":[{"slot":1,"ballot":2,"value":"a1 x=1"}]}]',
      '2:218 #/state/2/accepted/0',
    ],
  ],
  'story.ballot-owner': [
    [
      'a ballot that its owner has not begun',
      '"steps":[],"state":[{"server":0,"promised":0},' +
        '{"server":1,"accepted":[{"slot":1,"ballot":1,"value":"a1 x=1"}]}]',
      '2:44 #/state/0/promised',
    ],
  ],
  'story.vote-unpromised': [
    [
      'a vote in a ballot that no quorum has promised',
      '"steps":[],"state":[{"server":0,"accepted":[{"slot":1,"ballot":1,"value":"a1 x=1"}]},' +
        '{"server":1,"promised":0},{"server":2,"promised":0}]',
      '2:45 #/state/0/accepted/0',
    ],
  ],
  'story.votes-conflict': [
    [
      'a value accepted in a higher ballot than another that a quorum has accepted',
      '"steps":[],"state":[{"server":0,"accepted":[{"slot":1,"ballot":1,"value":"a1 x=1"}]},' +
        '{"server":1,"accepted":[{"slot":1,"ballot":1,"value":"a1 x=1"}]},' +
        '{"server":2,"accepted":[{"slot":1,"ballot":2,"value":"b1 x=1"}]}]',
      '2:175 #/state/2/accepted/0',
    ],
  ],
  'story.step': [
    ['a step that is nothing', steps('{"to":1}'), '2:10 #/steps/0'],
    ['a step that is two things', steps('{"crash":1,"recover":1}'), '2:10 #/steps/0'],
    ['a request without a receiver', steps('{"request":"a1 x=1"}'), '2:10 #/steps/0'],
    ['a crash with a receiver', steps('{"crash":1,"to":2}'), '2:10 #/steps/0'],
  ],
  'story.no-message': [
    [
      'a message that was not sent',
      steps('{"campaign":0}', '{"deliver":{"kind":"chosen"}}'),
      '2:25 #/steps/1',
    ],
    [
      'the loss of what has arrived',
      steps('{"campaign":0}', '{"deliver":{"to":1}}', '{"lose":{"to":1}}'),
      '2:46 #/steps/2',
    ],
  ],
  'story.is-down': [
    ['a second crash', steps('{"crash":1}', '{"crash":1}'), '2:22 #/steps/1'],
    [
      'a leader that is down',
      `${steps('{"campaign":0}')},"state":[{"server":0,"down":true}]`,
      '2:10 #/steps/0',
    ],
  ],
  'story.is-up': [['a recovery of a server that is up', steps('{"recover":1}'), '2:10 #/steps/0']],
  'story.no-leader': [
    ['a server that may not lead', `${steps('{"campaign":2}')},"leaders":2`, '2:10 #/steps/0'],
  ],
  'story.too-large': [
    [
      'too many events to read: here 1,996 messages are lost again and again',
      `"chosen":{"999":"a1 x=1"},${steps(
        '{"campaign":0}',
        '{"deliver":{"kind":"prepare"}}',
        '{"deliver":{"kind":"promise"}}',
        ...Array.from({ length: 11 }, () => '{"lose":"all"},{"resend":0}'),
      )}`,
      '2:393 #/steps/23',
    ],
  ],
});

describe('a script for the Multi-Paxos simulator is rejected', () => {
  testRejections('because', REJECTS, async (fields) => {
    const diagnostic = await refusal(story(fields));
    return diagnostic && found(diagnostic);
  });

  test('if it has an unsupported version', async () => {
    expect((await refusal('{"format":"sameview/replication","version":2}'))?.code).toBe(
      'format.version',
    );
  });

  test('if it is not valid UTF-8', async () => {
    expect(await readStory([Buffer.from([0x7b, 0xff])])).toMatchObject({
      kind: 'invalid',
      diagnostic: { code: 'format.encoding' },
    });
  });

  test('in at least one test case for each story.* error code', () => {
    const codes = REJECTS.map(([, , code]) => code);
    expect(codesWithoutRow(/^story\./, codes)).toEqual([]);
  });
});

/** What is wrong with a story, be it with its text or with what it tells. */
async function refusal(text: string) {
  const result = await readStory([Buffer.from(text)]);
  if (result.kind === 'invalid') return result.diagnostic;
  const { impossible } = playStory(result.story);
  return impossible && result.impossible(impossible);
}
