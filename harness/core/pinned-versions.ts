// The versions that a test can say it was written for. harness/plan/additions/table.ts says what each adds to a test.

/** Oldest first. A release is listed only if it changes what Faultline adds, or how it reads an adapter. */
export const pinnedVersions = ['0.8', '0.10'] as const;

export type PinnedVersion = (typeof pinnedVersions)[number];

export const latestPin: PinnedVersion = '0.10';

/** The releases that add nothing, each with the pin that its number means. */
const aliases = { '0.9': '0.8' } as const satisfies Record<string, PinnedVersion>;

export type PinAlias = keyof typeof aliases;

const latestRelease: PinnedVersion | PinAlias = '0.10';

/** The major and minor number of a version such as `'0.8'` or `'0.8.3'`. Undefined for any other value. */
function releaseOf(value: unknown): readonly [number, number] | undefined {
  const match = typeof value === 'string' ? /^(\d+)\.(\d+)(?:\.\d+)?$/.exec(value) : null;
  return match === null ? undefined : [Number(match[1]), Number(match[2])];
}

/** The one of these versions that a value names. A patch number makes no difference. */
export function findVersion<Version extends string>(
  versions: readonly Version[],
  value: unknown,
): Version | undefined {
  const release = releaseOf(value)?.join('.');
  const meant = Object.entries(aliases).find(([alias]) => alias === release)?.[1] ?? release;
  return versions.find((version) => version === meant);
}

export function parsePin(value: unknown): PinnedVersion | undefined {
  return findVersion(pinnedVersions, value);
}

/** Whether a test that was written for `version` has this pin or a later one. */
export function hasPin(version: string | undefined, pin: PinnedVersion): boolean {
  return pinnedVersions.slice(pinnedVersions.indexOf(pin)).some((each) => each === version);
}

/** A clause without its subject if the value is a version after this release, and otherwise `undefined`. */
export function findNewerPin(value: unknown): string | undefined {
  const [major, minor] = releaseOf(value) ?? [0, 0];
  const [latestMajor, latestMinor] = releaseOf(latestRelease) ?? [0, 0];
  if ((major - latestMajor || minor - latestMinor) <= 0) return undefined;
  return `is written for Faultline ${String(value)}, but this installation supports versions up to ${latestRelease}; upgrade Faultline`;
}
