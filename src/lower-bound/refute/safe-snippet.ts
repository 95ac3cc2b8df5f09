import { visible } from '../../words/visible.js';

/** The most characters of a user's text that are shown. */
const LONGEST = 500;

/** A user's text in one short line; making it may run the user's code, and fail. */
export function safeSnippet(text: () => string, longest = LONGEST): string {
  try {
    const whole = text();
    return visible(whole.length > longest ? `${whole.slice(0, longest)}…` : whole);
  } catch {
    return 'something that cannot be shown';
  }
}
