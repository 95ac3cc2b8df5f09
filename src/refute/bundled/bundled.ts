import type { Algorithm } from '../algorithm/algorithm.js';
import { absentIsZero } from './absent-is-zero.js';
import { commitBit } from './commit-bit.js';
import { dolevStrong, lenientDolevStrong } from './dolev-strong.js';
import { earlyCount } from './early-count.js';
import { earlyFloodset } from './early-floodset.js';
import { eig } from './eig.js';
import { eigCommittee } from './eig-committee.js';
import { eigMajority } from './eig-majority.js';
import { floodmin } from './floodmin.js';
import { floodset } from './floodset.js';
import { followP0 } from './follow-p0.js';
import { forgetfulFloodset } from './forgetful-floodset.js';
import { handshake } from './handshake.js';
import { hastyFloodset } from './hasty-floodset.js';
import { majority } from './majority.js';
import { oralMessages } from './oral-messages.js';
import { ownTieBreak } from './own-tie-break.js';
import { ownValue } from './own-value.js';
import { phaseKing, shortPhaseKing, stubbornPhaseKing } from './phase-king.js';
import { phaseKing3 } from './phase-king-3.js';
import { randomThreshold } from './random-threshold.js';
import { relayOnce } from './relay-once.js';
import { rotatingCoordinator } from './rotating-coordinator.js';
import { silentDecider } from './silent-decider.js';
import { staleFloodset } from './stale-floodset.js';
import { threePhaseCommit } from './three-phase-commit.js';
import { trustedFlooding } from './trusted-flooding.js';
import { twoPhaseCommit } from './two-phase-commit.js';
import { uniformEarly } from './uniform-early.js';
import { waitsForAll } from './waits-for-all.js';

/** The bundled algorithms, keyed by their command-line names. */
export const bundled: ReadonlyMap<string, Algorithm> = new Map<string, Algorithm>([
  ['floodset', floodset],
  ['floodmin', floodmin],
  ['eig', eig],
  ['early-floodset', earlyFloodset],
  ['rotating-coordinator', rotatingCoordinator],
  ['two-phase-commit', twoPhaseCommit],
  ['three-phase-commit', threePhaseCommit],
  ['own-value', ownValue],
  ['majority', majority],
  ['stale-floodset', staleFloodset],
  ['forgetful-floodset', forgetfulFloodset],
  ['own-tie-break', ownTieBreak],
  ['hasty-floodset', hastyFloodset],
  ['silent-decider', silentDecider],
  ['absent-is-zero', absentIsZero],
  ['waits-for-all', waitsForAll],
  ['handshake', handshake],
  ['random-threshold', randomThreshold],
  ['phase-king', phaseKing],
  ['phase-king-3', phaseKing3],
  ['eig-majority', eigMajority],
  ['short-phase-king', shortPhaseKing],
  ['stubborn-phase-king', stubbornPhaseKing],
  ['oral-messages', oralMessages],
  ['dolev-strong', dolevStrong],
  ['lenient-dolev-strong', lenientDolevStrong],
  ['commit-bit', commitBit],
  ['relay-once', relayOnce],
  ['early-count', earlyCount],
  ['uniform-early', uniformEarly],
  ['trusted-flooding', trustedFlooding],
  ['follow-p0', followP0],
  ['eig-committee', eigCommittee],
]);

/** Our own algorithms, which are known to change nothing outside their processes' states. */
export const knownStateless: WeakSet<object> = new WeakSet(bundled.values());
