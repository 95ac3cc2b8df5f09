import type { Diagram } from '../../src/draw/model/diagram.js';
import { formatExecution } from '../../src/model/notation/notation.js';
import type { Giveaway } from '../../src/topics/teaching/giveaways.js';
import { cellsIn } from '../../src/topics/teaching/print/alternative-text.js';
import { wholeForm } from '../../src/topics/teaching/print/sheet-text.js';
import type { Worksheet } from '../../src/topics/teaching/worksheet.js';
import { typesOf } from '../topics/teaching/one-size.js';

/**
 * Finds giveaways by comparing the lines of the printed form and solution, for a model with one
 * round and one crash. Executions that the form does not have are read off the figure.
 * @param countsEnds whether showing both ends of `continue` gives its answer away
 */
export function printedGiveaways(
  sheet: Worksheet,
  { countsEnds = true } = {},
): readonly Giveaway[] {
  const forms = executionsInForms(sheet, false);
  const solutions = executionsInForms(sheet, true);
  const shown = typesOf(sheet).map((name, i) => {
    // The task of `next` describes its solution in words.
    if (name === 'next') return solutions[i]!;
    if (!['too-big', 'view', 'shorter'].includes(name)) return forms[i]!;
    return cellsIn(sheet.exercises[i]!.picture!(false)).map((it) => drawnExecution(it.diagram));
  });
  const asksFor = (i: number, execution: string): boolean => {
    if (typesOf(sheet)[i] === 'next') return execution === solutions[i]![1];
    if (typesOf(sheet)[i] === 'missing') return forms[i]!.every((it) => isSimilar(it, execution));
    return solutions[i]!.includes(execution) && !shown[i]!.includes(execution);
  };
  const asksAbout = (i: number, one: string, other: string): boolean =>
    areAdjacent(shown[i]!, one, other) || areAdjacent(solutions[i]!, one, other);
  return shown.flatMap((lines, i) =>
    shown.flatMap((_, j) => {
      const isLeak = (line: string, at: number) =>
        asksFor(j, line) || (at > 0 && asksAbout(j, lines[at - 1]!, line));
      const showsEnds =
        countsEnds &&
        typesOf(sheet)[j] === 'continue' &&
        forms[j]!.every((it) => lines.includes(it));
      return i !== j && (showsEnds || lines.some(isLeak))
        ? [{ shownIn: i + 1, askedIn: j + 1, isRenamed: false }]
        : [];
    }),
  );
}

function executionsInForms(sheet: Worksheet, isSolved: boolean): readonly (readonly string[])[] {
  return wholeForm(sheet, { isSolved, paper: 'a4' })
    .split(/^# answer.*$/m)
    .slice(1)
    .map((form) => [...form.matchAll(/^(?:~\S+ )?([01]{3,}.*)$/gm)].map((match) => match[1]!));
}

function drawnExecution({ rows, arrows }: Diagram): string {
  const reachedBy = (process: number) =>
    arrows.filter((it) => it.from.row === process && it.fate !== 'lost').map((it) => it.to.row);
  return formatExecution({
    inputs: rows.map((row) => Number(row.value)),
    crashes: rows
      .filter((row) => row.crash !== undefined)
      .map(({ process }) => ({ process, round: 1, reaches: reachedBy(process) })),
  });
}

function areAdjacent(lines: readonly string[], one: string, other: string): boolean {
  return lines.some((line, i) => line === one && [lines[i - 1], lines[i + 1]].includes(other));
}

function isSimilar(one: string, other: string): boolean {
  const views = viewsIn(other);
  return viewsIn(one).some((view, p) => view !== undefined && view === views[p]);
}

/** The inputs that each correct process knows in an execution such as `1100 p2@1-p3`. */
function viewsIn(execution: string): readonly (string | undefined)[] {
  const [, inputs, crashed, sign, peers = ''] = /^(\d+)(?: p(\d)@1([:-])?(.*))?$/.exec(execution)!;
  return [...inputs!].map((_, p) => {
    if (`${p}` === crashed) return undefined;
    const isReached = peers.includes(`p${p}`) !== (sign === '-');
    return [...inputs!]
      .map((input, q) => (`${q}` === crashed && !isReached ? '_' : input))
      .join('');
  });
}
