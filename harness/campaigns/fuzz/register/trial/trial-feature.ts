// The feature that a trial checks after its random faults, on clusters of its own.

import { type Checklist, met } from '../../../../../checkers/checklist.ts';
import {
  checkFeature,
  type FeatureFailure,
  featureNames,
  features,
} from '../../../../../cluster/built-in/simulator/features/check-feature.ts';
import { defined } from '../../../../core/defined.ts';
import { featuresCheck } from '../../../../verdict/names.ts';
import type { Trial } from './trial.ts';

/** A feature costs as much as a trial, and depends less on its seed. This has no factor in common with the number of features. */
const seedsPerFeature = 4;

/** A campaign's first seeds check every feature. The seed alone decides which one, so that it repeats its finding. */
export function withFeature(trial: Trial, firstSeed: number): Trial {
  const { seed, mutant } = trial;
  const isDue = seed - firstSeed < featureNames.length || seed % seedsPerFeature === 0;
  if (mutant !== undefined || !isDue) return trial;
  return { ...trial, ...defined({ feature: featureNames[seed % featureNames.length] }) };
}

export async function checkFeatureOf({ feature, seed }: Trial): Promise<readonly FeatureFailure[]> {
  return feature === undefined ? [] : checkFeature(feature, seed);
}

/** The faults of a trial have no part in a broken feature, so its report must not show any. */
export function withoutFaults({ core: _core, ...trial }: Trial): Trial {
  return { ...trial, nemesis: [], events: [] };
}

/** What a trial without a finding adds to its checklist. */
export function passedFeatureChecks({ feature }: Trial): Checklist {
  if (feature === undefined) return [];
  const evidence = { count: features[feature].length, unit: 'checks' } as const;
  return [met({ kind: 'check', name: featuresCheck }, `the checks of "${feature}" passed`, evidence)];
}
