// All guarantees, in page order.

import type { Guarantee } from '../scorecard.ts';
import { availability } from './availability.ts';
import { tolerateOverload } from './conclusions.ts';
import { reads } from './reads.ts';
import { recovery } from './recovery.ts';
import { safetyGuarantee } from './safety.ts';
import { scaling } from './scaling.ts';
import { slowMinority } from './slow-minority.ts';
import { timing } from './timing.ts';

const others = [
  tolerateOverload(availability),
  tolerateOverload(recovery),
  timing,
  tolerateOverload(slowMinority),
  scaling,
  reads,
];

export const guarantees: readonly Guarantee[] = [safetyGuarantee(others), ...others];
