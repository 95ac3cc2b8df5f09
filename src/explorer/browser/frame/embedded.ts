/** A script or data embedded in the page as text, or an empty string if it is absent. */
export function embeddedText(id: string): string {
  return document.getElementById(id)?.textContent ?? '';
}
