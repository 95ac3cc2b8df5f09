import { sameview } from '../../../src/app/cli/index.js';

export type FileTree = Readonly<Record<string, string | Uint8Array>>;

/** The options of a sheet, and its two right answers. */
export const SHEET = '-n 3 -f 1 --exercises witness,missing';
export const HEAD = 'sameview/chain 1\nn=3 f=1 rounds=1\n\n';
export const [ONE = '', TWO = ''] = (
  await sameview(`worksheet --seed 7 --edition 2 ${SHEET} --solution`)
).stdout.match(/sameview\/chain 1\n[^`]*/g)!;

/** The first of three links has a wrong witness. */
export const WRONG = ONE.replace('~p2', '~p1');

interface StudentData {
  readonly name: string;
  readonly points: number | null;
  readonly submissions: readonly { readonly points: number | null }[];
}

/** Runs a command on files in memory. `points` has those of each student's answers. */
export async function graded(files: FileTree, line = `grade 7 in --edition 2 ${SHEET}`) {
  const { data, stdout, stderr, exit, written } = await sameview(line, { files });
  const students = (data?.['students'] ?? []) as readonly StudentData[];
  return {
    ...{ data, stdout, stderr, exit, written },
    points: Object.fromEntries(
      students.map((it) => [it.name, it.submissions.map(({ points }) => points)]),
    ),
    totals: students.map((it) => it.points),
    text: (path: string) => Buffer.from(written[path] ?? []).toString(),
  };
}
