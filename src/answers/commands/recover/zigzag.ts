import { zigzagFinding } from '../../../present/rollback-recovery/findings.js';
import { zigzagData, zigzagText } from '../../../present/rollback-recovery/zigzag.js';
import { patternOf } from '../../../rollback-recovery/pattern.js';
import { findZigzagPaths } from '../../../rollback-recovery/zigzag.js';
import { sourceName } from '../../input.js';
import { numberBetween } from '../../options/number.js';
import { formatOption, outputOption } from '../../options/output.js';
import { perform } from '../../perform.js';
import type { Declare } from '../../question.js';
import { reporterOption } from '../../reporters/report.js';
import { checkpointNamed } from './names.js';
import { runCommand } from './run-command.js';
import { readRunFile } from './run-file.js';

const FORMATS = ['text', 'json'] as const;

/** All paths are kept until they are written. */
const MOST = 100_000;

const HELP = `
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
    .addHelpText('after', HELP)
    .action(
      answering(async (file, from, to, options) => {
        const named = await readRunFile(context, file, options);
        const ends = { from: checkpointNamed(named, from), to: checkpointNamed(named, to ?? from) };
        const search = findZigzagPaths(patternOf(named.run), ends, options.limit);
        const found = await perform(context, { doing: 'tried', unit: 'messages' }, search);
        return {
          outcome: found.paths.length === 0 ? 'holds' : 'fails',
          text: ({ style }) => zigzagText(named, found, style),
          data: zigzagData(named, found),
          findings: [zigzagFinding(sourceName(file), named, found)],
        };
      }),
    );
};
