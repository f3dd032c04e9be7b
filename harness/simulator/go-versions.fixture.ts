// The Go compilers to test with. Go changes the layout of its tables, and distributions have old versions.

import { it } from 'vitest';

/** Reports a skipped test unless FAULTLINE_NEWEST_GO names the `go` command of a recent release. */
export function goCompilers(): readonly string[] {
  const newest = process.env['FAULTLINE_NEWEST_GO'];
  if (newest !== undefined) return ['go', newest];
  process.stderr.write('skipped: the tests with the newest Go; set FAULTLINE_NEWEST_GO to its go command\n');
  it.skip('with the newest Go', () => {});
  return ['go'];
}
