/**
 * How a test waits for an event, in milliseconds. The limit only catches hangs, so it leaves room
 * for a very busy machine.
 */
export const WAIT = { timeout: 120_000, interval: 10 };
