import { chmodSync } from 'node:fs';
import { afterEach, describe, expect, test, vi } from 'vitest';
import {
  pythonCandidates,
  startPython,
} from '../../../../src/topics/algorithms/isolation/external/find-python.js';
import { DEFAULT_OPTIONS } from '../../../../src/topics/algorithms/isolation/external/options.js';
import { timeLimit } from '../../../../src/topics/algorithms/isolation/stopwatch.js';
import { emptyFolder, writerIn } from '../../../folder.js';
import { slowTest } from '../../../law.js';

const folder = emptyFolder();
afterEach(() => void vi.unstubAllEnvs());

test.each([
  ['linux', {}, []],
  ['linux', { VIRTUAL_ENV: '/my env', CONDA_PREFIX: '/conda' }, ['/my env/bin/python']],
  ['win32', { VIRTUAL_ENV: '' }, []],
  [
    'win32',
    { VIRTUAL_ENV: 'C:\\my env', CONDA_PREFIX: 'C:\\conda' },
    ['C:\\my env\\Scripts\\python.exe', 'C:\\conda\\python.exe'],
  ],
])(
  'on %s with the variables %j, an active Python environment is tried before the PATH',
  (platform, env, first) => {
    expect(pythonCandidates(env, platform)).toEqual([...first, 'python3', 'python', 'py']);
  },
);

describe.skipIf(process.platform === 'win32')('with shell scripts as interpreters', () => {
  function start(scripts: Readonly<Record<string, string>>, python?: string) {
    for (const [name, code] of Object.entries(scripts))
      chmodSync(writerIn(folder)(name, `#!/bin/sh\n${code}`), 0o755);
    vi.stubEnv('PATH', folder).stubEnv('VIRTUAL_ENV', `${folder}/deleted`);
    try {
      return startPython(folder, { ...DEFAULT_OPTIONS, python }).read(timeLimit(20_000));
    } catch (error) {
      return Object(error).fault.reason;
    }
  }
  const [OLD, GOOD] = [
    'echo sameview 3.8',
    'echo welcome; echo sameview 3.9; echo ready; echo good',
  ];

  slowTest('a broken python3 and an old python are skipped', () => {
    const python3 = 'echo Python was not found; exit 49';
    expect(start({ python3, python: OLD, py: GOOD })).toEqual({ line: 'good' });
  });

  slowTest('the error names an outdated interpreter if there is no other', () => {
    expect(start({ python: OLD })).toBe('"python" is Python 3.8, which is too old');
  });

  test('--python never falls back to another interpreter', () => {
    expect(start({ python3: GOOD }, 'pypy')).toBe('cannot start the Python interpreter "pypy"');
  });
});
