/** A text on one line, cut to at most `most` characters. */
export function shortened(text: string, most: number): string {
  const characters = [...text.replace(/\s+/g, ' ')];
  return (characters.length > most ? [...characters.slice(0, most - 1), '…'] : characters).join('');
}
