import type { Facts } from '../report/answer.js';

/**
 * Version 1.4 recorded a diagnostic for each false instance of a line with variables, and such a
 * line now has only its first. Removes the others from the facts that a scenario expects.
 * @param found the command's facts, both as they are recorded now and as they were then
 */
export function withInstancesMerged(expected: Facts, found: Facts): Facts {
  const { files, diagnostics } = expected;
  const item = (list: string, i: number): Facts => Object(Object(found[list])[i]);
  if (Array.isArray(files)) {
    const merged = files.map((file, i) =>
      withInstancesMerged(Object(file), { ...item('files', i), ...item('verdicts', i) }),
    );
    return { ...expected, files: merged };
  }
  const { errors } = found;
  if (!Array.isArray(diagnostics) || !Array.isArray(errors)) return expected;
  const withVariables = errors.flatMap((it, i) =>
    it.variables ? [lineOf(item('diagnostics', i))] : [],
  );
  const lines = diagnostics.map(lineOf);
  const isListed = (i: number): boolean =>
    !withVariables.includes(lines[i]) || lines.indexOf(lines[i]) === i;
  return { ...expected, diagnostics: diagnostics.filter((_, i) => isListed(i)) };
}

function lineOf(diagnostic: unknown): number | undefined {
  return Object(diagnostic).at?.line;
}
