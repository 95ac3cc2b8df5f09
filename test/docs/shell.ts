import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { text } from 'node:stream/consumers';
import { commandsOf } from '../../src/scenario/command-line.js';
import { pipeline } from '../app/cli/pipeline.js';

const WORD = String.raw`(?:'[^']*'|[^\s'"\`|&;<>()$\\*?#~{}]+)`;
/** The exit code of a mistake in the program. */
const OUR_BUG = 70;

const COMMAND = `sameview(?: ${WORD})*`;
const PIPELINE = new RegExp(`^${COMMAND}(?: \\| ${COMMAND})*(?=$|; | \\| | && | >/dev/null$)`);

const WARNING = /^(?:\S+ )?warning: \w+\.[\w-]+:.*\n(?: .*\n)*/gm;

/**
 * What a line of a shell prints, standard error included. The commands of ours that it begins with
 * run in this process, since most of them take less time than the start of a program. A shell does
 * the rest, and starts our program for the commands that stand there.
 *
 * @throws if the line does not end with 0; where it only runs our commands, any exit code that
 * tells of the input is right
 */
export async function printed(command: string, folder: string): Promise<string> {
  // The real npx takes longer than the program that it starts.
  const line = command.replaceAll('npx sameview', 'sameview');
  const start = PIPELINE.exec(line)?.[0];
  if (start === undefined) return bash(line, folder);
  const { exit, stdout, stderr } = await pipeline(commandsOf(start), folder);
  const rest = line.slice(start.length);
  // A terminal shows notes before the output, and warnings after it.
  const notes = stderr.replace(WARNING, '');
  const warnings = stderr.match(WARNING)?.join('') ?? '';
  if (rest === '' && exit < OUR_BUG) return notes + stdout + warnings;
  if (rest === ' >/dev/null' && exit < OUR_BUG) return stderr;
  return notes + (await bash(`{ cat; (exit ${exit}); }${rest}`, folder, stdout)) + warnings;
}

async function bash(command: string, cwd: string, input = ''): Promise<string> {
  const env = { ...process.env, PATH: `${cwd}:${process.env['PATH']}`, NO_COLOR: '1' };
  const shell = spawn('bash', ['-c', `exec 2>&1; ${command}`], { cwd, env });
  const ended = once(shell, 'close');
  // The command may end before it has read all of its input.
  shell.stdin.on('error', () => undefined).end(input);
  const output = await text(shell.stdout);
  const [exit] = await ended;
  if (exit !== 0) throw new Error(`${command} ends with ${exit}: ${output}`);
  return output;
}
