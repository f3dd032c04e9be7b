/** An integer as in `1,000,000`. The first call of `toLocaleString` takes longer than checking a short history. */
export function groupedDigits(integer: number): string {
  return String(integer).replace(/\B(?=(?:\d{3})+$)/gu, ',');
}
