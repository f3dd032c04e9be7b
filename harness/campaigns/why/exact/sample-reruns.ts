// Searches for the point of no return: reruns a failing run with fresh randomness from a time on, and bisects for the time at
// which the violation becomes nearly certain. A single rerun can mislead, so every step weighs all samples again.

import {
  isCertain,
  isUnlikely,
  minRuns,
  riseWindow,
  splitSamples,
} from '../../../../reports/model/cause/point-of-no-return.ts';
import type { RerunSample, Reruns } from '../../../run-directory/point-of-no-return.ts';
import { reseededAt, type Schedule, slackMs, startOf } from '../schedule.ts';

export interface SamplingOptions {
  readonly schedule: Schedule;
  /** When the run itself proves the violation. */
  readonly provenMs: number;
  /** Other times at which the probability is likely to change. */
  readonly hintsMs: readonly number[];
  /** Whether the schedule shows the violation; undefined if the run had no verdict. */
  readonly fails: (schedule: Schedule) => Promise<boolean | undefined>;
  /** An estimate of how many more runs the budget allows. */
  readonly runsLeft: () => number;
  readonly jobs: number;
  readonly onSample: (sample: RerunSample, omitsLaterFaults: boolean) => void;
}

/** The search does not narrow a window further than this. */
const resolutionMs = 25;
/** Reruns at each end of the window, and at an end whose reruns disagree. */
const edgeRuns = 6;
const mixedEdgeRuns = 10;
/** Reruns from the start, which show whether the faults suffice. */
const startRuns = 4;
/** With fewer reruns than this, the search gets them all. */
const minBudgetToConfirm = 20;
/** Seeds below this one are used to remove faults. */
const firstSeed = 100;

export async function sampleReruns(options: SamplingOptions): Promise<Reruns> {
  const { schedule, provenMs, jobs, onSample } = options;
  const confirmingRuns = options.runsLeft() >= minBudgetToConfirm ? 2 * minRuns : 0;
  const runsLeft = (): number => options.runsLeft() - confirmingRuns;
  const samples = new Map<number, RerunSample>();
  let withAllFaults: RerunSample | undefined;
  let seed = firstSeed;
  // The run ends right after its violation, but with another seed, the same damage may take longer to show.
  const longerEndMs = Math.max(schedule.endMs, Math.ceil(Math.min(provenMs, schedule.endMs) + slackMs));
  const rerun = async (atMs: number, into = samples): Promise<void> => {
    const injections = schedule.injections.filter((each) => !withAllFaults || startOf(each) <= atMs);
    const endMs = atMs < schedule.endMs ? longerEndMs : schedule.endMs;
    const hasFailed = await options.fails(reseededAt({ ...schedule, injections, endMs }, atMs, seed++));
    if (hasFailed === undefined) return;
    const { runs = 0, failures = 0 } = into.get(atMs) ?? {};
    const sample = { atMs, runs: runs + 1, failures: failures + Number(hasFailed) };
    into.set(atMs, sample);
    onSample(sample, withAllFaults !== undefined);
  };
  const sorted = (): RerunSample[] => [...samples.values()].sort((a, b) => a.atMs - b.atMs);

  for (let run = 0; run < startRuns && runsLeft() >= 1 && passes(samples.get(0)) < 2; run++) await rerun(0);
  const start = samples.get(0);
  // If the faults suffice, no chance event decides. The question is then which fault does.
  if (start?.runs === startRuns && passes(start) < 2 && schedule.injections.length > 0) {
    withAllFaults = start;
    samples.clear();
  }
  const aroundFaults = schedule.injections.map(startOf).flatMap((ms) => [ms - 5, ms + resolutionMs - 5]);
  const hintsMs = [...aroundFaults, ...options.hintsMs].map(Math.floor).sort((a, b) => a - b);
  // These runs are kept for the ends of the window, which mean nothing with one or two samples.
  const reserve = Math.min(2 * edgeRuns, Math.max(edgeRuns, 0.4 * runsLeft()));
  for (;;) {
    const left = Math.floor(runsLeft());
    const times = nextTimes([...samples.values()], provenMs, hintsMs, left > reserve).slice(
      0,
      Math.max(0, Math.min(jobs, left)),
    );
    if (times.length === 0) break;
    await Promise.all(times.map((atMs) => rerun(atMs)));
  }
  const found = { samples: sorted(), provenMs, ...(withAllFaults && { withAllFaults }) };
  const window = riseWindow(found);
  const fresh = new Map<number, RerunSample>();
  // A window that ends with the violation itself has only one end to sample.
  const edges = window?.isSharp ? [window.from, window.to ?? window.from] : [];
  for (const { atMs } of edges)
    for (let run = 0; run < minRuns && options.runsLeft() > 0; run++) await rerun(atMs, fresh);
  return { ...found, confirmation: [...fresh.values()] };
}

function passes(sample: RerunSample | undefined): number {
  return sample === undefined ? 0 : sample.runs - sample.failures;
}

/** The times to rerun from, most useful first. Empty when the search is complete. `taken`: the samples, oldest first. */
function nextTimes(
  taken: readonly RerunSample[],
  provenMs: number,
  hintsMs: readonly number[],
  mayNarrow: boolean,
): readonly number[] {
  const samples = taken.toSorted((a, b) => a.atMs - b.atMs);
  const [first] = samples;
  if (first === undefined) return [0];
  const { before, after } = splitSamples(samples);
  const from = before.findLast(isUnlikely) ?? first;
  const to = after.find(isCertain);
  const missing = [...new Set([from, to])]
    .flatMap((edge) =>
      edge === undefined
        ? []
        : runsUpTo(edge, edge.failures > 0 && passes(edge) > 0 ? mixedEdgeRuns : edgeRuns),
    )
    .sort((a, b) => a.run - b.run)
    .map(({ atMs }) => atMs);
  if (!mayNarrow) return missing;
  const [low, high] = [before.at(-1), after[0]];
  if (low === undefined) return missing;
  // A failure may be chance, so it counts only when it is repeated.
  const wanted = before.some(({ failures }) => failures > 0) ? 3 : 2;
  if (high !== undefined && high.runs < wanted) return runsUpTo(high, wanted).map(({ atMs }) => atMs);
  // If the search keeps closing in on a single pass, that pass may have been chance.
  if (low.runs === 1 && taken.length - taken.indexOf(low) > 2) return [low.atMs];
  const middle = between(low.atMs, high?.atMs ?? provenMs, hintsMs);
  if (middle.length > 0) return middle;
  // If the probability is intermediate before the last step, look for where it began to rise.
  const earlier = between(from.atMs, samples[samples.indexOf(from) + 1]?.atMs ?? provenMs, hintsMs);
  return earlier.length > 0 && isUnlikely(from) ? earlier : missing;
}

function runsUpTo({ atMs, runs }: RerunSample, wanted: number): { atMs: number; run: number }[] {
  return Array.from({ length: Math.max(0, wanted - runs) }, (_, i) => ({ atMs, run: runs + i }));
}

/** The median hint between the two times, or else their middle. Empty if they are close enough. */
function between(fromMs: number, toMs: number, hintsMs: readonly number[]): readonly number[] {
  if (toMs - fromMs <= resolutionMs) return [];
  const inside = hintsMs.filter((ms) => ms > fromMs && ms < toMs);
  return [inside[(inside.length - 1) >> 1] ?? Math.floor((fromMs + toMs) / 2)];
}
