import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createRequire } from 'node:module';
import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import {
  type HostReport,
  hostLine,
  REPORT_FD,
  readHostLine,
} from '../../../../src/topics/algorithms/isolation/node/host-report.js';
import { MARKER_VARIABLE } from '../../../../src/topics/algorithms/isolation/node/kill-processes.js';
import { x } from '../../../notation.js';
import { isRunning } from './is-running.js';

const HOST = createRequire(import.meta.url).resolve('#refute-host');

// When the tool dies, the watchdog may try to report before it sees that its input has ended.
test.runIf(process.platform === 'linux')(
  'a watchdog whose reports nobody reads kills the algorithm’s processes',
  async () => {
    const host = spawn(process.execPath, [HOST], {
      detached: true,
      env: { ...process.env, [MARKER_VARIABLE]: `watchdog-test-${process.pid}` },
      stdio: ['pipe', 'ignore', 'ignore', 'pipe'],
    });
    const task = {
      reference: './bad.mjs#detachesAndWaits',
      directory: fileURLToPath(new URL('modules', import.meta.url)),
      job: { kind: 'replay', execution: x('01'), setting: { n: 2, f: 1 } },
    } as const;
    const reports = host.stdio[REPORT_FD] as Readable;
    host.stdin!.write(hostLine({ task, timeout: 1_000_000, memory: 1024 }));
    let child = 0;
    for await (const line of createInterface(reports)) {
      const report = readHostLine<HostReport>(line)!;
      if (report.kind !== 'printed') continue;
      child = Number.parseInt(report.text, 10);
      break;
    }
    expect(isRunning(child)).toBe(true);

    reports.destroy();
    await once(host, 'exit');
    await expect.poll(() => isRunning(child)).toBe(false);
  },
);
