/* Its decision is fixed when it loads, and differs from one thread to the next. */
import { threadId } from 'node:worker_threads';

export const rounds = () => 1;
export const init = () => 0;
export const send = () => 0;
export const receive = () => 0;
export const decide = () => threadId % 2;
