import { cutData, cutText } from '../../../present/rollback-recovery/cut.js';
import { cutFindings } from '../../../present/rollback-recovery/findings.js';
import { consistencyOf, crossing, presentCut } from '../../../rollback-recovery/cut.js';
import { patternOf } from '../../../rollback-recovery/pattern.js';
import { sourceName } from '../../input.js';
import { formatOption, outputOption } from '../../options/output.js';
import type { Declare } from '../../question.js';
import { reporterOption } from '../../reporters/report.js';
import { checkpointNamed } from './names.js';
import { runCommand } from './run-command.js';
import { readRunFile } from './run-file.js';

const FORMATS = ['text', 'json'] as const;

const HELP = `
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
    .addHelpText('after', HELP)
    .action(
      answering(async (file, checkpoints, options) => {
        const named = await readRunFile(context, file, options);
        const pattern = patternOf(named.run);
        // Without logged messages, state number x of a process is its checkpoint x.
        const cut = [...presentCut(pattern)];
        for (const it of checkpoints.map((word) => checkpointNamed(named, word)))
          cut[it.process] = it.checkpoint;
        const crossed = { pattern, cut, crossing: crossing(pattern, cut) };
        return {
          outcome: consistencyOf(crossed.crossing) === 'inconsistent' ? 'fails' : 'holds',
          text: ({ style }) => cutText(named, crossed, style),
          data: cutData(named, crossed.crossing),
          findings: cutFindings(sourceName(file), named, crossed),
        };
      }),
    );
};
