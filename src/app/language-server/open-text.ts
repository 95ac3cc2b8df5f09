import type { TextDocument } from 'vscode-languageserver-textdocument';
import { hasSigns, proofKindOf, withDeclaredFormat } from '../../commands/proof/proof-kind.js';
import { readableText } from '../../support/input/bytes.js';
import { type Input, openInput } from '../../support/input/input.js';
import { timeSlicedChunks } from './time-slicing.js';

/** The formats that the server supports. Each name is also the file extension. */
const EDITED_FORMATS = ['chain', 'proof', 'run', 'windows'] as const;
export type EditedFormat = (typeof EDITED_FORMATS)[number];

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
  if (name === 'run' || name === 'windows') {
    return name;
  }

  // A proof that has just been started has no lemmas yet, but its author needs advice on proofs.
  const isNewProof = name === 'proof' && !input.format && !hasSigns(readableText(input.head));
  return isNewProof ? 'proof' : FORMAT_OF_KIND[proofKindOf(input)];
}

/** A URI such as `untitled:1` has no extension, so the editor's language stands in for it. */
function namedFormat({ uri, languageId }: TextDocument): EditedFormat | undefined {
  const extension = uri
    .replace(/[?#].*/s, '')
    .split('.')
    .at(-1);
  return [extension, languageId.replace(/^sameview-/, '')].find(isEditedFormat);
}

function isEditedFormat(name: string | undefined): name is EditedFormat {
  return EDITED_FORMATS.some((format) => format === name);
}

/** The server does not check simplices, and the reader for chains says what such a file is. */
const FORMAT_OF_KIND = {
  chain: 'chain',
  lemmas: 'proof',
  windows: 'windows',
  simplices: 'chain',
} as const;
