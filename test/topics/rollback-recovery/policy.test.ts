import { expect, test } from 'vitest';
import { POLICIES, type PolicyName } from '../../../src/topics/rollback-recovery/simulate.js';

/**
 * What three processes do, and in brackets what the policy orders then. `0t`: the timer of p0
 * fires; `0!1` and `0?1`: it sends or receives message 1; `0*`: it receives a marker. `c0`: p0
 * takes a checkpoint; `f0`: a forced one; `0>1`: it sends a marker to p1.
 */
const STORIES: Partial<Record<PolicyName, Record<string, string>>> = {
  uncoordinated: { 'only timers cause checkpoints': '1t[c1] 1!0 0?0' },
  coordinated: {
    'each process joins at its first marker': '0t[c0,0>1,0>2] 2*[f2,2>0,2>1] 0* 1*[f1,1>0,1>2]',
    'only p0 begins a snapshot': '1t',
    'the next snapshot begins when all markers of the last one have arrived':
      '0t[c0,0>1,0>2] 1*[f1,1>0,1>2] 2*[f2,2>0,2>1] 0* 1* 2* 0t 0* 0t[c0,0>1,0>2] 1*[f1,1>0,1>2]',
  },
  'index-based': {
    'a larger index forces a checkpoint': '0t[c0] 0t[c0] 0!0 0!1 1?0[f1] 1?1',
    'a smaller index changes nothing': '1!0 0t[c0] 0!1 0?0 1?1[f1]',
  },
  'fixed-dependency': {
    'a new dependency after a send forces a checkpoint': '0t[c0] 0!0 0!1 1!2 1?0[f1] 1!3 1?1',
    'each checkpoint is a new dependency':
      '0t[c0] 0!0 1!5 1?0[f1] 0t[c0] 0!1 1!6 1?1[f1] 0t[c0] 0!2 1!7 1?2[f1]',
    'a message does not depend on what its sender does later': '0!0 0t[c0] 1!1 1?0',
    'a send before the last checkpoint does not count': '1!0 1t[c1] 0t[c0] 0!1 1?1',
    'dependencies are handed on': '0t[c0] 0!0 1?0 1!1 2!2 2?1[f2]',
    'an old message removes no dependency': '0!0 0t[c0] 0!1 1?1 1?0 1!2 2!3 2?2[f2]',
  },
};

const EVENTS = { t: 'timer', '!': 'send', '?': 'receive', '*': 'control' } as const;

for (const [name, stories] of Object.entries(STORIES))
  test.each(Object.entries(stories))(`${name} checkpointing rule: %s`, (_, story) => {
    const orders: string[] = [];
    const policy = POLICIES[name as PolicyName]({
      processes: 3,
      checkpoint: (p, isForced) => orders.push(`${isForced ? 'f' : 'c'}${p}`),
      control: (from, to) => orders.push(`${from}>${to}`),
    });
    const played = story.replace(/(\d)(.)(\d?)\S*/g, (_, p, sign: keyof typeof EVENTS, message) => {
      policy[EVENTS[sign]](Number(p), Number(message));
      return p + sign + message + (orders.length > 0 ? `[${orders.splice(0)}]` : '');
    });
    expect(played).toBe(story);
  });
