import { allCodes } from '../src/app/topics.js';
import type { ReplicationCode } from '../src/topics/replication/codes.js';
import type { RecoveryCode } from '../src/topics/rollback-recovery/codes.js';
import type { TeachingCode } from '../src/topics/teaching/codes.js';

/** Any code of the core or of a topic. Those of teaching include the core's and the algorithms'. */
export type KnownCode = RecoveryCode | ReplicationCode | TeachingCode;

export const ALL_CODES = await allCodes();
