import { cutAnswer, zigzagAnswer } from '../../report/rollback-recovery/consistency.js';
import { type Checkpoint, patternOf } from '../../rollback-recovery/pattern.js';
import { findZigzagPaths } from '../../rollback-recovery/zigzag.js';
import { quote } from '../../text/json.js';
import { sourceName } from '../framework/input.js';
import { perform } from '../framework/perform.js';
import type { Declare } from '../framework/question.js';
import { usageError } from '../framework/refusal.js';
import { numberBetween } from '../options/number.js';
import { formatOption, outputOption } from '../options/output.js';
import { reporterOption } from '../reporters/report.js';
import { checkpointNamed } from './names.js';
import { readRunFile, runCommand } from './run-file.js';

const FORMATS = ['text', 'json'] as const;

const CUT_HELP = `
Example:
  printf 'p0: [] a! b?\\np1: a? [] b!\\n' | sameview recover cut - p0.1 p1.1

Exit codes: 0 the cut is consistent, 1 it is not, 2 bad input or usage.`;

export const declareCut: Declare = (recover, context, answering) => {
  runCommand(recover, 'cut')
    .summary('say whether a cut is consistent')
    .description(
      'Says whether a cut is consistent, and which messages are orphans or in transit. The cut ' +
        'goes through the given checkpoints, and through the present state of all other processes.',
    )
    .argument('<checkpoints...>', 'as in p0.2 p1.0; p0.2 is the second checkpoint of p0')
    .addOption(formatOption(FORMATS))
    .addOption(reporterOption().conflicts('format'))
    .addOption(outputOption())
    .addHelpText('after', CUT_HELP)
    .action(
      answering(async (file, checkpoints, options) => {
        const named = await readRunFile(context, file, options);
        const through = checkpoints.map((word) => checkpointNamed(named, word));
        assertOnePerProcess(through, checkpoints);
        return cutAnswer(sourceName(file), named, through);
      }),
    );
};

function assertOnePerProcess(through: readonly Checkpoint[], words: readonly string[]): void {
  const lastOf = new Map(through.map(({ process }, i) => [process, i]));
  for (const [i, { process, checkpoint }] of through.entries()) {
    const last = lastOf.get(process)!;
    if (through[last]!.checkpoint !== checkpoint)
      throw usageError(
        `${quote(words[i]!)} and ${quote(words[last]!)} are checkpoints of the same process`,
        'a cut goes through one state of each process',
      );
  }
}

/** All paths are kept until they are written. */
const MOST = 100_000;

const ZIGZAG_HELP = `
Example:
  printf 'p0: b? [] a!\\np1: b! a?\\n' | sameview recover zigzag - p0.1

Exit codes: 0 there is no such path, 1 there is one, 2 bad input or usage.`;

export const declareZigzag: Declare = (recover, context, answering) => {
  runCommand(recover, 'zigzag')
    .summary('list the zigzag paths between two checkpoints')
    .description(
      'Lists the zigzag paths from one checkpoint to another, or from a checkpoint back to ' +
        'itself. No consistent cut contains two checkpoints with a zigzag path between them, or ' +
        'one that is on a zigzag cycle.',
    )
    .argument('<from>', 'a checkpoint, as in p0.2, the second one of p0')
    .argument('[to]', 'another checkpoint (default: the same one)')
    .option('--limit <paths>', 'list no more paths than this', numberBetween(1, MOST), 100)
    .addOption(formatOption(FORMATS))
    .addOption(reporterOption().conflicts('format'))
    .addOption(outputOption())
    .addHelpText('after', ZIGZAG_HELP)
    .action(
      answering(async (file, from, to, options) => {
        const named = await readRunFile(context, file, options);
        const ends = { from: checkpointNamed(named, from), to: checkpointNamed(named, to ?? from) };
        const search = findZigzagPaths(patternOf(named.run), ends, options.limit);
        const found = await perform(context, { doing: 'tried', unit: 'messages' }, search);
        return zigzagAnswer(sourceName(file), named, found);
      }),
    );
};
