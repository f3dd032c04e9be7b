// What a campaign's reports say about function coverage.

import { countText } from '../../../../reports/text/safe-text.ts';
import type { Campaign } from '../campaign.ts';
import type { ExecutableCoverage, FunctionGroup } from '../coverage/function-coverage.ts';

/**
 * Separates a Go binary's own packages from its dependencies: they are `main`, those outside any domain, and those with a
 * path element named like the executable. If that leaves only `main`, or in other languages, all groups count as its own.
 */
export function splitGroups({ name, source, groups }: ExecutableCoverage): {
  readonly own: readonly FunctionGroup[];
  readonly dependencies: readonly FunctionGroup[];
} {
  const [project] = name.split(/[-_.]/);
  const isOwn = (group: FunctionGroup): boolean => {
    const [root = '', ...path] = group.name.split('/');
    return !root.includes('.') || path.some((element) => element === name || element === project);
  };
  const own = groups.filter(isOwn);
  return source === 'go' && own.length > 1
    ? { own, dependencies: groups.filter((group) => !isOwn(group)) }
    : { own: groups, dependencies: [] };
}

/** `12 of 40`. */
export function enteredText(groups: readonly FunctionGroup[]): string {
  const entered = groups.reduce((sum, group) => sum + group.entered.length, 0);
  const missed = groups.reduce((sum, group) => sum + group.missed.length, 0);
  return `${countText(entered)} of ${countText(entered + missed)}`;
}

/** How many of an executable's functions ran, or why that is unknown. */
export function coverageSentence(executable: ExecutableCoverage): string {
  const { name, source } = executable;
  const { own, dependencies } = splitGroups(executable);
  const entered = `${enteredText(own)} entered in ${name}`;
  const sentences: Record<typeof source, string> = {
    go: dependencies.length === 0 ? entered : `${entered}, not counting its dependencies`,
    symbols: entered,
    exports: `${entered}, which is stripped, so only its exported functions are counted`,
    none: `not measured in ${name}, which has no symbols; test a build that is not stripped`,
    'self-checking': `not measured in ${name}, which verifies a checksum of its own code`,
    interpreter: `not measured, because the store's code is interpreted by ${name}`,
  };
  return sentences[source];
}

/** One line for each executable. */
export function coverageLines({ functions = [] }: Campaign): readonly string[] {
  return functions.map((executable) => `functions: ${coverageSentence(executable)}`);
}
