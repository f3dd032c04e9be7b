// The other names that releases gave a crash. Users have stored them in `expectedViolations`.

import { crashPlace } from '../process/crash-place.ts';
import { crashSite, exceptionOf } from '../process/crash-site.ts';
import { placeInBundle, registerFrame } from '../process/register-frames.ts';
import { releasedNames } from './crash-names/names.ts';

type Exit = Parameters<typeof crashSite>[0];

export function formerCrashSites(exit: Exit, nodes: readonly string[] = []): readonly string[] {
  const site = crashSite(exit, nodes);
  return [...releasedNames(exit, nodes), ...bundledNames(exit)].filter((name) => name !== site);
}

/** What the signatures in bundle-signatures.ts match. */
function bundledNames(exit: Exit): readonly string[] {
  const exception = exceptionOf(exit);
  const place = registerFrame(exception) && crashPlace('', exception, []);
  return place === undefined ? [] : [placeInBundle(place)];
}

/** {@link formerCrashSites} as the members of a named violation. */
export function formerCrashNames(
  exit: Exit,
  nodes: readonly string[],
): { readonly formerName?: string; readonly formerNames?: readonly string[] } {
  const formerNames = formerCrashSites(exit, nodes);
  const [formerName] = formerNames;
  return formerName === undefined ? {} : { formerName, formerNames };
}
