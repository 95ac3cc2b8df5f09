import { h } from '../dom.js';
import type { EditorParts } from '../editor-script.js';

/** A script or data embedded in the page as text, or an empty string if it is absent. */
export function embeddedText(id: string): string {
  return document.getElementById(id)?.textContent ?? '';
}

/** Runs the editor script and returns its exports. */
export function editorParts(): EditorParts {
  document.head.append(h('script', {}, embeddedText('editor')));
  return (globalThis as unknown as { readonly sameviewEditor: EditorParts }).sameviewEditor;
}
