import type { TextDocument } from 'vscode-languageserver-textdocument';
import { hasSigns, proofKindOf, withDeclaredFormat } from '../../commands/proof/proof-kind.js';
import { readableText } from '../../support/input/bytes.js';
import { type Input, openInput } from '../../support/input/input.js';
import { type FormatEditor, TOPICS } from '../topics.js';
import { timeSlicedChunks } from './time-slicing.js';

/** The formats of proofs that the server supports. Each name is also the file extension. */
const PROOF_FORMATS = ['chain', 'proof', 'windows'] as const;

const TOPIC_EDITORS = new Map(TOPICS.flatMap(({ editors = {} }) => Object.entries(editors)));

/** The name of a format of proofs, or the editor of a topic's format. */
export type EditedFormat = (typeof PROOF_FORMATS)[number] | FormatEditor;

/**
 * Opens a document's text as `check` opens a file.
 * @throws the reason of `signal` if the request is cancelled
 */
export async function openText(text: string, signal: AbortSignal): Promise<Input> {
  const read = () => timeSlicedChunks(text, signal);
  return withDeclaredFormat(await openInput(read()), read);
}

/**
 * Returns the format that a document is read in. Without a header, the extension selects the reader
 * for a run or for windows, as a command or an option does on the command line.
 */
export async function formatOf(document: TextDocument, signal: AbortSignal): Promise<EditedFormat> {
  const input = await openText(document.getText(), signal);
  await input.close();

  const name = input.format?.isDeclared ? input.format.name : namedFormat(document);
  const loadEditor = name && TOPIC_EDITORS.get(name);
  if (loadEditor) {
    return loadEditor();
  }
  if (name === 'windows') {
    return name;
  }

  // A proof that has just been started has no lemmas yet, but its author needs advice on proofs.
  const isNewProof = name === 'proof' && !input.format && !hasSigns(readableText(input.head));
  return isNewProof ? 'proof' : FORMAT_OF_KIND[proofKindOf(input)];
}

/** A URI such as `untitled:1` has no extension, so the editor's language stands in for it. */
function namedFormat({ uri, languageId }: TextDocument): string | undefined {
  const extension = uri
    .replace(/[?#].*/s, '')
    .split('.')
    .at(-1);
  const language = languageId.replace(/^sameview-/, '');
  const known = [...PROOF_FORMATS, ...TOPIC_EDITORS.keys()];
  return [extension ?? '', language].find((name) => known.includes(name));
}

/** The server does not check simplices, and the reader for chains says what such a file is. */
const FORMAT_OF_KIND = {
  chain: 'chain',
  lemmas: 'proof',
  windows: 'windows',
  simplices: 'chain',
} as const;
