// Draws the moment at which a kill or a power loss strikes, favoring those that put acknowledged writes at risk.

import type { NodeName } from '../core/environment.ts';
import { randomBelow } from './commands.ts';

/** An event that the crash waits for. */
export interface Trigger {
  /** As the simulator's `at` command takes it, such as `n1 replies 2`. */
  readonly event: string;
  /** An idle process may never cause the event. */
  readonly timeoutMs: number;
}

/** Each trigger is armed when the one before it has timed out. After the last, the crash strikes at once. */
export type Moment = readonly Trigger[];

/** The crash strikes at one of the next `maxCount` events. */
type Choice = readonly (readonly [event: string, maxCount: number, timeoutMs: number])[];

const shortWaitMs = 300;
/** A node that has just restarted may not write until it has rejoined the cluster. */
const anyDiskCall = ['disk-calls', 12, 2000] as const;

/** As a reply leaves, between a write and its sync, among messages to other nodes, or at once. */
const basicChoices: readonly Choice[] = [
  [['replies', 3, shortWaitMs]],
  [['writes', 5, shortWaitMs]],
  [['syncs', 2, shortWaitMs]],
  [['sends', 20, shortWaitMs]],
  [],
  [],
];

/** After a disk call has stalled, so that other threads have had time to acknowledge data that it has not written. */
const stallChoices: readonly Choice[] = [
  [anyDiskCall],
  [anyDiskCall],
  [['rare-disk-calls', 4, 1500], anyDiskCall],
];

/** As a reply leaves while nothing syncs. */
const unsyncedReply: Choice = [['unsynced-replies', 1, shortWaitMs]];

/** A write can be torn only if it crosses a sector. Small records take seconds to fill one. */
const tearableWrite: Choice = [['multi-sector-writes', 1, 3000]];
const powerLossesPerTearableWrite = 3;

export interface Crash {
  readonly node: NodeName;
  readonly losesPower: boolean;
  readonly hasUsedDisk: boolean;
  readonly isStarting: boolean;
}

/** Makes nodes that are killed together die at the same instant. Only then is data lost that none of them had synced. */
export class SharedMoment {
  #drawn: Moment | undefined;
  #chosenAtMs: number | undefined;

  /** The nemesis has waited for this moment, so a crash that follows strikes at once. */
  setToNow(): void {
    this.#chosenAtMs = Date.now();
  }

  draw({ node, losesPower, hasUsedDisk, isStarting }: Crash): Moment {
    if (Date.now() === this.#chosenAtMs) return [];
    if (isStarting) return drawMomentAfterStart(node);
    if (this.#drawn === undefined) {
      const choices = [
        ...basicChoices,
        ...(losesPower ? [unsyncedReply] : []),
        ...(hasUsedDisk ? stallChoices : []),
      ];
      const mayTear = losesPower && hasUsedDisk && randomBelow(powerLossesPerTearableWrite) === 0;
      const choice = mayTear ? tearableWrite : (choices[randomBelow(choices.length)] ?? []);
      this.#drawn = choice.map(([event, maxCount, timeoutMs]) => ({
        event: `${node} ${event} ${1 + randomBelow(maxCount)}`,
        timeoutMs,
      }));
      setImmediate(() => {
        this.#drawn = undefined;
      });
    }
    return this.#drawn;
  }
}

/** A process that has just started is often killed as it sends its first message, which may be a vote. */
function drawMomentAfterStart(node: NodeName): Moment {
  return randomBelow(4) > 0 ? [{ event: `${node} sends 1`, timeoutMs: shortWaitMs }] : [];
}
