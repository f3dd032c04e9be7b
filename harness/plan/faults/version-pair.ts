// The versions between which a run moves its nodes.

import type { Json } from '../../../checkers/json.ts';
import { UsageError } from '../../core/errors.ts';
import { allowedInstead } from '../../core/nearest-word.ts';
import type { System } from '../../core/system.ts';
import { parseVersionPair, type VersionPair } from '../../run/nemesis/process/version-pair.ts';

/** By default, the newest version and the one before it. Throws UsageError for versions that the system does not have. */
export function versionPair(system: System, requested: readonly Json[] = []): VersionPair {
  const versions = system.releases?.versions ?? [];
  const [from, to] = versions.slice(-2);
  if (from === undefined || to === undefined)
    throw new UsageError(
      `--nemesis: upgrade needs two versions, but ${system.name} has ${versions.length}; list them in the adapter: versions: ['1.4', '1.5']`,
    );
  if (requested.length > 1)
    throw new UsageError('--nemesis: upgrade is given with several version pairs; a test takes only one');
  const pair = parseVersionPair(requested[0]) ?? { from, to };
  const unknown = [pair.from, pair.to].find((version) => !versions.includes(version));
  if (unknown !== undefined)
    throw new UsageError(
      `--nemesis: ${system.name} has no version '${unknown}'; ${allowedInstead(unknown, versions)}`,
    );
  if (pair.from === pair.to)
    throw new UsageError(`--nemesis: upgrade:${pair.from}..${pair.to} has the same version twice`);
  return pair;
}

/** Each version with each newer one. Throws UsageError if there is only one. */
export function versionPairs(system: System): readonly VersionPair[] {
  versionPair(system);
  const versions = system.releases?.versions ?? [];
  return versions.flatMap((from, i) => versions.slice(i + 1).map((to) => ({ from, to })));
}
