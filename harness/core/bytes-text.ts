// A size, for a sentence. Pure.

import { plural } from '../../checkers/plural.ts';

/** Such as `500 bytes`, `400 KiB` or `4.9 MB`. */
export function bytesText(bytes: number): string {
  if (bytes >= 1e6) return `${(bytes / 1e6).toLocaleString('en-US', { maximumFractionDigits: 1 })} MB`;
  return bytes > 0 && bytes % 1024 === 0 ? `${bytes / 1024} KiB` : plural(bytes, 'byte');
}
