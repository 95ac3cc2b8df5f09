import { LanguageClient, TransportKind } from 'vscode-languageclient/node';

const LANGUAGES = ['sameview-chain', 'sameview-proof', 'sameview-run', 'sameview-windows'];

let client: LanguageClient | undefined;

/** VS Code calls this when the user opens the first chain, proof or run. */
export function activate(context: { asAbsolutePath(path: string): string }): Promise<void> {
  const server = { module: context.asAbsolutePath('server.js'), transport: TransportKind.stdio };
  const documentSelector = LANGUAGES.map((language) => ({ language }));
  client = new LanguageClient('sameview', server, { documentSelector });
  return client.start();
}

export function deactivate(): Promise<void> | undefined {
  return client?.stop();
}
