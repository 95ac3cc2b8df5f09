import { needsShell } from '../../../../commands/framework/host/host.js';
import type * as zip from './zip.js';

/** Replaces the zip reader in a browser, which has no zlib. */
export const zipEntries: typeof zip.zipEntries = () =>
  Promise.reject(needsShell('grading a zip archive'));
