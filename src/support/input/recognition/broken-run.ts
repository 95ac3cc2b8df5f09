/** A send, a receive or a checkpoint. */
const EVENT = /^(?:[^!?]+[!?]|\[\w*\])$/;

/**
 * Whether a text that no reader recognises is probably a broken run, because it has several events
 * on lines that consist mostly of them. This only chooses which reader explains the error.
 */
export function resemblesRun(text: string): boolean {
  const events = text.split('\n').flatMap((line) => {
    const [, ...words] = line.replace(/#.*/, '').trim().split(/\s+/);
    const own = words.filter((word) => EVENT.test(word));
    return 2 * own.length >= words.length ? own : [];
  });
  // A greeting or a short question looks like one event.
  return events.length > 1;
}
