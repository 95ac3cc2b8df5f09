import { run } from '../../../src/app/cli/run.js';
import { testIo, type World } from '../../io.js';

/**
 * Runs a command line in a world of its own, and says how it ended and what it wrote. Single
 * quotes keep words together, as in a shell.
 */
export async function sameview(
  line: string | readonly string[],
  world: World = {},
): Promise<{ exit: number; stdout: string; stderr: string }> {
  const io = testIo(world);
  const exit = await run(typeof line === 'string' ? wordsOf(line) : line, io);
  return { exit, ...io.written };
}

function wordsOf(line: string): readonly string[] {
  return Array.from(line.matchAll(/'([^']*)'|\S+/g), ([word, quoted]) => quoted ?? word);
}
