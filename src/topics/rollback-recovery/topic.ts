/** What this topic adds to the program. `app/topics.ts` lists it, and describes the fields. */
export const ROLLBACK_RECOVERY = {
  commands: [
    {
      name: 'recover',
      group: 'Recovery and replication',
      summary: 'find the recovery line after a crash',
      load: () => import('./commands/recover.js'),
    },
  ],
  codes: async () => (await import('./codes.js')).RECOVERY_CODES,
  schemas: [
    {
      name: 'run',
      summary: 'a rollback-recovery run',
      load: async () => (await import('./format/schema.js')).runSchema,
    },
  ],
  editors: { run: () => import('./report/editor.js') },
} as const;
