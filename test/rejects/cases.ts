import type { Case } from './table.js';
import { ACCEPTED } from './tables/accepted.js';
import { BYTES } from './tables/bytes.js';
import { CLAIMS } from './tables/claims.js';
import { EXECUTIONS } from './tables/executions.js';
import { FAILURES } from './tables/failures.js';
import { FIELDS } from './tables/fields.js';
import { JSON_TEXT } from './tables/json.js';
import { LINKS } from './tables/links.js';
import { MESSAGE_LOSS } from './tables/message-loss.js';
import { TEXT } from './tables/text.js';

/** Every chain of the negative suite. */
export const CASES: readonly Case[] = [
  ...TEXT,
  ...JSON_TEXT,
  ...FIELDS,
  ...BYTES,
  ...EXECUTIONS,
  ...FAILURES,
  ...MESSAGE_LOSS,
  ...LINKS,
  ...CLAIMS,
  ...ACCEPTED,
];
