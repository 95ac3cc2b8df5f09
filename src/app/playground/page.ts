import { openPlayground } from './playground.js';

/* The script of the single-file playground. The site's copy has `python-page.ts` instead. */

openPlayground();
