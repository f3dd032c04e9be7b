// Compares the calls of closing laps with those of the warm-up, and says how many laps that takes. Pure.

import {
  type CountedCall,
  errorsIn,
  type Service,
  servedTallyOf,
  serviceKey,
  sinceFirstAnswers,
  type Tally,
  tallyOf,
} from '../../facts/tally.ts';
import { provenErrors, suspectErrors } from './errors.ts';
import { silentServices } from './silences.ts';

/** The calls after the recovery timeout. Only they can convict, since a recovery may cause errors until then. */
export const sampleCalls = 500;
/** Fewer calls cannot show how frequent an error is. */
export const minSampleCalls = sampleCalls / 2;
/** In real time, a low rate makes the sample smaller instead of longer. */
const maxRealSampleMs = 60_000;

export interface Baseline {
  readonly warmUp: readonly CountedCall[];
  /** The nodes that serve clients, by role. */
  readonly roles: readonly (readonly string[])[];
  /** The errors of `--background-errors`. */
  readonly knownErrors: readonly string[];
  /** A fault or an exit came before the laps. Otherwise a control run would only be the same run again. */
  readonly isDisturbed: boolean;
}

/** An error that is new, or probably more frequent than in the warm-up. */
export interface Rise {
  readonly error: string;
  /** The calls among which it was found, of all services that answer. */
  readonly sample: Tally;
  /** Even the warm-up's few calls show it clearly. That changes only how it is reported. */
  readonly isClear: boolean;
}

export interface Shortfall {
  readonly silent: readonly Service[];
  readonly rises: readonly Rise[];
}

export function shortfallOf(calls: readonly CountedCall[], baseline: Baseline): Shortfall {
  const silent = baseline.roles.flatMap((nodes) => {
    const isOfRole = ({ node }: Service): boolean => nodes.includes(node);
    return silentServices(calls.filter(isOfRole), baseline.warmUp.filter(isOfRole));
  });
  return { silent, rises: risesOf(calls, baseline) };
}

function risesOf(calls: readonly CountedCall[], baseline: Baseline): readonly Rise[] {
  const opening = openingLap(baseline.warmUp, servedTallyOf(calls));
  const steady = sinceFirstAnswers(baseline.warmUp);
  const known = [...baseline.knownErrors, ...errorsIn(tallyOf(opening)), ...errorsIn(servedTallyOf(steady))];
  const before = tallyOf(withoutHiccups(opening));
  // A new error that ended with the first answer was part of the recovery. Leaving out a known one would understate its rate.
  const lasting = new Set(sinceFirstAnswers(calls));
  const counted = calls.filter((each) => lasting.has(each) || known.includes(each.error ?? ''));
  const sample = servedTallyOf(counted);
  const clear = provenErrors(sample, before);
  // Where nearly all calls fail, many services answer none by chance, so their calls count too.
  const suspects = baseline.isDisturbed ? suspectErrors(tallyOf(counted), before, known) : [];
  return errorsIn(sample)
    .filter((error) => clear.includes(error) || suspects.includes(error))
    .map((error) => ({ error, sample, isClear: clear.includes(error) }));
}

/** Bursts cause more conflicts than other calls do, so this takes only the warm-up's lap, if it has one. */
function openingLap(warmUp: readonly CountedCall[], servedNow: Tally): readonly CountedCall[] {
  const lap = warmUp.filter(({ isInLap }) => isInLap);
  const served = new Set(servedTallyOf(warmUp).map(serviceKey));
  const serving = new Set(servedNow.map(serviceKey));
  // A service that answers only now was a standby if another has stopped. Otherwise, its few calls had failed by chance.
  const compared = served.isSubsetOf(serving) ? serving : served;
  return (lap.length > 0 ? lap : warmUp).filter((each) => compared.has(serviceKey(each)));
}

/** An outage error that no node had twice may belong to the start. As a rate, it would hide one broken worker in eight. */
function withoutHiccups(calls: readonly CountedCall[]): readonly CountedCall[] {
  const byNodeAndError = Map.groupBy(calls, ({ node, error }) => `${node} ${error}`);
  const repeated = new Set([...byNodeAndError.values()].map(([, second]) => second?.error));
  return calls.filter(({ error, isOutage }) => !isOutage || repeated.has(error));
}

/** The laps by which a system passes. One lap may miss a broken worker by luck, so each bad lap takes another good one. */
export function laterHalf<Lap>(laps: readonly Lap[]): readonly Lap[] {
  return laps.slice(Math.floor(laps.length / 2));
}

/** `calls` and `ms` count from the recovery timeout. */
export function isSampleComplete(calls: number, ms: number, hasVirtualTime: boolean): boolean {
  return calls >= sampleCalls || (!hasVirtualTime && calls > 0 && ms >= maxRealSampleMs);
}
