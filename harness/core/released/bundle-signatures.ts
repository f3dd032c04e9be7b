// Up to 0.8.0, a crash of the built-in register was named after a line of a bundle, as in `TypeError in parse (check-BUIckKDi.js:37085)`.
// No other build has that line, so such a signature stands for its kind of error in its function.

import { bundleName, placeInBundle } from '../crash-logs/register-frames.ts';

const inBundle = new RegExp(String.raw`^crash: .* \((?:${bundleName.source}|main\.js):\d+\)$`);

/** The signatures that a stored one matches. */
export function matchingSignatures(stored: string): readonly string[] {
  return inBundle.test(stored) ? [stored, placeInBundle(stored)] : [stored];
}
