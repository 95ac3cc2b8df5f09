import { execFileSync, spawn } from 'node:child_process';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { emptyFolder, PROGRAM } from '../../folder.js';
import { WAIT } from '../../wait.js';

const folder = emptyFolder();

const bash = (script: string): string =>
  execFileSync(
    'bash',
    ['-c', script.replaceAll('sameview', `"${process.execPath}" "${PROGRAM}"`)],
    { cwd: folder, encoding: 'utf8' },
  );

test.each([
  ['-n 5 -f 3', 1805],
  ['-n 5 -f 3 --format json', 1805],
  ['-n 6 -f 4 --format ndjson', 26166],
])('generate %s | check - accepts %i links', (options, links) => {
  expect(bash(`sameview generate ${options} | sameview check -`)).toContain(
    `accepted: a valid chain of ${links} links`,
  );
});

test('a closed pipe ends generate quietly, with exit 0', () => {
  expect(
    bash(
      'set +o pipefail; { sameview generate -n 7 -f 5 2>err; echo "exit $?" >code; } | ' +
        'head -1; cat code err',
    ),
  ).toBe('sameview/chain 1\nexit 0\n');
});

test('Ctrl-C also ends a shell loop around a command that saves its result', async () => {
  const check = `"${process.execPath}" "${PROGRAM}" check -n 9 -f 7 --result all.json`;
  const shell = spawn('bash', ['-c', `for i in 1 2; do ${check}; touch next; done`], {
    cwd: folder,
    stdio: 'ignore',
    detached: true,
  });
  const ended = new Promise((resolve) => shell.once('exit', (_, signal) => resolve(signal)));
  await vi.waitUntil(() => readdirSync(folder).includes('all.json'), WAIT);
  // As a terminal does, to the whole group.
  process.kill(-shell.pid!, 'SIGINT');
  expect([await ended, readdirSync(folder)]).toEqual(['SIGINT', ['all.json']]);
});

test('an existing file is replaced only by a complete one', () => {
  writeFileSync(join(folder, 'a.json'), 'precious');
  expect(bash('sameview generate -n 3 -f 2 -o a.json 2>/dev/null; echo $?')).toBe('2\n');
  expect(readFileSync(join(folder, 'a.json'), 'utf8')).toBe('precious');
  bash('sameview generate -n 3 -f 1 -o a.json');
  expect(JSON.parse(readFileSync(join(folder, 'a.json'), 'utf8')).executions).toHaveLength(16);
});

test('-o writes through a symbolic link, and keeps the file’s permissions', () => {
  bash(
    'echo old >target; chmod 640 target; ln -s target link; sameview generate -n 3 -f 1 -o link',
  );
  expect(bash('head -1 target; stat -c %a target; test -L link && echo link')).toBe(
    'sameview/chain 1\n640\nlink\n',
  );
});

test('-o writes directly to a named pipe instead of replacing it', () => {
  expect(
    bash(
      'mkfifo pipe; sameview generate -n 3 -f 1 -o pipe & head -1 pipe; wait; test -p ' +
        'pipe && echo pipe',
    ),
  ).toBe('sameview/chain 1\npipe\n');
});

test('exceeding the file size limit is reported and leaves no partial file', () => {
  const script =
    "(trap '' XFSZ; ulimit -f 1; sameview generate -n 6 -f 1 -o short.chain 2>err; echo " +
    '$?); ls -A; cut -c1-40 err';
  expect(bash(script)).toBe('2\nerr\nsameview: file.unwritable: cannot write \n');
});
