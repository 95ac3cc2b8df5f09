/** The trace codes, which used to start with "replication.". */
const TRACE_CODES =
  'servers quorum-size unknown-server ballot-kind quorums-disjoint ballot-of-another ' +
  'ballot-reused ballot-not-higher promise-before-prepare promise-not-higher promise-forgotten ' +
  'promise-hides-accepted accepted-forgotten promise-reports-unaccepted propose-without-quorum ' +
  'propose-not-highest two-values-in-ballot accept-before-propose accept-below-promise ' +
  'accept-below-accepted chosen-without-quorum chosen-differs execute-past-gap ' +
  'execute-unchosen execute-differs executed-twice request-executed-twice request-skipped ' +
  'execution-diverges crashed-acts crashed-twice recovered-uncrashed recovered-ahead ' +
  'snapshot-unexecuted truncated';

/** The simplex codes, which used to start with "complex.". */
const SIMPLEX_CODES =
  'agreement model-size empty process-count process-range process-twice process-faulty ' +
  'open-face even too-large';

const renamed = (names: string, now: string, before: string): [string, string][] =>
  names.split(' ').map((name) => [`${now}.${name}`, `${before}.${name}`]);

/** Maps each renamed code to its name in the first release. */
export const EARLIER_CODES: ReadonlyMap<string, string> = new Map([
  ['model.faulty', 'model.failures'],
  ['model.failures', 'model.kind'],
  ['proof.too-large', 'proof.too-long'],
  ...renamed(SIMPLEX_CODES, 'simplices', 'complex'),
  ...renamed(TRACE_CODES, 'trace', 'replication'),
]);
