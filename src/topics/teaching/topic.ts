/** What this topic adds to the program. `app/topics.ts` lists it, and describes the fields. */
export const TEACHING = {
  commands: [
    {
      name: 'worksheet',
      group: 'Draw an assignment',
      summary: 'create a worksheet or its solution',
      produces: 'always',
      load: () => import('./commands/worksheet.js'),
    },
    {
      name: 'grade',
      group: 'Draw an assignment',
      summary: "grade students' submissions",
      load: () => import('./commands/grade.js'),
    },
  ],
  codes: async () => (await import('./codes.js')).TEACHING_CODES,
  schemas: [
    {
      name: 'assignment',
      summary: 'an assignment for "worksheet" and "grade"',
      load: async () => (await import('./tasks/assignment-schema.js')).assignmentSchema,
    },
  ],
} as const;
