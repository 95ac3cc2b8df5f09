/** What this topic adds to the program. `app/topics.ts` lists it, and describes the fields. */
export const REPLICATION = {
  commands: [
    {
      name: 'replicate',
      group: 'Recovery and replication',
      summary: 'explore Multi-Paxos, and check Raft logs and Paxos traces',
      load: () => import('./commands/replicate.js'),
    },
  ],
  codes: async () => (await import('./codes.js')).REPLICATION_CODES,
  schemas: [
    {
      name: 'replication',
      summary: 'a replication story',
      load: async () => (await import('./story/story-schema.js')).replicationSchema,
    },
    {
      name: 'replication-trace',
      summary: 'one line of a Raft log or Paxos trace',
      load: async () => (await import('./trace/schema.js')).replicationTraceSchema,
    },
  ],
  reasons: async () => ({
    Paxos: (await import('./trace/paxos/rules.js')).TRACE_RULES,
    Raft: (await import('./trace/raft/rules.js')).RAFT_RULES,
  }),
} as const;
