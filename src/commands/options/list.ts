/**
 * The items of a list on the command line, which are separated by commas or else by spaces. Spaces
 * are accepted because PowerShell passes an unquoted `a,b` through npm's `sameview.ps1` as `a b`.
 * @param isItem whether a text is a single item, for lists whose items can contain spaces
 */
export function itemsOf(listed: string, isItem?: (text: string) => boolean): readonly string[] {
  const separator = listed.includes(',') || isItem?.(listed) ? ',' : /\s+/;
  return listed
    .trim()
    .split(separator)
    .map((item) => item.trim());
}
