// The other names that releases gave a crash. Users have stored them in `expectedViolations`.
// They come from today's parsers, so a change to those must keep every name in harness/core/crash-logs/testdata/released-names.json.

import { crashPlace } from '../crash-logs/crash-place.ts';
import {
  crashSite,
  describeStatus,
  exceptionOf,
  explain,
  explainByLines,
  type LogLevels,
  logLevels,
  stableLine,
} from '../crash-logs/crash-site.ts';
import { placeInBundle, registerFrame } from '../crash-logs/register-frames.ts';
import { findReleasedException, releasedExcerptMark } from './crash-excerpt.ts';

type Exit = Parameters<typeof crashSite>[0];

export function formerCrashSites(exit: Exit, nodes: readonly string[] = []): readonly string[] {
  const site = crashSite(exit, nodes);
  return [...releasedNames(exit, nodes), ...bundledNames(exit)].filter((name) => name !== site);
}

const firstLevels: LogLevels = {
  fatal: /\b(?:FATAL|CRITICAL|EMERG)\b|\bfatal(?: error)?:|"(?:fatal|panic)"|level=(?:fatal|panic)/,
  routine:
    /\b(?:INFO|DEBUG|TRACE|LOG|DETAIL|HINT)\b|\bExiting JVM\b|\b(?:exiting|shut(?:ting)? down|bye)\W*$/,
};

/** Each name once. The first is the one that earlier releases stored as `formerName`. */
function releasedNames(given: Exit, nodes: readonly string[]): readonly string[] {
  const exit = { ...given, lastWords: given.lastWords.split(releasedExcerptMark).at(-1) ?? '' };
  const findNoException = (): undefined => undefined;
  const quotes = [
    explainByLines(exit, firstLevels, findReleasedException),
    explainByLines(exit, firstLevels, findNoException),
    explainByLines(exit, logLevels, findNoException),
    explain(exit, findReleasedException),
  ];
  return [...new Set(quotes.map(({ reason = '' }) => stableLine(reason, nodes) || describeStatus(exit)))];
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
