/**
 * The test files that `npm test` leaves to `npm run test:all`. In a file that is otherwise quick,
 * mark a slow test with `slowTest` from `law.ts`.
 */
export const SLOW_FILES: readonly string[] = [
  // These need a browser, TeX, Coq, Python, a SAT solver or a POSIX shell.
  'test/docs/{action,diagnostics,examples,limits,pages,pictures,site}.test.ts',
  'test/draw/{browser,render/tex}.test.ts',
  'test/exercises/print.test.ts',
  'test/explorer/browser/**',
  'test/formal/**',
  'test/isolation/python/**',
  'test/playground/{page,python,scenarios}.test.ts',
  'test/report/replication/labels.test.ts',
  'test/lower-bound/similarity-graph/solvers.test.ts',
  'test/cli/{cluster,completion,man,write-picture}.test.ts',
  // These parse the whole source tree with the TypeScript compiler.
  'test/{architecture,library}.test.ts',
  'test/compat/declarations.test.ts',
  'test/docs/{architecture,trust}.test.ts',
  // These start many processes, or send them signals.
  'test/cli/{developer-tools,files,interrupts,launcher,process}.test.ts',
  'test/commands/{again,merge,refute,refute-schemas,scenarios,valence}.test.ts',
  'test/commands/{byzantine-reports,counterexample-figures,forgeries}.test.ts',
  'test/commands/shard/result-file.test.ts',
  'test/exercises/algorithms.test.ts',
  'test/isolation/{byzantine,isolate,misbehaving}.test.ts',
  'test/isolation/exec/{languages,mistakes}.test.ts',
  'test/testing/other-languages.test.ts',
  'test/commands/assumptions.test.ts',
  'test/refute/plain-runs/**',
  // These compare with oracles that run every execution.
  'test/refute/products/generated.test.ts',
  'test/lower-bound/similarity-graph/approximate.test.ts',
  'test/refute/{clean-crash,message-counts}.test.ts',
  // These try every command or every format with many inputs.
  'test/cli/{formats,help,hostile-text,line-ends,refusals}.test.ts',
  'test/commands/reporters/commands.test.ts',
  'test/compat/command-lines.test.ts',
  'test/fuzz/**',
  'test/rejects/generated.test.ts',
  // These compare long searches with slow oracles, or measure memory.
  'test/lower-bound/chain/format/{fuzz,memory,ndjson}.test.ts',
  'test/refute/byzantine/hexagon.test.ts',
  'test/refute/module-state/generated.test.ts',
  'test/refute/byzantine/{escalation,forgeries,search}.test.ts',
  'test/refute/**/{history-tables,merging,rare-states}.test.ts',
  'test/refute/**/{bundled,check,coin,literature,message-loss,table-runner}.test.ts',
  'test/lower-bound/similarity-graph/{exports,failures,pseudospheres,survey,table}.test.ts',
  'test/lower-bound/failures/{failure-kinds,message-loss}.test.ts',
  'test/kernel/proof/any-round.test.ts',
  'test/kernel/set-agreement/decisions.test.ts',
  'test/oracle/**',
  'test/replication/protocol/rule.test.ts',
  'test/replication/search/explore.test.ts',
  'test/replication/story/possible-start.test.ts',
  'test/events/format/time-limit.test.ts',
];
