// Collects the laps that a campaign has run without faults, for the trials after them.
//
// Errors depend on the load: a store may have no timeout at 40 calls a second, and one in seven at 240. A trial therefore gets only the
// errors of loads that were no heavier than its own. Runs without errors are left out, since they would only dilute the others.

import { defined } from '../../../core/defined.ts';
import { pooled, shareOf, type Tally, tallyOfWarmUp } from '../../../facts/tally.ts';
import { concurrencyOf } from '../../../plan/flags/concurrency.ts';
import { settings } from '../../../plan/settings/settings.ts';
import type { SavedRun } from '../../../run-directory/read-run.ts';
import { anyNode, formatBackground } from '../../../verdict/laps/background-errors.ts';
import { callsBetween } from '../../../verdict/laps/ended-calls.ts';
import { readCalls } from '../../../verdict/laps/read-laps.ts';
import { Timeline } from '../../../verdict/timeline.ts';
import { nodeCount, type TrialConfig } from './search-space.ts';

export class LapPool {
  readonly #runs: { readonly config: TrialConfig; readonly tally: Tally }[] = [];

  add(config: TrialConfig, tally: Tally): void {
    if (shareOf(tally).errors > 0) this.#runs.push({ config, tally });
  }

  /** The same test, with the errors that it may have without any fault. */
  applyTo(config: TrialConfig): TrialConfig {
    const comparable = this.#runs.filter((each) => isNoHeavier(each.config, config));
    const backgroundErrors = formatBackground(pooled(comparable.map(({ tally }) => tally)));
    return { ...config, ...defined({ backgroundErrors }) };
  }
}

/** A run with the load of this test, no faults, and closing laps until the recovery timeout, which come to about a dozen. */
export function withOnlyLaps(config: TrialConfig): TrialConfig {
  const { faultCalls: _calls, largeValueBytes: _bytes, ...rest } = config;
  const { warmUpMs = 0 } = config;
  return { ...rest, nemesis: ['none'], warmUpMs, timeLimitMs: warmUpMs + 1, extraLaps: 1 };
}

/**
 * The closing laps of a run without faults, on all nodes together, up to any exit. The warm-up is left out, because a hiccup at the start
 * would excuse an error that lasts.
 */
export function tallyLaps({ plan, history, exits }: SavedRun): Tally {
  const timeline = new Timeline(history, plan, exits);
  const laps = callsBetween(history, plan, timeline.healIndex, timeline.indexOf('final'));
  const undisturbed = laps.filter(({ time }) => time < timeline.firstExitAt);
  const tally = tallyOfWarmUp(readCalls(undisturbed, plan, timeline));
  return pooled([tally.map((service) => ({ ...service, node: anyNode }))]);
}

function isNoHeavier(earlier: TrialConfig, later: TrialConfig): boolean {
  const [a, b] = [loadOf(earlier), loadOf(later)];
  const isSameTest = earlier.workload === later.workload && earlier.settings === later.settings;
  return isSameTest && a.rate <= b.rate && a.clients <= b.clients && a.opTimeoutMs >= b.opTimeoutMs;
}

function loadOf(config: TrialConfig): { rate: number; clients: number; opTimeoutMs: number } {
  const {
    rate = settings.rate.default,
    concurrency = settings.concurrency.default,
    opTimeoutMs = settings.opTimeoutMs.default,
    nodes = 3,
  } = config;
  return { rate, opTimeoutMs, clients: concurrencyOf(String(concurrency), nodeCount(nodes)) };
}
