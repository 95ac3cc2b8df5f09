/*
 * `JSON.parse` rounds integers above 2^53, such as nanosecond timestamps and 64-bit IDs, so that
 * different ballots or commands would look the same. Such integers are kept as strings of digits.
 */

/** Given valid JSON and its parsed value, returns the value with no integer rounded. */
export function withExactIntegers<Value>(json: string, parsed: Value): Value {
  if (!/\d{16}/.test(json)) return parsed;
  let isInString = false;
  const exact = json.replace(/\\.|"|-?\d[\d.eE+-]{15,}/g, (token) => {
    if (token === '"') isInString = !isInString;
    return !isInString && isLargeInteger(token) ? `"${token}"` : token;
  });
  return exact.length === json.length ? parsed : JSON.parse(exact);
}

export function isLargeInteger(text: string): boolean {
  return /^-?\d+$/.test(text) && !Number.isSafeInteger(Number(text));
}
