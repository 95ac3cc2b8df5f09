/** A send, a receive or a checkpoint. */
const EVENT = /^(?:[^!?]+[!?]|\[\w*\])$/;

/**
 * Whether a text that no reader recognises is probably a broken run, because at least half of the
 * words after the first one on some line are events. This only chooses who explains the error.
 */
export function resemblesRun(text: string): boolean {
  return text.split('\n').some((line) => {
    const [, ...words] = line.replace(/#.*/, '').trim().split(/\s+/);
    const events = words.filter((word) => EVENT.test(word));
    return events.length > 0 && 2 * events.length >= words.length;
  });
}
