import { itemsOf } from '../../../commands/options/list.js';

/**
 * Translates a command line from the first release. Back then, options selected what `recover` and
 * `replicate` did. They are now subcommands, and the options are hidden.
 */
export function upgradeArguments(argv: readonly string[]): readonly string[] {
  const [command = '', ...rest] = argv;
  if (command === '-V') return ['--version'];
  const modes = Object.hasOwn(MODES, command) ? MODES[command]! : {};
  const words = rest.flatMap((word) => /^(--[a-z]+)=(.*)$/s.exec(word)?.slice(1) ?? [word]);
  const at = words.findIndex((word) => Object.hasOwn(modes, word));
  if (at < 0) return argv;
  const [option = '', value = ''] = words.slice(at);
  const mode = modes[option]!;
  const [subcommand = '', ...more] = mode(value);
  return [command, subcommand, ...words.toSpliced(at, 1 + mode.length), ...more];
}

/** The subcommand and arguments that replace an option. Some use the option's value. */
type Mode = (() => readonly string[]) | ((value: string) => readonly string[]);

const MODES: Readonly<Record<string, Readonly<Record<string, Mode>>>> = {
  recover: {
    '--cut': (checkpoints) => ['cut', ...itemsOf(checkpoints, isOneCheckpoint)],
    '--zigzag': (checkpoints) => ['zigzag', ...itemsOf(checkpoints, isOneCheckpoint)],
    '--simulate': () => ['simulate'],
  },
  replicate: {
    '--step': () => ['story', '--steps'],
    '--explore': () => ['explore'],
    '--live': () => ['live'],
    '--duel': () => ['duel'],
    '--simulate': () => ['simulate'],
    '--schedules': (count) => ['schedules', '--count', count],
    '--trace': (file) => ['trace', file],
  },
};

/** A process name can contain spaces, but a checkpoint ends with its number, as in `node A.2`. */
function isOneCheckpoint(text: string): boolean {
  return !/\.\d+\s/.test(text);
}
