import { ASSUMPTION_KINDS } from './assumptions.js';
import { counted, number, object, text, texts } from './common-schema.js';

/*
 * The parts of the JSON Schema for `refute` that say what a verdict rests on. Searches are compared
 * with plain runs. In a plain run, each process has its own instance of the program, and states are
 * never copied.
 */

function codeWarnings(description: string): object {
  return { type: 'array', description, items: object({ reason: text, hint: text }) };
}

/** The fields of any verdict that say what it is about, and what it depends on. */
export const verdictBasisFields = {
  tested: object(
    { file: text, kind: { enum: ['class', 'function', 'export'] }, others: texts },
    {
      name: text,
      rivals: { ...texts, description: 'Other algorithms that the author may have meant instead.' },
      ignored: codeWarnings('What looks like a part of the algorithm, but has no such effect.'),
      pitfalls: codeWarnings('Ways of writing the algorithm that can make a correct idea fail.'),
    },
    { description: "The class or export that was tested, and the file's other algorithms." },
  ),
  assumptions: {
    type: 'array',
    description: 'What the verdict could not check. A proof is unconditional if this is empty.',
    items: object(
      { kind: { enum: ASSUMPTION_KINDS }, subject: text, statement: text },
      { detail: text },
    ),
  },
  difference: object(
    { execution: text, process: number, plain: text, searched: text },
    { message: object({ round: number, to: number }) },
    { description: 'Where a plain run differed from a faster search, which was then discarded.' },
  ),
};

export const plainRuns = object(
  { executions: counted, isAll: { type: 'boolean' } },
  {
    steps: object(
      { checked: number, total: number },
      {},
      { description: "The search's distinct steps, and how many a real process has repeated." },
    ),
  },
  { description: 'The plain runs that gave the same messages and decisions as the search.' },
);
