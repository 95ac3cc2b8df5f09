import { transliterate } from 'transliteration/latin';

/** Other scripts stay as they are, because different names in them can share a transliteration. */
const SPECIAL_LATIN_LETTER = /(?=\p{Script=Latin})\P{ASCII}/gu;

/**
 * Spells "Yılmaz" as "Yilmaz", and "Łukasz" as "Lukasz". Accents stay, because "Müller" must still
 * match both "Mueller" and "Muller".
 */
export function plainLatin(name: string): string {
  return name.normalize('NFD').replace(SPECIAL_LATIN_LETTER, plainLetters).normalize();
}

/** A letter stays if it has no equivalent, or only a symbol, which would split the name in two. */
function plainLetters(letter: string): string {
  const plain = transliterate(letter);
  return /^[a-z]+$/i.test(plain) ? plain : letter;
}
