// Interprets reruns with fresh randomness: the window in which a violation went from unlikely to nearly certain, if the samples
// show one.

import { plural } from '../../../checkers/plural.ts';
import { momentText } from '../../../checkers/time-text.ts';
import type { RerunSample, Reruns } from '../../../harness/run-directory/point-of-no-return.ts';

/** Fewer reruns than this say too little to be an end of the window. */
export const minRuns = 4;
/** A window is sharp if it is shorter than this, or than this share of the time up to the violation. */
const sharpMs = 250;
const sharpShare = 0.1;
/** A smaller rise of the failure rate is too often chance. */
const minRise = 0.7;
/** A random choice takes effect a little later. */
const aftermathMs = 10;

export function isUnlikely({ runs, failures }: RerunSample): boolean {
  return 3 * failures <= runs;
}

export function isCertain({ runs, failures }: RerunSample): boolean {
  return 6 * failures >= 5 * runs;
}

/**
 * Splits samples at the most likely change point. Before it the failure rate is unknown, and after it the rate is close to 1.
 */
export function splitSamples(samples: readonly RerunSample[]): {
  readonly before: readonly RerunSample[];
  readonly after: readonly RerunSample[];
} {
  const scores = Array.from(
    { length: samples.length + 1 },
    (_, at) => logLikelihood(samples.slice(0, at), 1, 2) + logLikelihood(samples.slice(at), 20, 1),
  );
  const best = scores.indexOf(Math.max(...scores));
  return { before: samples.slice(0, best), after: samples.slice(best) };
}

/** The log likelihood of runs that share one failure rate, whose prior is a beta distribution with these counts. */
function logLikelihood(samples: readonly RerunSample[], priorFailures: number, priorPasses: number): number {
  let [failed, passed, sum] = [priorFailures, priorPasses, 0];
  for (const { runs, failures } of samples) {
    for (let run = 0; run < runs; run++) {
      const total = failed + passed;
      sum += Math.log((run < failures ? failed++ : passed++) / total);
    }
  }
  return sum;
}

export interface RiseWindow {
  /** The last sample with a low failure rate, or else the first sample. */
  readonly from: RerunSample;
  /** The first sample with a rate close to 1. Absent if there is none before the violation itself. */
  readonly to?: RerunSample;
  readonly toMs: number;
  readonly isSharp: boolean;
}

/** Undefined if no time was sampled often enough. */
export function riseWindow({ samples, provenMs, confirmation }: Reruns): RiseWindow | undefined {
  const isConfirmed = ({ runs }: RerunSample): boolean => runs >= minRuns;
  const { before, after } = splitSamples(samples);
  const low = before.filter(isConfirmed).findLast(isUnlikely);
  const from = low ?? samples.find(isConfirmed);
  if (from === undefined) return undefined;
  const to = after.filter(isConfirmed).find(isCertain);
  const toMs = to?.atMs ?? provenMs;
  const isSharp =
    low !== undefined &&
    rateOf(to) - rateOf(low) >= minRise &&
    toMs - low.atMs <= Math.max(sharpMs, sharpShare * provenMs) &&
    (confirmation === undefined || confirms(confirmation, to !== undefined));
  return { from, ...(to && { to }), toMs, isSharp };
}

/** The search picks the samples that look most like a step, so only fresh ones can show that it is one. */
function confirms([from, to]: readonly RerunSample[], hasEnd: boolean): boolean {
  const isComplete = (from?.runs ?? 0) >= minRuns && (!hasEnd || (to?.runs ?? 0) >= minRuns);
  return isComplete && rateOf(to) - rateOf(from) >= minRise;
}

/** Without a sample, the time is the violation's. */
function rateOf(sample: RerunSample | undefined): number {
  return sample === undefined ? 1 : sample.failures / sample.runs;
}

/** The period whose events the report lists. Undefined unless the samples show a rise. */
export function shownPeriod(reruns: Reruns): { readonly fromMs: number; readonly toMs: number } | undefined {
  const window = riseWindow(reruns);
  if (window === undefined || window.from === window.to) return undefined;
  return { fromMs: window.from.atMs, toMs: window.toMs + aftermathMs };
}

/** The result, with the counts behind it. */
export function pointOfNoReturnText(reruns: Reruns): string {
  const { withAllFaults: all } = reruns;
  if (all === undefined) return windowText(reruns);
  return `${windowText(reruns)} These reruns omit the faults after their new seed, because with all faults, ${all.failures} of ${all.runs} other seeds fail too.`;
}

function windowText(reruns: Reruns): string {
  const window = riseWindow(reruns);
  if (window === undefined) {
    const runs = reruns.samples.reduce((sum, sample) => sum + sample.runs, 0);
    const reason =
      runs === 0 ? 'there were no reruns with new seeds' : `${plural(runs, 'rerun')} cannot locate it`;
    return `The point of no return is unknown: ${reason}.`;
  }
  const { from, to, toMs, isSharp } = window;
  const first = `With a new seed from ${timeText(from.atMs)}, ${from.failures} of ${from.runs} reruns fail`;
  if (from === to)
    return `No point of no return was found: the violation is already nearly certain. ${first}.`;
  const second =
    to === undefined
      ? `the run itself has failed by ${timeText(toMs)}`
      : `from ${timeText(toMs)}, ${to.failures} of ${to.runs} do`;
  const headline = isSharp
    ? `The point of no return is between ${timeText(from.atMs)} and ${timeText(toMs)}`
    : 'The reruns show no sharp point of no return';
  const fresh = (reruns.confirmation ?? [])
    .map(({ failures, runs }) => `${failures} of ${runs}`)
    .join(' and ');
  return `${headline}. ${first}; ${second}.${fresh === '' ? '' : ` In fresh reruns from there, ${fresh} fail.`}`;
}

function timeText(ms: number): string {
  return momentText(ms * 1e6);
}

/** The non-decreasing failure rates that fit the samples best (isotonic regression), one per sample. */
export function fittedRates(samples: readonly RerunSample[]): readonly number[] {
  const pools: { runs: number; failures: number; size: number }[] = [];
  for (const { runs, failures } of samples) {
    const pool = { runs, failures, size: 1 };
    for (
      let last = pools.at(-1);
      last && last.failures / last.runs > pool.failures / pool.runs;
      last = pools.at(-1)
    ) {
      pool.runs += last.runs;
      pool.failures += last.failures;
      pool.size += last.size;
      pools.pop();
    }
    pools.push(pool);
  }
  return pools.flatMap(({ runs, failures, size }) => Array.from({ length: size }, () => failures / runs));
}
