/**
 * Names a span among those of all traces: the id of a span is unique only within its trace. Ids are
 * hexadecimal, in small or capital letters. Some exporters write them in base 64, where that is a
 * difference; such an id ends with "=".
 */
export function spanId(trace: string | null | undefined, span: string): string {
  return `${withoutCase(trace ?? '')} ${withoutCase(span)}`;
}

/** Whether a span is named at all. Some exporters write only zeros for none. */
export function namesSpan(span: string | null | undefined): span is string {
  return typeof span === 'string' && span !== '' && !/^(?:(?:0x)?0{16}|A{11}=)$/.test(span);
}

function withoutCase(id: string): string {
  if (!/[A-Zx]/.test(id)) return id;
  return /^(?:0x)?[\da-f]*$/i.test(id) ? id.toLowerCase().replace('0x', '') : id;
}
