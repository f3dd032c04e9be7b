// Settings without effect in their combination. Scripts give the same settings to different runs, so a note names
// them; only a combination that can never lead to a verdict is refused.

import { UsageError } from '../core/errors.ts';
import { durationText } from './duration.ts';
import type { TestConfig } from './plan-test.ts';
import { isOfRunningNodes } from './running-cluster.ts';
import { usualNemesis } from './usual-nemesis.ts';

/** Throws UsageError for a warm-up that leaves no time for the faults. */
export function refuseEndlessWarmUp(config: TestConfig): void {
  const { warmUpMs, timeLimitMs } = config;
  if (isFaultless(config) || warmUpMs === undefined || timeLimitMs === undefined) return;
  if (warmUpMs < timeLimitMs) return;
  throw new UsageError(
    `--warm-up: ${durationText(warmUpMs)} leaves no time for faults; allowed: less than --time-limit ${durationText(timeLimitMs)}`,
  );
}

/** One line for each setting without effect. */
export function idleSettings(config: TestConfig): readonly string[] {
  const { environment, workload } = config;
  const outsideDocker = environment !== 'docker' && 'it is for --env docker';
  const isRunning = typeof environment === 'object' || isOfRunningNodes(environment);
  const ownWorkload = typeof workload !== 'string' && 'the workload is an object, which makes its own calls';
  const withoutRegisters =
    workload !== 'register' && workload !== 'lin-kv' && 'it is for the workload register';
  const faultless = isFaultless(config) && 'there are no faults (--nemesis none)';
  const settings: readonly (readonly [flag: string, value: unknown, why: string | false])[] = [
    ['engines', config.engines, outsideDocker],
    ['base-image', config.baseImage, !isRunning && outsideDocker],
    ['node-memory', config.nodeMemoryMiB, outsideDocker],
    ['values', config.values, ownWorkload],
    ['ops-per-key', config.opsPerKey, ownWorkload],
    ['reread-keys', config.rereadKeys || undefined, withoutRegisters],
    ['wait-for-resume', config.waitForResume || undefined, !hasPauses(config) && 'no fault pauses a node'],
    ['nemesis-interval', config.nemesisIntervalMs, faultless],
    ['warm-up', config.warmUpMs, faultless],
  ];
  return settings.flatMap(([flag, value, why]) =>
    value === undefined || why === false ? [] : [`--${flag} has no effect: ${why}`],
  );
}

function hasPauses(config: TestConfig): boolean {
  return (config.nemesis ?? usualNemesis(config)).some((names) => /(?:^|,)\s*(?:pause|all)\b/.test(names));
}

function isFaultless(config: TestConfig): boolean {
  return (config.nemesis ?? usualNemesis(config)).every((name) => name === 'none');
}
