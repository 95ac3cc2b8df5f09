import { isUtf8 } from 'node:buffer';

/** The bytes from 80 on in code page 850, in which Windows packs names in Western Europe. */
const CODE_PAGE =
  'ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜø£Ø×ƒáíóúñÑªº¿®¬½¼¡«»░▒▓│┤ÁÂÀ©╣║╗╝¢¥┐' +
  '└┴┬├─┼ãÃ╚╔╩╦╠═╬¤ðÐÊËÈıÍÎÏ┘┌█▄¦Ì▀ÓßÔÒõÕµþÞÚÛÙýÝ¯´\xad±‗¾¶§÷¸°¨·¹³²■\xa0';

/** The name of a file in an archive, which seldom says truly how its names are encoded. */
export function nameOf(bytes: Buffer): string {
  if (isUtf8(bytes)) return bytes.toString('utf8');
  const latin = bytes.toString('latin1');
  const dos = latin.replace(/[\x80-\xff]/g, (it) => CODE_PAGE[it.charCodeAt(0) - 0x80]!);
  const lead = oddities(latin) - oddities(dos);
  return lead > 0 || (lead === 0 && /[aeiou]ß/.test(dos)) ? dos : latin;
}

/** What names do not have: signs outside ASCII, and capitals inside of words. */
function oddities(name: string): number {
  return name.match(/[^\p{L} -~]|µ|\p{Ll}\p{Lu}/gu)?.length ?? 0;
}
