/** A text on one line, cut to at most `maxLength` characters. */
export function shortened(text: string, maxLength: number): string {
  const characters = [...text.replace(/\s+/g, ' ')];
  return (
    characters.length > maxLength ? [...characters.slice(0, maxLength - 1), '…'] : characters
  ).join('');
}
