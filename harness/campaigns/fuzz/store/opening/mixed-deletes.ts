// The part of the opening in which deletes meet other calls. It has the version that adds them, whatever the adapter's pin.

import { additions } from '../../../../plan/additions/table.ts';
import { planConfig } from '../../../../plan/plan-config.ts';
import { adds } from '../../../../run/additions.ts';
import { trialConfig } from '../draw-test.ts';
import type { StoreSearch } from '../search-space.ts';
import { atAll, firstAim, type OpeningSearch } from './aims.ts';
import { briefMs, crashes, type Script, strike } from './parts.ts';

const version = additions['mixed-deletes'].since;
/** At this rate, each stretch has about a dozen deletes. */
const rate = 150;
const stretchMs = 2_000;

/** Whether the store and the user's flags allow the part. */
export async function canMixDeletes(search: StoreSearch): Promise<boolean> {
  const workload = search.workloads.find(({ name }) => name === 'register');
  if (search.deletesRegisters !== true || workload === undefined) return false;
  const config = trialConfig(search, workload, 0, { nodes: search.nodes ?? 3, nemesis: ['none'] });
  const { plan } = await planConfig({ ...config, faultline: version });
  return adds(plan.summary, 'mixed-deletes');
}

/** The restart makes the nodes replay logs in which keys come and go. */
export function mixedDeletes(search: OpeningSearch): Script {
  if (search.mixesDeletes !== true) return { steps: [] };
  const restart = strike(firstAim(search, crashes, atAll), briefMs);
  return { steps: [stretchMs, ...restart, stretchMs], onlyWorkload: 'register', load: { rate }, version };
}
