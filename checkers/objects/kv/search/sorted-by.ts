// A stable sort by a number, in linear time if the numbers are integers that lie close together, as positions and most revisions do.

/** Above this many possible numbers per item, comparing is cheaper than counting. */
const maxSpread = 8;

export function sortedBy<T>(items: readonly T[], numberOf: (item: T, index: number) => number): readonly T[] {
  const numbers = new Float64Array(items.length);
  let [min, max, isSorted, areIntegers] = [Infinity, -Infinity, true, true];
  for (let i = 0; i < items.length; i++) {
    const number = (numbers[i] = numberOf(items[i] as T, i));
    isSorted &&= number >= max;
    areIntegers &&= Number.isInteger(number);
    min = Math.min(min, number);
    max = Math.max(max, number);
  }
  if (isSorted) return items;
  if (!areIntegers || max - min > maxSpread * items.length) {
    const order = items.map((_, i) => i).sort((a, b) => (numbers[a] as number) - (numbers[b] as number));
    return order.map((i) => items[i] as T);
  }
  const starts = new Int32Array(max - min + 2);
  for (let i = 0; i < items.length; i++) (starts[(numbers[i] as number) - min + 1] as number)++;
  for (let i = 1; i < starts.length; i++) (starts[i] as number) += starts[i - 1] as number;
  const sorted = items.slice();
  for (let i = 0; i < items.length; i++)
    sorted[(starts[(numbers[i] as number) - min] as number)++] = items[i] as T;
  return sorted;
}
