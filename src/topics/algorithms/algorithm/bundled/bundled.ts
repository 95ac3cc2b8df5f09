import type { Algorithm } from '../algorithm.js';
import { dolevStrong, lenientDolevStrong } from './byzantine/dolev-strong.js';
import { eigCommittee } from './byzantine/eig-committee.js';
import { eigMajority } from './byzantine/eig-majority.js';
import { oralMessages } from './byzantine/oral-messages.js';
import { phaseKing, shortPhaseKing, stubbornPhaseKing } from './byzantine/phase-king.js';
import { phaseKing3 } from './byzantine/phase-king-3.js';
import { commitBit } from './commit/commit-bit.js';
import { threePhaseCommit } from './commit/three-phase-commit.js';
import { twoPhaseCommit } from './commit/two-phase-commit.js';
import { earlyCount } from './crash/early-count.js';
import { earlyFloodset } from './crash/early-floodset.js';
import { eig } from './crash/eig.js';
import { floodmin } from './crash/floodmin.js';
import { floodset } from './crash/floodset.js';
import { rotatingCoordinator } from './crash/rotating-coordinator.js';
import { uniformEarly } from './crash/uniform-early.js';
import { absentIsZero } from './incorrect/absent-is-zero.js';
import { forgetfulFloodset } from './incorrect/forgetful-floodset.js';
import { hastyFloodset } from './incorrect/hasty-floodset.js';
import { majority } from './incorrect/majority.js';
import { ownTieBreak } from './incorrect/own-tie-break.js';
import { ownValue } from './incorrect/own-value.js';
import { silentDecider } from './incorrect/silent-decider.js';
import { staleFloodset } from './incorrect/stale-floodset.js';
import { waitsForAll } from './incorrect/waits-for-all.js';
import { followP0 } from './lost-messages/follow-p0.js';
import { handshake } from './lost-messages/handshake.js';
import { randomThreshold } from './lost-messages/random-threshold.js';
import { relayOnce } from './lost-messages/relay-once.js';
import { trustedFlooding } from './lost-messages/trusted-flooding.js';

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

/** A reference with this prefix names a bundled algorithm, whatever files are next to it. */
export const BUNDLED_PREFIX = 'bundled:';

/** The name in a reference such as `floodset` or `bundled:floodset`. */
export function bundledName(reference: string): string {
  return reference.startsWith(BUNDLED_PREFIX) ? reference.slice(BUNDLED_PREFIX.length) : reference;
}

/** The bundled algorithm that a reference names, if any. */
export function bundledAlgorithm(reference: string): Algorithm | undefined {
  return bundled.get(bundledName(reference));
}
