/** Besides 0 and 1, a Byzantine process may send a value that no correct process would. */
export function byzantineMessages() {
  return [2];
}
