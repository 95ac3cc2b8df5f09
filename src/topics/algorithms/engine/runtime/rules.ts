import type { Algorithm } from '../../algorithm/algorithm.js';
import { writeData } from '../../algorithm/data-text.js';
import { guarded, withLanguage } from './guarded.js';
import { languageOf } from './language.js';
import { readMessage } from './message-text.js';
import { wrappedProgram } from './plain-program.js';

/** What an algorithm is tested against, if someone other than its author decides that. */
export type TestRules = Pick<Algorithm, 'properties' | 'byzantineMessages'>;

/** Explains why a module's exports are not rules. Returns undefined if they are. */
export function rulesFault({
  properties,
  byzantineMessages,
}: Partial<Record<keyof TestRules, unknown>>): string | undefined {
  if (properties === undefined && byzantineMessages === undefined)
    return 'the rules export neither "properties" nor "byzantineMessages"';
  if (byzantineMessages !== undefined && typeof byzantineMessages !== 'function')
    return '"byzantineMessages" is not a function';
  const wrong = Object.entries(Object(properties)).find(([, it]) => typeof it !== 'function');
  return wrong && `the property "${wrong[0]}" is not a function`;
}

/** The algorithm with these rules instead of its own properties, checks and declared messages. */
export function withRules(algorithm: Algorithm, rules: TestRules): Algorithm {
  const own = guarded(algorithm);
  const language = languageOf(own);
  const { code } = language;
  const ruledAlgorithm = applyRules(own, rules);
  if (code.kind === 'module' || !code.plain) return withLanguage(ruledAlgorithm, language);
  // Plain runs of code in another language use algorithms that its loader creates separately.
  const plain = wrappedProgram(code.plain, (it) => withRules(it, rules));
  return withLanguage(ruledAlgorithm, { ...language, code: { ...code, plain } });
}

function applyRules(own: Algorithm, rules: TestRules): Algorithm {
  const isExternal = languageOf(own).code.kind === 'external';
  const { properties = {}, byzantineMessages: declared } = rules;
  // The messages of an algorithm in another language stay there, so plain data is sent as text.
  const byzantineMessages: Algorithm['byzantineMessages'] =
    declared && isExternal
      ? (...given) => declared(...given).map((message) => readMessage(own, writeData(message)))
      : declared;
  const { checks: _checks, byzantineMessages: _messages, messageText, ...rest } = own;
  return {
    ...rest,
    properties,
    ...(byzantineMessages && { byzantineMessages }),
    // The search skips messages that an author's notation cannot write, so only a driver's stays.
    ...(isExternal && messageText && { messageText }),
  };
}
