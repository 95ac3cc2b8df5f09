import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { Session } from '../../src/app/playground/session.js';
import { commandLineFault, commandsOf } from '../../src/scenario/command-line.js';
import { commandsIn } from './console-block.js';
import { applyDiff } from './diff-block.js';

/** What the playground cannot do, and what shows nothing there. */
const NOT_OFFERED =
  /^(?:help|lsp|scenarios|grade|merge|explore|completion|-)| -o | --(?:help|plot|jobs)\b|\*/;

/** Follows the blocks of one page, and finds the commands that the playground can repeat. */
export class PageSessions {
  readonly #files = new Map<string, string>();

  /** `root`: the repository, in which commands find scenarios and examples. */
  constructor(readonly root: string) {}

  /** `info` is what stands after the opening fence, as in `text mine.chain`. */
  of(info: string, content: string): readonly Session[] {
    const [language, name] = info.split(' ');
    if (name !== undefined) this.#store(name, language, content);
    return language === 'console' ? commandsIn(content).flatMap((it) => this.#session(it)) : [];
  }

  #store(name: string, language: string | undefined, content: string): void {
    const earlier = this.#files.get(name);
    if (language !== 'diff') this.#files.set(name, content);
    else if (earlier !== undefined) this.#files.set(name, applyDiff(earlier, content));
  }

  #session(command: string): readonly Session[] {
    const whole = command
      .replace(/\\\n */g, '')
      .replaceAll('npx sameview', 'sameview')
      .replace(/(?: \| (?:(?:head|tail)[-\w +]*|(?:sed -n|grep -v) '[^']*'))+$/, '');
    const line = whole.replace(/^sameview /, '');
    const names = commandsOf(line)
      .flat()
      .filter((word) => /\.[a-z]+$|^\.*\/|\/$/.test(word));
    const isOurs = whole.split(' | ').every((it) => it.startsWith('sameview '));
    if (/>|sed -i/.test(line)) for (const name of names.slice(-1)) this.#files.delete(name);
    if (!isOurs || NOT_OFFERED.test(line) || commandLineFault(line)) return [];
    const files: Record<string, string> = {};
    const needed = new Set(names.map((it) => it.replace(/^\.\//, '')));
    for (const name of needed) {
      const text = this.#files.get(name) ?? this.#bundled(name);
      if (text === undefined) return [];
      files[name] = text;
      for (const [, imported] of text.matchAll(/^import (?!type).*'(?:\.\/)?(.+)'/gm))
        needed.add(imported!.replace(/\.js$/, '.ts'));
    }
    return [{ line, files }];
  }

  #bundled(name: string): string | undefined {
    const path = join(this.root, name);
    const isThere =
      /^(?:scenarios|examples)\//.test(name) && statSync(path, { throwIfNoEntry: false })?.isFile();
    return isThere ? readFileSync(path, 'utf8') : undefined;
  }
}
