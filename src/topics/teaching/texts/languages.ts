import { de } from './de.js';
import { en } from './en.js';

/** The values of `--language`. To add a language, translate a copy of `de.ts` and list it here. */
export const LANGUAGES = { en, de } as const;
