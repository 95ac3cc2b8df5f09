import { expect } from 'vitest';
import { consistencyOf, crossing } from '../../../src/topics/rollback-recovery/cut.js';
import { patternOf } from '../../../src/topics/rollback-recovery/pattern.js';
import { draws, law } from '../../law.js';
import { combinations, isLeft } from './oracle.js';
import { aCase } from './runs.js';

law([aCase], { numRuns: draws(300) })(
  'the messages that cross a cut are those only sent, or only received, before the cut',
  ({ run, earlier }) => {
    // Some messages are not sent yet.
    const cutShort = { ...earlier, messages: run.messages };
    const pattern = patternOf(cutShort);
    for (const cut of combinations(pattern.states.map((states) => [...states.keys()]))) {
      const kept = cut.map((state, p) => pattern.states[p]![state]!.kept);
      const application = [...run.messages.keys()].filter((m) => !run.messages[m]!.control);
      const sent = application.filter((m) => isLeft(cutShort, kept, 'send', m));
      const received = application.filter((m) => isLeft(cutShort, kept, 'receive', m));
      const orphans = received.filter((m) => !sent.includes(m));
      const inTransit = sent.filter((m) => !received.includes(m) && !run.messages[m]!.lost);
      const found = crossing(pattern, cut);
      expect(found).toEqual({ orphans, inTransit });
      const isStrong = orphans.length + inTransit.length === 0;
      expect(consistencyOf(found)).toBe(
        orphans.length > 0 ? 'inconsistent' : isStrong ? 'strongly consistent' : 'consistent',
      );
    }
  },
);

law([aCase], { numRuns: 400 })(
  'a state restorable both from a checkpoint and by message replay is listed only once',
  ({ run, logged }) => {
    for (const states of patternOf(run, logged).states) {
      const kept = states.slice(0, -1).map((state) => state.kept);
      expect(kept).toEqual([...new Set(kept)]);
    }
  },
);
