import { spawnSync } from 'node:child_process';
import { accessSync, constants, existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { TestContext } from 'vitest';
import { IS_QUICK } from './law.js';

const BROWSERS = ['chromium', 'chromium-browser', 'google-chrome'];

/** Programs of the system that a test needs, and the Debian packages that have them. */
const TOOLS = {
  Chromium: { commands: BROWSERS, packages: 'chromium' },
  // The headless shell opens a page in half the time of the browser that users have.
  'headless Chromium': {
    commands: ['chromium-headless-shell', ...BROWSERS],
    packages: 'chromium-headless-shell',
  },
  Firefox: { commands: ['firefox-esr', 'firefox'], packages: 'firefox-esr' },
  WebKit: { commands: ['WebKitWebDriver'], packages: 'webkit2gtk-driver' },
  Xvfb: { commands: ['xvfb-run'], packages: 'xvfb xauth' },
  Java: { commands: ['javac'], packages: 'default-jdk-headless' },
  C: { commands: ['cc', 'gcc', 'clang'], packages: 'gcc' },
  CaDiCaL: { commands: ['cadical'], packages: 'cadical' },
  MiniSat: { commands: ['minisat'], packages: 'minisat' },
  Git: { commands: ['git'], packages: 'git' },
  Graphviz: { commands: ['dot'], packages: 'graphviz' },
  Inkscape: { commands: ['inkscape'], packages: 'inkscape' },
  LibreOffice: { commands: ['soffice'], packages: 'libreoffice-draw' },
  Dash: { commands: ['dash'], packages: 'dash' },
  Bash: { commands: ['bash'], packages: 'bash' },
  Zsh: { commands: ['zsh'], packages: 'zsh' },
  Fish: { commands: ['fish'], packages: 'fish' },
  mandoc: { commands: ['mandoc'], packages: 'mandoc' },
  LaTeX: { commands: ['pdflatex'], packages: 'texlive-pictures texlive-latex-base' },
  pdftotext: { commands: ['pdftotext'], packages: 'poppler-utils' },
  Python: { commands: ['python3'], packages: 'python3' },
  pytest: { commands: ['pytest'], packages: 'python3-pytest' },
} as const;

/**
 * The path of a tool. Without the tool the test is skipped, and the end of the report says how to
 * get it; in CI the test fails. The quick suite needs only Node, so it must leave the test out.
 */
export function tool(name: keyof typeof TOOLS, context: TestContext): string {
  if (IS_QUICK) throw new Error(`this test needs ${name}, so declare it with slowTest`);
  const { commands, packages } = TOOLS[name];
  const path = commands.flatMap(pathsOf).find(isExecutable);
  if (path !== undefined) return path;
  return missing(`${name} is not installed (apt-get install ${packages})`, context);
}

/** The path of pdflatex, if it also has the class `exam`. */
export function latexWithExamClass(context: TestContext): string {
  const pdflatex = tool('LaTeX', context);
  if (spawnSync('kpsewhich', ['exam.cls']).status === 0) return pdflatex;
  return missing('the exam class is not installed (apt-get install texlive-latex-extra)', context);
}

/** Python 3.15 with NumPy, which `.ci/run` installs with micromamba. */
export function recentPython(context: TestContext): string {
  const path = process.env['RECENT_PYTHON'];
  if (path) return path;
  return context.skip('set RECENT_PYTHON to the path of Python 3.15 with NumPy');
}

/** PowerShell 7, which Debian does not have. `.ci/run` installs it with micromamba. */
export function powerShell(context: TestContext): string {
  const path = process.env['POWERSHELL'] || pathsOf('pwsh').find(isExecutable);
  return path ?? missing('PowerShell is not installed (or set POWERSHELL to its path)', context);
}

/** Firefox's driver, which Debian does not have. `.ci/run` installs it with micromamba. */
export function geckodriver(context: TestContext): string {
  const path = pathsOf('geckodriver').find(isExecutable);
  return path ?? missing('geckodriver is not installed (conda-forge has it)', context);
}

/** A program of `formal/`, which has to be built, and without which the test is skipped, too. */
export function formal(name: 'judge' | 'Checker.vo', context: TestContext): string {
  const path = fileURLToPath(new URL(`../formal/build/${name}`, import.meta.url));
  return existsSync(path)
    ? path
    : missing('Coq has not built its proofs (formal/build.sh)', context);
}

function missing(advice: string, context: TestContext): never {
  const { CI } = process.env;
  if (CI === 'true') throw new Error(advice);
  return context.skip(advice);
}

function pathsOf(command: string): string[] {
  return (process.env['PATH'] ?? '').split(delimiter).map((folder) => join(folder, command));
}

function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}
