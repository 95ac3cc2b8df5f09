import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, resolve } from 'node:path';

/*
 * Writes the declarations that the entries of the package refer to. `tsc` would also write those of
 * all code behind them, which are several times as large.
 */

export function buildTypes(): void {
  // A static import would load the compiler in every build, since the steps are bundled.
  const ts: typeof import('typescript') = createRequire(import.meta.url)('typescript');
  const { exports } = JSON.parse(readFileSync('package.json', 'utf8')) as {
    readonly exports: Readonly<Record<string, { readonly types?: string }>>;
  };
  const entries = Object.values(exports).flatMap(
    ({ types }) => types?.replace(/^\.\/dist(.*)\.d\.ts$/, 'src$1.ts') ?? [],
  );
  const { config } = ts.readConfigFile('tools/build/tsconfig.json', ts.sys.readFile);
  const { options } = ts.parseJsonConfigFileContent(config, ts.sys, resolve('tools/build'));
  const files = new Set(entries.map((entry) => resolve(entry)));
  const host = ts.createCompilerHost(options);
  const program = ts.createProgram([...files], options, host);

  // The set grows during this loop.
  for (const file of files) {
    const source = program.getSourceFile(file);
    if (source === undefined) throw new Error(`a declaration refers to ${file}, which is missing`);
    const { diagnostics } = program.emit(source, (path, text) => {
      host.writeFile(path, text, false);
      for (const { fileName } of ts.preProcessFile(text).importedFiles)
        if (fileName.startsWith('.'))
          files.add(resolve(dirname(file), fileName.replace(/js$/, 'ts')));
    });
    if (diagnostics.length > 0) throw new Error(ts.formatDiagnostics(diagnostics, host));
  }
}
