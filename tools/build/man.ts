import { writeFileSync } from 'node:fs';
import type { CommandUnknownOpts } from '@commander-js/extra-typings';
import { GET_STARTED } from '../../src/app/program/help/help.js';
import { NOTATION_HELP } from '../../src/app/program/help/notation-help.js';
import { examplesSection } from '../../src/commands/framework/declare/examples.js';
import { origin } from './origin.js';
import { declaredProgram } from './program.js';

/*
 * Builds the man page from the commands' help. View it with `man dist/sameview.1`.
 */

export async function buildManual(): Promise<void> {
  const program = await declaredProgram();
  writeFileSync('dist/sameview.1', `${page(program).join('\n')}\n`);
}

function page(program: CommandUnknownOpts): readonly string[] {
  const date = new Date().toISOString().slice(0, 10);
  return [
    `.TH SAMEVIEW 1 ${date} "sameview ${origin().version}" "User Commands"`,
    ...['.SH NAME', `sameview \\- check proofs that consensus needs f+1 rounds`],
    ...['.SH SYNOPSIS', '.B sameview', '.I command', '[options]'],
    ...['.SH DESCRIPTION', text(program.description()), ...verbatim(GET_STARTED)],
    ...afterHelp(program),
    // A paragraph break directly after a heading is redundant, and mandoc warns about it.
    ...['.SH NOTATION', ...verbatim(NOTATION_HELP).slice(1)],
    ...['.SH COMMANDS', ...program.commands.flatMap(section)],
  ];
}

/** A command with its arguments and options, then its subcommands. */
function section(command: CommandUnknownOpts): readonly string[] {
  const help = command.createHelp();
  return [
    `.SS ${text(help.commandUsage(command))}`,
    text(command.description()),
    ...verbatim(examplesSection(command)),
    ...help
      .visibleArguments(command)
      .flatMap((it) => entry(help.argumentTerm(it), help.argumentDescription(it))),
    ...help
      .visibleOptions(command)
      .filter(({ long }) => long !== '--help')
      .flatMap((it) => entry(help.optionTerm(it), help.optionDescription(it))),
    ...afterHelp(command),
    ...command.commands.flatMap(section),
  ];
}

function entry(term: string, description: string): readonly string[] {
  return ['.TP', `.B ${text(term)}`, text(description)];
}

/** The notes at the end of a command's help. */
function afterHelp(command: CommandUnknownOpts): readonly string[] {
  let shown = '';
  command.configureOutput({ writeOut: (part) => (shown += part) }).outputHelp();
  return verbatim(shown.slice(command.helpInformation().length));
}

/** A paragraph that keeps its line breaks. */
function verbatim(block: string): readonly string[] {
  const lines = block.trim();
  return lines === '' ? [] : ['.PP', '.nf', ...lines.split('\n').map(text), '.fi'];
}

/** Escapes one line of text. In roff, a leading dot would start a request. */
function text(words: string): string {
  const escaped = words.replaceAll('\\', '\\e').replaceAll('-', '\\-').replaceAll('\n', ' ');
  return escaped.replace(/^(?=[.'])/, '\\&');
}
