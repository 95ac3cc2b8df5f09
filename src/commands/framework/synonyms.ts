/* What a user probably meant by a command or an option that does not exist. */

import type { CommandUnknownOpts } from '@commander-js/extra-typings';
import { CATALOGUE } from '../../refute/bundled/catalogue.js';
import { closest } from '../../text/closest.js';

/** For each command, the words that people try instead. */
const COMMANDS: Readonly<Record<string, string>> = {
  lesson: 'tutorial learn',
  generate: 'prove proof chain',
  check: 'verify validate',
  solve: 'bound rounds',
  draw: 'render plot diagram figure picture show',
  similar: 'compare diff',
  new: 'init create starter template',
  refute: 'test fuzz counterexample',
  'refute --list': 'list algorithms',
  run: 'simulate replay trace debug',
  worksheet: 'exercise exercises homework quiz exam',
  'new assignment': 'assignment',
  grade: 'mark autograde',
  recover: 'recovery rollback checkpoint domino',
  replicate: 'paxos replication',
  'replicate trace': 'raft',
  'help notation': 'notation',
};

/** For each option, the names that people try instead. */
const OPTIONS: Readonly<Record<string, string>> = {
  '-n': '--n -N --nodes --procs --size --servers',
  '-f': '--f -t --faults --crashes --traitors',
  '-r': '--r --round',
  '-o': '--out --file --save',
  '--failures': '--model --fault-model --failure-model --adversary',
  '--failures message-loss': '--lossy --loss',
  '--failures general-omission': '--omission --omissions',
  '--validity sender': '--broadcast',
  '--format': '--type --to',
  '--format tikz': '--latex --tex',
  '--export': '--format',
  '--reporter': '--format',
  '--signatures': '--signed --sign --authenticated',
  '--solution': '--answers --key',
  '--roster': '--students --class',
  '--language': '--lang',
  '--why': '--explain --details',
  '--trace': '--debug --steps',
  '--agreement': '-k',
  '--servers': '-n --processes',
  '--processes': '-n',
};

/** The words to put in place of an unknown command, by meaning. */
export function meantCommand(name: string): string | undefined {
  const isAlgorithm = CATALOGUE.some(({ entries }) => entries.some((it) => it.name === name));
  return isAlgorithm ? `refute ${name}` : synonymsOf(COMMANDS, name)[0];
}

/** The command line with an unknown option replaced, by meaning or else by spelling. */
export function meantOption(
  command: CommandUnknownOpts,
  argv: readonly string[],
  typed: string,
): readonly string[] | undefined {
  const at = argv.indexOf(typed);
  const [flag = '', attached] = typed.split(/=(.*)/s);
  const value = attached ?? argv[at + 1];
  const options = command.options.filter((it) => !it.hidden);
  const optionCalled = (name: string) => options.find((it) => [it.long, it.short].includes(name));
  // `--format json` on a command that only has `--json`.
  if (flag === '--format' && value === 'json' && optionCalled('--json'))
    return argv.toSpliced(at, attached === undefined ? 2 : 1, '--json');
  const fits = (meant: string): boolean => {
    const [name = '', choice = value ?? ''] = meant.split(' ');
    const option = optionCalled(name);
    return option !== undefined && (option.argChoices?.includes(choice) ?? true);
  };
  const asChoice = options.map(({ long }) => `${long} ${flag.slice(2)}`);
  const choices = asChoice.filter((_, i) => options[i]!.argChoices !== undefined);
  const names = options.flatMap(({ long }) => long?.slice(2) ?? []);
  const spelled = flag.startsWith('--') && flag !== '--format' && closest(flag.slice(2), names);
  const meant =
    [...synonymsOf(OPTIONS, flag), ...choices].find(fits) ?? (spelled && `--${spelled}`);
  if (!meant || at < 0) return undefined;
  return argv.toSpliced(at, 1, ...meant.split(' '), ...(attached === undefined ? [] : [attached]));
}

function synonymsOf(table: Readonly<Record<string, string>>, word: string): readonly string[] {
  return Object.keys(table).filter((key) => table[key]!.split(' ').includes(word));
}
