// How many large values a test writes if it lacks the addition `size-search`, as all tests of version 0.9.0 did. Pure.

export function releasedValueCount(valueBytes: number): number {
  return Math.min(128, Math.floor(5e6 / valueBytes));
}
