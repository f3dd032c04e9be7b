// The part of the opening in which deletes meet other calls.

import { isTurnedOff } from '../../../../plan/additions/table.ts';
import { atAll, firstAim, type OpeningSearch } from './aims.ts';
import { briefMs, crashes, type Script, strike } from './parts.ts';

/** At this rate, each stretch has about a dozen deletes. */
const rate = 200;
const stretchMs = 1_500;
/** So few clients share one key, where their calls overlap more often than on several. */
const minClients = 6;

/** The restart makes the nodes replay logs in which keys come and go. */
export function mixedDeletes(search: OpeningSearch): Script {
  if (!canMixDeletes(search)) return { steps: [] };
  const restart = strike(firstAim(search, crashes, atAll), briefMs);
  return {
    steps: [stretchMs, ...restart, stretchMs],
    onlyWorkload: 'register',
    load: { rate },
    concurrency: Math.max(minClients, 2 * search.nodeNames.length),
  };
}

function canMixDeletes({ deletesRegisters, workloads, fixed }: OpeningSearch): boolean {
  const { consistency = 'linearizable' } = fixed;
  return (
    deletesRegisters === true &&
    workloads.some(({ name }) => name === 'register') &&
    consistency === 'linearizable' &&
    !isTurnedOff('mixed-deletes', fixed)
  );
}
