import type { Platform } from '../platform.js';
import { importModule, moduleReader } from './import-module.js';
import { performInWorker } from './own-worker.js';

export const platform: Platform = {
  importModule,
  moduleReader,
  performSupervised: performInWorker,
};
