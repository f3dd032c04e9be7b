// The field and the flag `faultline`, which name the lowest version of Faultline that an adapter or a test needs.

import { version } from './version.ts';

/**
 * A clause without its subject if the value is not a version, or is newer than this installation. A patch number makes no difference,
 * since a patch adds no feature.
 */
export function findVersionError(required: unknown, installed: string = version()): string | undefined {
  const [major = 0, minor = 0] = installed.split('.').map(Number);
  if (typeof required !== 'string' || !/^\d+\.\d+(?:\.\d+)?$/.test(required))
    return `has ${JSON.stringify(required)} for the version of Faultline; write a string such as '${major}.${minor}', or remove it`;
  const [neededMajor = 0, neededMinor = 0] = required.split('.').map(Number);
  const isNewer = neededMajor === major ? neededMinor > minor : neededMajor > major;
  return isNewer
    ? `needs Faultline ${required}, but ${installed} is installed; upgrade Faultline`
    : undefined;
}
