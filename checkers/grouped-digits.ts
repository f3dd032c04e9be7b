/**
 * Formats an integer as `1,000,000`. Avoids `toLocaleString`, whose first call takes longer than checking a
 * short history.
 */
export function groupedDigits(integer: number): string {
  return String(integer).replace(/\B(?=(?:\d{3})+$)/gu, ',');
}
