// Up to version 0.8.0, a campaign drew three or five nodes whatever its tests had. Pure.

/** A finding of such a version must still fail a gate whose campaign now has only the size of its tests. */
export function drewOwnSizes(version = ''): boolean {
  return /^0\.[0-8]\./.test(version);
}
