import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { ROOT } from '../../../../folder.js';
import { tool } from '../../../../tool.js';

test.for(['values_test', 'source_test', 'message_text_test'])(
  'the Python unit tests in %s pass',
  (name, context) => {
    const { status, stderr } = spawnSync(tool('Python', context), ['-B', '-m', 'unittest', name], {
      cwd: `${ROOT}test/topics/algorithms/isolation/python`,
      encoding: 'utf8',
      env: {
        ...process.env,
        PYTHONPATH: `${ROOT}src/topics/algorithms/isolation/external`,
        PYTHONHASHSEED: '0',
      },
    });
    expect(stderr).toMatch(/^Ran [1-9]\d* tests?.*\n\nOK$/m);
    expect(status).toBe(0);
  },
);
