// Computes quantiles without sorting all values.

/**
 * For each fraction (increasing, in (0, 1]), the smallest value that at least that fraction of the values
 * does not exceed. Reorders a Float64Array in place.
 */
export function quantiles(values: readonly number[] | Float64Array, fractions: readonly number[]): number[] {
  const numbers = values instanceof Float64Array ? values : Float64Array.from(values);
  let from = 0;
  return fractions.map((fraction) => {
    const rank = Math.max(0, Math.ceil(fraction * numbers.length) - 1);
    select(numbers, rank, from);
    from = rank;
    return numbers[rank] as number;
  });
}

/**
 * Quickselect: moves the number of this rank to its position, with smaller ones before and larger ones after it. All numbers
 * before `from` must already be smaller.
 */
function select(numbers: Float64Array, rank: number, from: number): void {
  let low = from;
  let high = numbers.length - 1;
  while (low < high) {
    const last = partition(numbers, low, high);
    if (rank <= last) high = last;
    else low = last + 1;
  }
}

/** Hoare's partition. Returns the last position of the lower part, which is less than `high`. */
function partition(numbers: Float64Array, low: number, high: number): number {
  const pivot = numbers[(low + high) >>> 1] as number;
  for (let left = low, right = high; ; left++, right--) {
    while ((numbers[left] as number) < pivot) left++;
    while ((numbers[right] as number) > pivot) right--;
    if (left >= right) return right;
    const swapped = numbers[left] as number;
    numbers[left] = numbers[right] as number;
    numbers[right] = swapped;
  }
}
