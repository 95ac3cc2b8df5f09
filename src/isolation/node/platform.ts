import type { Platform } from '../platform.js';
import { importModule, moduleReader } from './import-module.js';

export const platform: Platform = {
  importModule,
  moduleReader,
  // Small jobs never start a process, so they do not load this code either.
  performSupervised: async (task, limits) =>
    (await import('./own-process.js')).performInProcess(task, limits),
};
