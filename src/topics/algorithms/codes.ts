import { topicCode } from '../../support/input/codes.js';

/** This topic's diagnostic codes and their meanings. `explanations/` has their examples. */
export const ALGORITHM_CODES = {
  'algorithm.unloadable': "the algorithm's module cannot be found or loaded",
  'algorithm.shape': 'the module does not export an algorithm',
  'algorithm.ignored': 'code that looks like a part of the algorithm has no effect',
  'algorithm.rounds': 'the number of rounds is not an integer between 0 and 1000',
  'algorithm.size': 'the algorithm does not support this n and f',
  'algorithm.built-in-changed': 'the module modifies a JavaScript built-in',
  'algorithm.property':
    'the algorithm does not define this property, or its check returns no result',
  'algorithm.not-comparable': "the algorithm's states cannot be compared",
  'algorithm.threw': "one of the algorithm's functions throws an error",
  'algorithm.async': "one of the algorithm's functions is async or returns a promise",
  'algorithm.inbox-changed': 'the algorithm modifies the messages that it receives',
  'algorithm.message':
    'the algorithm sends something other than plain data, or modifies a message while sending',
  'algorithm.signature': 'the algorithm sends a signature that its process cannot have',
  'algorithm.unsigned': 'signatures were requested, but no message contains one',
  'algorithm.decision': 'the algorithm decides an invalid value',
  'algorithm.not-deterministic': 'a process makes different decisions from the same view',
  'algorithm.side-effect': "a process's behaviour depends on more than its view",
  'algorithm.protocol': 'a program does not follow the line protocol of --exec',
  'algorithm.refuted': 'the algorithm violates a property in some execution',
  'algorithm.not-reached': 'no execution satisfies one of the algorithm\'s "sometimes" checks',
  'algorithm.not-proven': 'no counterexample was found, but the search was not exhaustive',
  'algorithm.too-large': 'the algorithm has too many configurations to compute their valences',
  'algorithm.time': 'the algorithm exceeds the time limit for loading or for one execution',
  'algorithm.memory': 'the algorithm, or an exhaustive search of it, exceeds the memory limit',
  'algorithm.exited': 'the algorithm terminates the process that it runs in',
} as const;

export type AlgorithmCode = keyof typeof ALGORITHM_CODES;

/** Lets a diagnostic have one of these codes. The compiler rejects an unknown one. */
export const algorithmCode = topicCode<AlgorithmCode>;
