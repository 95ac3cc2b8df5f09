import type { Model } from '../../kernel/model/model.js';
import { type AlgorithmFailures, failuresName } from './adversary.js';
import { failuresOf } from './failure-kinds.js';
import { CRASHES_MIDWAY, type Fates, type ProcessFate, STAYS_CORRECT } from './fate.js';

/** What can happen to a process in a round. Every search and enumeration follows from this. */
export function possibleFates(model: Model): Fates {
  return FATES[failuresName(model)](model);
}

const FATES: Readonly<Record<AlgorithmFailures, (model: Model) => Fates>> = {
  crash: always(STAYS_CORRECT, CRASHES_MIDWAY),
  'one-per-round': always(STAYS_CORRECT, CRASHES_MIDWAY),
  'clean-crash': always(
    STAYS_CORRECT,
    { status: 'crashed', delivers: 'all' },
    { status: 'crashed', delivers: 'none' },
  ),
  'send-omission': omissionFates,
  'receive-omission': omissionFates,
  'general-omission': omissionFates,
  'message-loss': always(STAYS_CORRECT),
  byzantine: () => (status) => [status === 'byzantine' ? FORGES : STAYS_CORRECT],
};

const FORGES: ProcessFate = { status: 'byzantine', delivers: 'forged' };

function always(...fates: readonly ProcessFate[]): () => Fates {
  return () => () => fates;
}

function omissionFates(model: Model): Fates {
  const omitting: ProcessFate = {
    status: 'omitting',
    delivers: failuresOf(model).omits.includes('send') ? 'some' : 'all',
  };
  const faulty = [omitting, CRASHES_MIDWAY];
  return (status) => (status === 'correct' ? [STAYS_CORRECT, ...faulty] : faulty);
}
