import type { TestContext } from 'vitest';

/** Skips a test on other systems, and says which feature of Linux it uses. */
export function needsLinux({ skip }: TestContext, feature: string): void {
  skip(process.platform !== 'linux', `needs Linux for ${feature}`);
}
