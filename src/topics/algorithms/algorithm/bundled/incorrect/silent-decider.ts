import type { Algorithm } from '../../algorithm.js';
import { setDisplay } from '../../display.js';
import { EARLY_DISPLAY, earlyFloodset } from '../crash/early-floodset.js';

/**
 * Buggy: early-deciding FloodSet that stops sending once it has decided. To the others it appears
 * to have crashed, and any value that only it knew is lost.
 */
export const silentDecider: Algorithm<ReturnType<typeof earlyFloodset.init>, number> = {
  ...earlyFloodset,
  name: 'silent decider',
  send: (state, round, to) =>
    earlyFloodset.decide(state) === undefined ? earlyFloodset.send(state, round, to) : undefined,
};

setDisplay(silentDecider, EARLY_DISPLAY);
