// All guarantees, in page order.

import type { PromiseType } from '../scorecard.ts';
import { availability } from './availability.ts';
import { measured } from './conclusions.ts';
import { reads } from './reads.ts';
import { recovery } from './recovery.ts';
import { safetyBeside } from './safety.ts';
import { scaling } from './scaling.ts';
import { slowMinority } from './slow-minority.ts';
import { timing } from './timing.ts';

const others = [measured(availability), measured(recovery), timing, measured(slowMinority), scaling, reads];

export const promises: readonly PromiseType[] = [safetyBeside(others), ...others];
