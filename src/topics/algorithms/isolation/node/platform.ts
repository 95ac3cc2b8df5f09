import type { Platform } from '../platform.js';
import { importModule, moduleReader } from './import-module.js';
import { instantiator } from './instances.js';

export const platform: Platform = {
  importModule,
  moduleReader,
  instantiator,
  loadExternal: async (...given) =>
    (await import('../external/load-external.js')).loadExternal(...given),
  // Small jobs never start a process, so they do not load this code either.
  performSupervised: async (task, limits) =>
    (await import('./run-in-process.js')).performInProcess(task, limits),
};
