import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { afterAll, beforeEach, type TestContext, vi } from 'vitest';
import { geckodriver, tool } from '../../tool.js';
import { WAIT } from '../../wait.js';

/** Sends a WebDriver command to a browser, and returns its result. */
export type Send = <Result>(path: string, parameters: object) => Promise<Result>;

/** The command that starts each browser's WebDriver server, and the capabilities to request. */
const DRIVERS = {
  Firefox: (context: TestContext) => ({
    command: geckodriver(context),
    args: ['--binary', tool('Firefox', context)],
    capabilities: { 'moz:firefoxOptions': { args: ['-headless'] } },
  }),
  // WebKitGTK has no headless mode, so it needs a virtual display.
  WebKit: (context: TestContext) => ({
    command: tool('Xvfb', context),
    args: ['--auto-servernum', '--server-args=-screen 0 1400x1100x24', tool('WebKit', context)],
    capabilities: {},
  }),
};

/**
 * A browser that the tests of a `describe` share, which keeps its temporary files in `folder`.
 * This uses WebDriver, because Playwright can only control its own builds of these browsers.
 */
export function sharedBrowser(name: keyof typeof DRIVERS, folder: string): Send {
  let driver: ChildProcess | undefined;
  let session: string | undefined;

  // Only a test's context can skip it if a program is missing.
  beforeEach(async (context) => {
    if (driver !== undefined) {
      return;
    }
    const { command, args, capabilities } = DRIVERS[name](context);
    const port = await freePort();
    driver = spawn(command, [...args, `--port=${port}`], {
      env: { ...process.env, TMPDIR: folder },
      // In a process group of its own, the driver can be stopped with its display and its browser.
      detached: true,
      stdio: 'ignore',
    });
    session = await startSession(`http://127.0.0.1:${port}`, capabilities);
  });

  afterAll(async () => {
    try {
      if (session !== undefined) {
        await request('DELETE', session);
      }
    } finally {
      if (driver?.pid !== undefined) {
        process.kill(-driver.pid);
      }
    }
  });

  return (path, parameters) => request('POST', `${session}/${path}`, parameters);
}

/** Waits for the server, opens a browser window, and returns the session's URL. */
async function startSession(server: string, capabilities: object): Promise<string> {
  await vi.waitFor(() => request('GET', `${server}/status`), WAIT);
  const { sessionId } = await request<{ sessionId: string }>('POST', `${server}/session`, {
    capabilities: { alwaysMatch: capabilities },
  });
  const session = `${server}/session/${sessionId}`;
  await request('POST', `${session}/window/rect`, { width: 1280, height: 900 });
  return session;
}

async function request<Result>(method: string, url: string, parameters?: object): Promise<Result> {
  const response = await fetch(url, {
    method,
    headers: { 'Content-Type': 'application/json' },
    body: parameters ? JSON.stringify(parameters) : null,
  });
  const { value } = (await response.json()) as { value: Result };
  if (!response.ok) {
    throw new Error(`${method} ${url} failed: ${JSON.stringify(value)}`);
  }
  return value;
}

async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await once(server.close(), 'close');
  return port;
}
