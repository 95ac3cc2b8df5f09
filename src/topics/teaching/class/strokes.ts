/** Unicode does not split a stroke off its letter, as it does with an accent. */
const WITH_STROKE = 'ĐđĦħŁłØøŦŧ';
const PLAIN = 'DdHhLlOoTt';

/** Spells "Łukasz" as "Lukasz". Accents stay. */
export function withoutStrokes(name: string): string {
  const letters = [...name.normalize('NFD')];
  const plain = letters.map((letter) => PLAIN[WITH_STROKE.indexOf(letter)] ?? letter);
  return plain.join('').normalize();
}
