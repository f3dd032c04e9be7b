// The versions that a test can say it was written for. harness/plan/additions.ts says what each adds to a test.

/** Oldest first. A release is listed only if it changes what Faultline adds, or how it reads an adapter. */
export const pinnedVersions = ['0.8'] as const;

export type PinnedVersion = (typeof pinnedVersions)[number];

export const latestPin: PinnedVersion = '0.8';
