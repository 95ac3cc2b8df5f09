import { de } from './de.js';
import { en } from './en.js';

/** The values of `--language`. To add one, translate a copy of `de.ts`, and name it here. */
export const LANGUAGES = { en, de } as const;
