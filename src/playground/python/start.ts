import type { TabStart } from '../starts.js';

/** The site's Algorithm tab. The build takes the example from the README. */
export const PYTHON_START: TabStart = {
  tab: 'Algorithm',
  example: 'readme',
  hint:
    'This Python class decides too early. To fix it, replace “least == self.value” with ' +
    '“len(inbox) == self.heard”. You can also paste your own class.',
};
