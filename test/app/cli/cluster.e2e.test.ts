import { execFileSync } from 'node:child_process';
import { readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { emptyFolder, PROGRAM, ROOT } from '../../folder.js';

const EXAMPLES = `${ROOT}examples/cluster`;

const folder = emptyFolder();
beforeEach(() => symlinkSync(PROGRAM, join(folder, 'sameview')));

/** Runs a script and gives what it prints, and its exit if that is not 0. */
function bash(script: string): string {
  const env = {
    ...process.env,
    PATH: `${folder}${delimiter}${process.env['PATH']}`,
    NO_COLOR: '1',
  };
  return execFileSync('bash', ['-c', `exec 2>&1; ${script} || echo "exit $?"`], {
    cwd: folder,
    env,
    encoding: 'utf8',
  });
}

/**
 * What Slurm does with a job array, one task after the other; tasks whose numbers are in the file
 * `lost` never begin, the first time.
 */
const SBATCH = `#!/usr/bin/env bash
[ "$1" = --wait ] || exit 2
echo "$2" >>submitted
ranges=$(tr , '\\n' <<<"\${2#--array=}" | sed 's/^[0-9]*$/&-&/; s/-/ /')
numbers=$(while read -r range; do seq $range; done <<<"$ranges")
for i in $numbers; do
  grep -qx "$i" lost 2>/dev/null || SLURM_ARRAY_TASK_ID=$i bash "\${@:3}" >"task-$i.log" 2>&1
done
rm -f lost
`;

beforeEach(() => writeFileSync(join(folder, 'sbatch'), SBATCH, { mode: 0o755 }));

test('the Slurm script submits a job array, then resubmits the missing shards', () => {
  writeFileSync(join(folder, 'lost'), '1\n3\n4\n');
  const output = bash(`'${EXAMPLES}/slurm.sh' 4 2 4 out`);
  expect(output).toContain('merge.missing: no result for shard 1,3-4 of 4');
  expect(output).toMatch(/\naccepted: .* 148 links from 0000 to 1111, merged from 4 trusted/);
  expect(readFileSync(join(folder, 'submitted'), 'utf8')).toBe('--array=1-4\n--array=1,3,4\n');
  expect(JSON.parse(readFileSync(join(folder, 'out/2.json'), 'utf8')).shard).toBe('2/4');
});

test('the Slurm script gives up if the jobs write no results, or if merge fails', () => {
  bash('mkdir out; sameview check -n 4 -f 2 --shard 1/2 --result out/1.json >/dev/null');
  writeFileSync(join(folder, 'lost'), '2\n');
  expect(bash(`'${EXAMPLES}/slurm.sh' 4 2 2 out`)).toMatch(
    /nothing was added to out; see the logs of the jobs\nexit 3\n$/,
  );
  bash('sameview check -n 5 -f 2 --shard 2/2 --result out/2.json >/dev/null');
  expect(bash(`'${EXAMPLES}/slurm.sh' 4 2 2 out`)).toMatch(
    /merge\.model.*\n\n(.*│.*\n)+.*nothing is proven\nexit 2\n$/,
  );
});

test('without arguments, each cluster script prints its usage and exits with 2', () => {
  for (const script of ['slurm.sh', 'parallel.sh', 'slurm-on-one-machine.sh'])
    expect(bash(`'${EXAMPLES}/${script}'`)).toMatch(/^usage: .*\nexit 2\n$/);
});
