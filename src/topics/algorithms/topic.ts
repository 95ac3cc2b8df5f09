/** What this topic adds to the program. `app/topics.ts` lists it, and describes the fields. */
export const ALGORITHMS = {
  commands: [
    {
      name: 'solve',
      group: 'Study other bounds and large chains',
      summary: 'find how many rounds consensus, broadcast or atomic commit needs',
      load: () => import('./commands/solve.js'),
    },
    {
      name: 'refute',
      group: 'Test algorithms',
      summary: 'test an algorithm: prove it, or find a counterexample',
      load: () => import('./commands/refute.js'),
    },
    {
      name: 'run',
      group: 'Test algorithms',
      summary: 'run an algorithm in one execution',
      load: () => import('./commands/run.js'),
    },
    {
      name: 'valence',
      group: 'Test algorithms',
      summary: "find an algorithm's bivalent configurations",
      load: () => import('./commands/valence.js'),
    },
  ],
  codes: async () => (await import('./codes.js')).ALGORITHM_CODES,
  schemas: [
    {
      name: 'refutation',
      summary: 'the JSON output of "refute"',
      isOutput: true,
      load: async () => (await import('./report/refute/refutation-schema.js')).refutationSchema,
    },
    {
      name: 'run-result',
      summary: 'the JSON output of "run"',
      isOutput: true,
      load: async () => (await import('./report/refute/refutation-schema.js')).runResultSchema,
    },
    {
      name: 'valence',
      summary: 'the JSON output of "valence"',
      isOutput: true,
      load: async () => (await import('./report/valence/schema.js')).valenceSchema,
    },
  ],
} as const;
