// A fast test file that imports this module runs twice: briefly in `npm test`, and in full with the release tests.

/** A test that takes long and cannot take fewer cases skips itself if this is set. */
export const isQuick = process.env['FAULTLINE_QUICK'] === '1';

/** The number of random cases in `npm test`, in the release tests, and with FAULTLINE_LONG=1. */
export function sampleSize(quick: number, full: number, long = full): number {
  if (isQuick) return quick;
  return process.env['FAULTLINE_LONG'] === '1' ? long : full;
}
