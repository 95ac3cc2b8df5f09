import { existsSync } from 'node:fs';
import { isAbsolute, resolve } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import type { Context } from '../../../commands/framework/host/context.js';
import { asOperand, lineOf } from '../../../scenario/command-line.js';
import { isWithin, portablePath, withFoldersAbove } from '../../../scenario/location.js';
import { filesReadBy, type PipelineResult } from '../../../scenario/replay/pipeline.js';
import { commandPaths } from './command-paths.js';

/* A recording's paths start at its anchor, so that this folder can be copied or renamed. */

type Commands = readonly (readonly string[])[];

/**
 * Returns the deepest folder that holds the scenario and all paths of its command, but none above
 * the working folder. Code may use any file, so a command that names some keeps the working folder.
 * @param folder the scenario's real path
 */
export async function anchorOf(
  context: Context,
  commands: Commands,
  folder: string,
): Promise<string> {
  const paths = await pathsIn(context, commands);
  const { namesCode } = await commandPaths(context, lineOf(commands));
  const holdsAll = (candidate: string): boolean =>
    isWithin('.', candidate) &&
    existsSync(candidate) &&
    paths.every((path) => isWithin(candidate, path));

  const candidates = namesCode || paths.length === 0 ? [] : withFoldersAbove(folder);
  return candidates.find(holdsAll) ?? resolve('.');
}

/** An operand such as `alpha^1` is declared as a path too, but names no file. */
async function pathsIn(context: Context, commands: Commands): Promise<readonly string[]> {
  const { inputs, outputs } = await commandPaths(context, lineOf(commands));
  return [...inputs.filter((path) => existsSync(path)), ...outputs.map(({ path }) => path)];
}

/** Matches the option in `--output=PATH` or `-oPATH`. */
const ATTACHED_OPTION = /^(?:--[\w-]+=|-\w)/;

/** Rewrites the command line so that the paths below the anchor start there. */
export async function lineFrom(
  anchor: string,
  context: Context,
  commands: Commands,
): Promise<string> {
  const paths = await pathsIn(context, commands);
  const needsChange = (path: string): boolean =>
    isWithin(anchor, path) && (isAbsolute(path) || anchor !== resolve('.'));

  const rewritten = async (
    word: string,
    index: number,
    words: readonly string[],
  ): Promise<string> => {
    const [option = ''] = ATTACHED_OPTION.exec(word) ?? [];
    const value = word.slice(option.length);
    if (!paths.includes(value) || !needsChange(value)) {
      return word;
    }

    // A title may have the same text as a path, so only the parser can tell which word is one.
    const marked = `marked/${value}`;
    const { inputs, outputs } = await commandPaths(
      context,
      lineOf([words.with(index, option + marked)]),
    );
    const isPath = inputs.includes(marked) || outputs.some(({ path }) => path === marked);
    const path = portablePath(anchor, value);
    return isPath ? option + (isAbsolute(value) ? `./${path}` : asOperand(path)) : word;
  };
  return lineOf(await Promise.all(commands.map((words) => Promise.all(words.map(rewritten)))));
}

/** Whether two runs of a command have read the same files, and have the same result. */
export function isSameRun(one: PipelineResult, other: PipelineResult): boolean {
  const outcomeOf = (result: PipelineResult): unknown => ({
    exit: result.exit,
    facts: result.reports.map(({ facts }) => facts),
    files: new Set(filesReadBy(result).map(({ real }) => real)),
  });
  return isDeepStrictEqual(outcomeOf(one), outcomeOf(other));
}
