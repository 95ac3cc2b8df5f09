import { type Browser, chromium } from 'playwright-core';
import type { TestContext } from 'vitest';
import { tool } from './tool.js';

/** Without these, Chromium asks the network for updates and the like. */
const ARGUMENTS = [
  '--no-sandbox',
  '--disable-gpu',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
];

/** Starts Chromium; a machine without it skips the test. */
export function launchBrowser(context: TestContext): Promise<Browser> {
  return chromium.launch({ executablePath: tool('headless Chromium', context), args: ARGUMENTS });
}
