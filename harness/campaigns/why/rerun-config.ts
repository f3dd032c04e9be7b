// The test that `why` reruns. Nothing may end a rerun before it has reached the wanted violation.

import { defined } from '../../core/defined.ts';
import { type SavedConfig, without, withoutSchedule } from '../../plan/config/saved-config.ts';
import { namesWrongResult } from '../../verdict/names.ts';
import { hasSignature, signatureOf } from '../runner/attempt.ts';
import { type FocusedRun, mainViolation } from '../runner/main-violation.ts';
import { violationsIn } from '../runner/run-violation.ts';

/**
 * A campaign's trials continue after the violations that it knows. So does a rerun, in which they may come in another order, but it
 * ends at its own. Known wrong results never end it, because the live checker cannot tell them apart.
 */
export function endingAtViolation(config: SavedConfig, run: FocusedRun): SavedConfig {
  const wanted = signatureOf(mainViolation(run) ?? {});
  const namesOnlyWanted = (name: string): boolean => {
    const named = violationsIn(run).filter((each) => name === each.shape || hasSignature(each, name));
    return named.length > 0 && named.every((each) => signatureOf(each) === wanted);
  };
  const continueAfter = (config.continueAfter ?? []).filter(
    (name) => namesWrongResult(name) || !namesOnlyWanted(name),
  );
  return { ...without(config, 'continueAfter'), ...(continueAfter.length > 0 && { continueAfter }) };
}

/** The run's test without its faults and seed. A scenario keeps its timing, since no recording replaces that. */
export function forOtherSeeds(config: SavedConfig, { plan }: Pick<FocusedRun, 'plan'>): SavedConfig {
  const { timeLimitMs, warmUpMs } = config;
  return {
    ...withoutSchedule(config),
    ...(plan.scenario !== undefined && defined({ timeLimitMs, warmUpMs })),
  };
}
